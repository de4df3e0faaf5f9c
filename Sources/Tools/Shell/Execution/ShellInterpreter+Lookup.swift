import Cluster
import Files
import Messages
import Servers

// Resolves command names, and formats each dialect's errors for unknown commands and bad syntax.
extension ShellInterpreter {
  private static let posixBuiltins: [String] = ["getopts", "hash", "times"]
  private static let bashBuiltins: [String] = WordList.split(
    "bind builtin caller compgen complete compopt dirs disown enable fc let logout mapfile popd pushd readarray shopt suspend typeset"
  )

  /// The builtin of this name, if the shell or the image has it.
  func builtin(named name: String, _ system: inout System) -> Builtin? {
    guard let builtin = Builtin(rawValue: FilePath.programName(name)) else { return nil }
    let isPresent: Bool =
      switch builtin {
      case .bash: !system.imageBase.isBusybox || system.hasPackaged("bash")
      case .ash: system.imageBase.isBusybox
      case .dash: !system.imageBase.isBusybox
      case .source: system.dialect != .dash
      case .declare: system.dialect == .bash
      default: true
      }
    return isPresent ? builtin : nil
  }

  /// True for `k` on a machine that has no file of that name.
  func isKubectlShortcut(_ name: String, _ system: inout System) -> Bool {
    (name == "k" || name == "/usr/local/bin/k")
      && !isInContainer(system) && system.executable("k") == nil
  }

  /// The note for a command that the real system would have here; nil if it would be missing there
  /// too.
  func limitation(ofCommand name: String, _ system: inout System) -> Limitation? {
    if Self.posixBuiltins.contains(name)
      || system.dialect == .bash && Self.bashBuiltins.contains(name)
      || system.dialect == .ash && name == "let"
    {
      return ShellLimitations.features[ShellLimitations.anyFeature, shownAs: name]
    }
    let plain: String = FilePath.programName(name)
    if isInContainer(system), comesWithPackage(plain, &system) {
      return MissingPrograms.installed(plain)
    }
    return isInContainer(system)
      ? MissingPrograms.limitation(plain, on: system.imageBase)
      : MissingPrograms.limitation(onMachine: plain)
  }

  private func comesWithPackage(_ name: String, _ system: inout System) -> Bool {
    if MissingPrograms.companions(of: name, on: system.imageBase).contains(where: {
      system.hasPackaged($0)
    }) {
      return true
    }
    let folders: [String] = ["node_modules"] + system.interpreter("python3").packageFolders
    return MissingPrograms.packagePaths(of: name, in: folders).contains {
      system.simulatedFile($0) == .folder
    }
  }

  /// The error for a command that cannot be found.
  func missing(_ name: String, _ system: inout System) -> Halt {
    let limitation: Limitation? = limitation(ofCommand: name, &system)
    system.report(limitation)
    system.explain(
      Reason(
        .command, .missing(.program(name)),
        Text(
          "\(system.hostName) has no program \(name) in its PATH",
          "\(system.hostName) 的 PATH 中没有程序 \(name)"),
        fix: Text("Check the spelling, install it, or give its path", "检查拼写、安装它，或写出它的路径")))
    return .exit(127, notFound(name, system, suggests: limitation == nil))
  }

  func notFound(_ name: String, _ system: System, suggests: Bool = true) -> String {
    guard system.dialect == .bash else {
      return "\(dialectErrorPrefix(system)): \(name): not found"
    }
    if name.utf8.contains(UInt8(ascii: "/")) {
      return "\(dialectErrorPrefix(system)): \(name): \(FileProblem.missing.text)"
    }
    if isInContainer(system) || system.session.isScript {
      // Bash makes the carriage return of a script with Windows line endings visible.
      let shown: String =
        name.utf8.last == UInt8(ascii: "\r")
        ? "$'\(String(decoding: name.utf8.dropLast(), as: UTF8.self))\\r'" : name
      return "\(dialectErrorPrefix(system)): \(shown): command not found"
    }
    let language = system.context.language
    let message = UnknownCommandMessage.unknown(name)[language]
    guard suggests, let near = shell.nearest(to: name), near != name else { return message }
    return message + UnknownCommandMessage.suggestion(near)[language]
  }

  /// The prefix of this dialect's error messages: `sh: 1`, `bash` or `./start.sh: line 3`.
  func dialectErrorPrefix(_ system: System, line shown: Int? = nil) -> String {
    let session = system.session
    let line = shown ?? line
    if system.dialect == .dash { return "\(session.isScript ? session.name : "sh"): \(line)" }
    if session.isScript { return "\(session.name): line \(line)" }
    return system.dialect == .bash ? "bash" : "sh"
  }

  func message(for error: SyntaxError, _ system: System) -> String {
    guard system.dialect != .dash, system.session.isScript || isInContainer(system) else {
      return
        "\(system.dialect == .dash ? dialectErrorPrefix(system, line: error.line) : "sh: \(error.line)"): Syntax error: \(error.message)"
    }
    let start: String = dialectErrorPrefix(system, line: error.line) + ": syntax error"
    guard let (token, expectation) = error.unexpected else {
      return "\(start): \(error.message.prefix(1).lowercased())\(error.message.dropFirst())"
    }
    if system.dialect == .ash {
      return "\(start): unexpected \(token)\(expectation)"
    }
    return error.isIncomplete
      ? "\(start): unexpected end of file"
      : "\(start) near unexpected token `\(token.filter { $0 != "\"" })'"
  }
}

/// A command that decides for itself which images have it.
protocol ImageSpecificCommand: Command {
  func isPresent(_ system: inout System) -> Bool
}

extension System {
  /// The folders of `PATH`. A long one is charged, so this is empty if the effort is spent.
  mutating func searchFolders() -> [Substring] {
    let folders: [Substring] = (session.variables["PATH"] ?? "").split(separator: ":")
    // The fixed cost of a command covers the first 64.
    effort.spend(20 * max(0, folders.count - 64))
    return effort.isSpent ? [] : folders
  }

  /// The file that a command's name refers to: the name itself if it has a slash, else the first match in `PATH`.
  mutating func executable(_ name: String) -> String? {
    if name.utf8.contains(UInt8(ascii: "/")) { return name }
    for folder in searchFolders() {
      let path: String = "\(folder)/\(name)"
      if simulatedFile(path)?.isFile == true { return path }
    }
    return nil
  }
}
