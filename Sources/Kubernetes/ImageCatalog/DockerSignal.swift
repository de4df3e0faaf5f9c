/// Signals as people name them: `SIGTERM`, `term`, `15`.
package enum DockerSignal {
  private static let names = [
    "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2",
    "PIPE", "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU",
    "XFSZ", "VTALRM", "PROF", "WINCH", "IO", "PWR", "SYS",
  ]

  /// The status of a process that a signal's default action ends; nil if that action does not end it.
  package static func exitStatus(_ name: String) -> Int32? {
    if ["CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "WINCH"].contains(name) {
      return nil
    }
    return names.firstIndex(of: name).map { Int32(129 + $0) }
  }

  /// The name without `SIG`; nil for a signal that there is not.
  package static func name(_ text: String) -> String? {
    if let number = Int(text) {
      return names.indices.contains(number - 1) ? names[number - 1] : nil
    }
    let name = text.uppercased()
    let plain = name.hasPrefix("SIG") ? String(name.dropFirst(3)) : name
    return names.contains(plain) || plain.hasPrefix("RTM") ? plain : nil
  }
}
