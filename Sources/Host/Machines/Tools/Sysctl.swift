import Getopt

/// sysctl of procps 4.
enum SysctlTool {
  static let tool = HostTool("sysctl") { host throws(Interruption) in
    let commandLine = Arguments(host.arguments.dropFirst(), flags: "aAXeNnqw")
    var status: Int32 = 0
    if commandLine.has("a") || commandLine.has("A") || commandLine.has("X") {
      let space = try host.view().space
      for name in space.settingNames {
        host.print(commandLine.has("N") ? name : "\(name) = \(space.setting(name) ?? "")")
      }
      host.report(NetworkToolLimitations.partialListing)
      return 0
    }
    guard !commandLine.operands.isEmpty else {
      throw host.fail("\nUsage:\n sysctl [options] [variable[=value] ...]", status: 1)
    }
    for word in commandLine.operands {
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let name = parts[0].replacing("/", with: ".").trimmed
      if parts.count == 2 {
        let value = String(parts[1]).trimmed
        let before = try host.view().space.setting(name)
        if before != nil, before != value, !NetworkNamespace.takesEffect(name) {
          host.report(NetworkToolLimitations.kernel["any other parameter", shownAs: name])
        }
        switch try host.change(.setting(name, value)) {
        case .noEntry?:
          complain(&host, name)
          status = 1
        case .permission?:
          host.printError("sysctl: permission denied on key \"\(name)\"")
          status = 1
        case let reason?:
          host.printError("sysctl: setting key \"\(name)\": \(reason.text)")
          status = 1
        case nil:
          if !commandLine.has("q") {
            host.print(commandLine.has("n") ? value : "\(name) = \(value)")
          }
        }
        continue
      }
      if commandLine.has("w") {
        host.printError("sysctl: command line(0): invalid syntax, continuing...")
        status = 1
        continue
      }
      guard let value = (try host.view()).space.setting(name) else {
        if !commandLine.has("e") {
          complain(&host, name)
          status = 1
        }
        continue
      }
      host.print(commandLine.has("n") ? value : "\(name) = \(value)")
    }
    return status
  }

  /// Prints the error for an unknown parameter, or a note if a real kernel may have it.
  private static func complain(_ host: inout HostSystem, _ name: String) {
    if NetworkNamespace.otherSettings.contains(where: { name.hasPrefix($0) }) {
      _ = host.unsupported("sysctl " + name)
      return
    }
    let path = name.replacing(".", with: "/")
    host.printError("sysctl: cannot stat /proc/sys/\(path): No such file or directory")
  }
}
