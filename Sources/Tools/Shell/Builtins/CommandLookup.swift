import Cluster

extension ShellInterpreter {
  /// Runs `type`, `which` or `command -v`, which look up names, or `command NAME`, which runs one.
  mutating func find(
    _ builtin: Builtin, _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    if builtin == .command {
      guard let first = arguments.first else { return .next }
      guard first == "-v" || first == "-V" else {
        return try invoke(first, Array(arguments.dropFirst()), frame, &system)
      }
    }
    for name in arguments where !name.hasPrefix("-") {
      let isFunction =
        functions.contains { $0.name == name } || system.session.functions[name] != nil
      let isBuiltin =
        self.builtin(named: name, &system) != nil
        && !["ash", "bash", "dash", "env", "sh", "sleep", "xargs", "timeout", "watch"].contains(
          name)
        && !(name == "busybox" && system.imageBase.isBusybox)
      let tool = shell.command(name) as? any ImageSpecificCommand
      let isSimulated =
        hasProgram(name, &system) && tool?.isPresent(&system) != false || system.hasServer(name)
        || (self.builtin(named: name, &system) != nil && !isBuiltin)
        || isKubectlShortcut(name, &system)
      let isLost: Bool = override(of: name, &system) == .lost
      // On a machine, a simulated program has no file unless a node's package installed it.
      let hasNoFile: Bool =
        isSimulated && !isInContainer(system)
        && system.packagedPath(of: FilePath.programName(name)) == nil
      var file: String?
      if !hasNoFile, let found = system.executable(name),
        system.simulatedFile(found)?.isFile == true
      {
        file = found
      }
      let isProgram = isSimulated && !isLost || file != nil
      if !isProgram, !isBuiltin, !isFunction, !isLost {
        system.report(limitation(ofCommand: name, &system))
      }
      let path =
        file
        ?? (name == "kubectl" || name == "k"
          ? "/usr/local/bin/" + name : Applets.path(of: name, on: system.imageBase))
      switch builtin {
      case .type:
        if let text = system.session.aliases[name] {
          system.print("\(name) is aliased to `\(text)'")
        } else if isFunction {
          system.print("\(name) is a shell function")
        } else if Parser.keywords.contains(name) {
          system.print("\(name) is a shell keyword")
        } else if isBuiltin {
          system.print("\(name) is a shell builtin")
        } else if isProgram {
          system.print("\(name) is \(path)")
        } else {
          system.printError("\(name): not found")
          system.session.status = 127
        }
      case .command where isFunction || isBuiltin: system.print(name)
      default:
        if isProgram
          || (builtin == .which && isBuiltin && ["true", "false", "pwd", "kill"].contains(name))
        {
          system.print(path)
        } else {
          system.session.status = builtin == .which ? 1 : 127
        }
      }
    }
    return .next
  }
}
