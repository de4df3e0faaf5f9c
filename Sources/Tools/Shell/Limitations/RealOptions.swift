import Cluster
import Getopt

/// Tables that distinguish a real option that is not simulated from a mistyped one.
enum RealOptions {
  /// Long options that change nothing where output has no colors, buffers or pager.
  static let withoutEffect: [String] = [
    "color", "colour", "line-buffered", "no-ask-password", "no-pager", "unbuffered", "utc",
  ]

  /// For each program that does not parse options with getopt, the leading options that it
  /// implements or can ignore.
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
}

extension System {
  /// True if the real program `name` has the option `-x` or `--name`, which can be abbreviated.
  func isRealOption(_ option: String, of name: String) -> Bool {
    let table: FlagTable = FlagTables.linux[name]
    guard !table.flags.isEmpty else { return false }
    let applet: String? = imageBase.isBusybox ? FlagTables.linux["busybox"][name]?.value : nil
    guard option.hasPrefix("--") else {
      return option.last.map { applet?.contains($0) ?? table.contains("-\($0)") } ?? false
    }
    if option == "--help" { return true }
    if option == "--version" { return applet == nil }
    return table.completions(of: String(option.prefix { $0 != "=" })).count == 1
  }

  /// Throws with a note if the first argument is a real option that the simulated program would
  /// skip or mistake for an operand.
  mutating func rejectUnsimulatedOption(_ arguments: [String], of name: String) throws(Halt) {
    guard let word = arguments.first, word.hasPrefix("-"), word.count > 1, word != "--" else {
      return
    }
    let option = String(word.hasPrefix("--") ? word.prefix { $0 != "=" } : word.prefix(2))
    let accepted: String? = RealOptions.accepted[name]
    if ["--help", "--version"].contains(option),
      accepted != nil || RealOptions.withoutHelp.contains(name)
    {
      throw unsimulated("\(name) \(option)")
    }
    guard let accepted, !WordList.split(accepted).contains(option), isRealOption(option, of: name)
    else { return }
    // The options of `timeout` change only details, so its command still runs.
    guard name != "timeout" else { return note("\(name) \(option)", kind: "ignored options") }
    throw unsimulated("\(name) \(option)")
  }
}
