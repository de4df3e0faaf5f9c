import Cluster

extension RealOptions {
  /// Programs without a getopt parser of their own, with the leading options that they act on or may ignore.
  fileprivate static let accepted: [String: String] = [
    "arch": "", "chroot": "", "clear": "-x", "dirname": "", "printenv": "", "rev": "", "sleep": "",
    "tty": "",
    "which": "-a", "whoami": "", "yes": "", "nohup": "", "type": "-a", "command": "-v -V",
    "timeout": "-s -k --foreground --kill-after --signal",
  ]
  /// Programs that handle their other options themselves, but not `--help` and `--version`.
  fileprivate static let withoutHelp: Set<String> = Set(
    WordList.split(
      "addgroup adduser apt-cache apt-mark dd deluser dpkg expr groupadd less more nice setsid stdbuf sudo sync useradd userdel usermod watch"
    ))

  fileprivate static let screened: [String: RealOptions] = [
    "chroot": RealOptions("", busybox: "", "groups skip-chdir userspec"),
    "clear": RealOptions("TVx", busybox: "", ""),
    "command": RealOptions("Vpv", busybox: nil, ""),
    "dirname": RealOptions("z", busybox: "", "zero=z"),
    "printenv": RealOptions("0", busybox: "", "null=0"),
    "rev": RealOptions("Vh", busybox: "", ""),
    "timeout": RealOptions(
      "ksv", busybox: "ks", "foreground kill-after=k preserve-status signal=s verbose=v"),
    "tty": RealOptions("s", busybox: "s", "quiet=s silent=s"),
    "type": RealOptions("Pafpt", busybox: nil, ""),
  ]
}

extension System {
  /// Ends a program with a note if its first argument is a real option that it would misread as an operand, or skip.
  mutating func screenOptions(_ arguments: [String], of name: String) throws(Halt) {
    guard let word = arguments.first, word.hasPrefix("-"), word.count > 1, word != "--" else {
      return
    }
    let option: String = String(word.hasPrefix("--") ? word.prefix { $0 != "=" } : word.prefix(2))
    let accepted: String? = RealOptions.accepted[name]
    if ["--help", "--version"].contains(option),
      accepted != nil || RealOptions.withoutHelp.contains(name)
    {
      throw unsimulated("\(name) \(option)")
    }
    guard let accepted, !WordList.split(accepted).contains(option),
      RealOptions.screened[name]?.contains(option, isBusybox: imageBase.isBusybox) == true
    else { return }
    // These only change details of a command that still has to run.
    guard name != "timeout" else { return note("\(name) \(option)", kind: "ignored options") }
    throw unsimulated("\(name) \(option)")
  }
}
