/// Parses the signal names and numbers that Docker accepts, such as `SIGTERM`, `term` and `15`.
package enum DockerSignal {
  /// In numerical order, starting at signal 1.
  private static let names = [
    "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2",
    "PIPE", "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU",
    "XFSZ", "VTALRM", "PROF", "WINCH", "IO", "PWR", "SYS",
  ]

  /// Returns the exit code (128 plus the signal number) of a process that the signal kills. Returns
  /// nil if the signal's default action does not terminate the process.
  package static func exitStatus(_ name: String) -> Int32? {
    if ["CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "WINCH"].contains(name) {
      return nil
    }
    return names.firstIndex(of: name).map { Int32(129 + $0) }
  }

  /// Returns the uppercase name without `SIG`, or nil if the signal is unknown.
  package static func name(_ text: String) -> String? {
    if let number = Int(text) {
      return names.indices.contains(number - 1) ? names[number - 1] : nil
    }
    let name = text.uppercased()
    let plain = name.hasPrefix("SIG") ? String(name.dropFirst(3)) : name
    return names.contains(plain) || plain.hasPrefix("RTM") ? plain : nil
  }
}
