import Cluster

/// The prompt of an interactive shell. It is empty if the output is not a terminal.
enum Prompt {
  static func text(_ system: inout System, shell: Builtin) -> String {
    guard system.context.isTerminal else { return "" }
    let folder = system.session.folder
    let short = folder == system.session.variables["HOME"] ? "~" : folder
    if system.context.place == .workstation { return "$ " }
    let user = system.fileUser.user
    let mark = user == 0 ? "# " : "$ "
    if shell == .bash {
      let name: String = system.accounts().userName(of: user) ?? "I have no name!"
      return "\(name)@\(system.hostName):\(short)\(mark)"
    }
    // BusyBox's ash shows the working directory, and Debian's dash does not.
    return system.imageBase.isBusybox ? short + " " + mark : mark
  }
}
