import Cluster

// Variables that the shell itself maintains (bash manual, 5.2), and local variables.
extension ShellInterpreter {
  /// The names that bash and BusyBox's ash maintain.
  private static let ashVariables: Set<String> = [
    "EPOCHREALTIME", "EPOCHSECONDS", "FUNCNAME", "LINENO",
  ]
  private static let bashVariables: Set<String> = ashVariables.union(
    WordList.split(
      """
      _ BASH BASHOPTS BASHPID BASH_ALIASES BASH_ARGC BASH_ARGV BASH_ARGV0 BASH_CMDS BASH_COMMAND
      BASH_EXECUTION_STRING BASH_LINENO BASH_SOURCE BASH_SUBSHELL BASH_VERSINFO BASH_VERSION DIRSTACK
      EUID GROUPS HISTCMD HOSTNAME HOSTTYPE MACHTYPE OPTERR OSTYPE PIPESTATUS SECONDS SHELL SHELLOPTS SHLVL
      SRANDOM UID
      """))
  private static let posixVariables: Set<String> = ["IFS", "OPTIND", "PPID", "PS4"]

  /// The value of a variable that the shell maintains. Reports a note if it is not simulated.
  func shellVariable(_ name: String, _ system: inout System) -> String? {
    guard
      Self.posixVariables.contains(name)
        || Self.bashVariables.contains(name)
          && (isBash(system) || !isDash(system) && Self.ashVariables.contains(name)),
      // `SECONDS` keeps counting after an assignment.
      system.session.variables[name] == nil || name == "SECONDS"
    else { return nil }
    switch name {
    case "IFS": return " \t\n"
    case "UID", "EUID": return String(system.fileUser.user)
    case "OSTYPE": return system.imageBase == .alpine ? "linux-musl" : "linux-gnu"
    case "HOSTNAME": return system.hostName
    case "HOSTTYPE": return "x86_64"
    case "EPOCHSECONDS" where !system.isPreview: return String(system.now().unixSeconds)
    case "BASH_SOURCE" where system.session.isScript && callDepth <= 2: return system.session.name
    case "FUNCNAME" where functionNames.isEmpty: return nil
    default:
      system.note("$" + name, kind: "variables that the shell maintains")
      return nil
    }
  }

  /// The functions that are running, outermost first.
  var functionNames: [String] {
    path.compactMap { if case .function(let name) = $0 { name } else { nil } }
  }

  /// The values that local variables shadow are saved in the session, so that checkpoints include
  /// them, under names with this prefix, which no script can use. A saved value starts with `=`,
  /// and an empty one means that the variable was unset.
  private var hiddenPrefix: String { "local \(functionNames.count) " }

  /// Makes a variable local to the running function, if there is one.
  func makeLocal(_ name: String, _ system: inout System) {
    guard !functionNames.isEmpty, system.session.variables[hiddenPrefix + name] == nil else {
      return
    }
    system.session.variables[hiddenPrefix + name] =
      system.session.variables[name].map { "=" + $0 } ?? ""
    if !isDash(system) { system.session.variables[name] = nil }
    for index in system.session.indices(of: name) where index != 0 {
      let element: String = ShellSession.element(index, of: name)
      system.session.variables[hiddenPrefix + element] = system.session.variables[element].map {
        "=" + $0
      }
      system.session.variables[element] = nil
    }
  }

  /// Restores the values that the running function's local variables shadowed.
  func restoreLocals(_ system: inout System) {
    let prefix: String = hiddenPrefix
    for key in system.session.variables.keys where key.hasPrefix(prefix) && !key.hasSuffix("]") {
      let name = String(key.dropFirst(prefix.count))
      system.session.set(name, to: [])
      system.session.readOnly.remove(name)
    }
    for (key, saved) in system.session.variables where key.hasPrefix(prefix) {
      system.session.variables[String(key.dropFirst(prefix.count))] =
        saved.isEmpty ? nil : String(saved.unicodeScalars.dropFirst())
      system.session.variables[key] = nil
    }
  }
}
