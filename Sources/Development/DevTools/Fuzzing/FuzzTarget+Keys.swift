import AppSupport
import Platform

extension FuzzTarget {
  /// Fuzzes keystrokes at the real prompt, on a pseudo-terminal. After any keys, it must still be
  /// possible to quit.
  static func keys(seed: UInt64) -> FuzzTarget {
    let letters = (0x20...0x7E).compactMap { Unicode.Scalar($0) }.map { String($0) }
    // Exclude the keys that end or stop a program (Ctrl-C, Ctrl-D, Ctrl-Z and Ctrl-\), and those
    // for flow control (Ctrl-Q and Ctrl-S).
    let controls = (1...31).filter { ![3, 4, 17, 19, 26, 28].contains($0) }
      .compactMap { Unicode.Scalar($0) }.map { String($0) }
    let extremes =
      ["\u{1B}x'\r", "\u{1B}X'\r", "\u{F8}'\r", "\u{D8}'\r"]
      + letters.map { "\u{1B}" + $0 + "'\r" } + controls.map { $0 + "'\r" }
      + ["\u{1B}[200~a\nb", String(repeating: "x", count: 20_000) + "\r", "节点\u{8}\u{17}\r"]
    return FuzzTarget(
      "keys", extremes: extremes.count, seed: seed, extreme: { extremes[$0] },
      random: { mutator in
        (0..<40).map { _ in
          switch mutator.below(4) {
          case 0: mutator.pick(controls)
          case 1: "\u{1B}" + mutator.pick(letters)
          case 2:
            mutator.pick(["\u{1B}[A", "\u{1B}[D", "\u{1B}[3~", "\u{1B}OH", "é", "节", "\t", "\r"])
          default: mutator.pick(letters)
          }
        }.joined()
      }, seeds: [],
      attempt: { keys in
        // kubestep-dev has no prompt of its own, and is built beside the program.
        let program: String = Disk.folder(of: Disk.binaryPath) + "/kubestep"
        guard let terminal = try? TerminalRun([program, "sandbox", "--world", "netlab-udp"]) else {
          return "it could not be started"
        }
        return terminal.type(keys)
      })
  }
}

/// A child process on a new pseudo-terminal.
private struct TerminalRun {
  private let leader: FileDescriptor
  private let child: Subprocess

  init(_ arguments: [String]) throws(SystemError) {
    let state = FileSystem.temporaryDirectory + "/kubestep-fuzz"
    let environment: [String: String] = [
      "TERM": "xterm", "LANG": "C.UTF-8", "HOME": state, "XDG_STATE_HOME": state,
      "SWIFT_BACKTRACE": "enable=no",
    ]
    leader = try .open("/dev/ptmx", [.readWrite, .noControllingTerminal])
    child = try Subprocess(
      arguments[0], arguments: arguments, environment: environment, terminal: leader)
  }

  /// Types the keys and then quits the program. Returns the problem, or nil if it exited normally.
  func type(_ keys: String) -> String? {
    let steps = [keys, "\u{3}", "\r", "quit\r"]
    var next = 0
    // Until the prompt is drawn, Ctrl-C ends the program as it would any other.
    var isReady = false
    var round = 0
    for _ in 0..<1_000 {
      if drain() { isReady = true }
      if let signal = child.poll()?.signal {
        return signal == 0 ? nil : "ended by signal \(signal)"
      }
      if isReady { round += 1 }
      // Repeat the last step, in case an unfinished key sequence consumed it. The repeats are far
      // apart, because the program discards typed-ahead input until the terminal is quiet, and only
      // then exits.
      if round > 0, round % (next < steps.count ? 5 : 50) == 0 {
        try? leader.write(steps[min(next, steps.count - 1)])
        next += 1
      }
      SystemClock.sleep(seconds: 0.02)
    }
    child.kill()
    _ = child.wait()
    return "it could not be left"
  }

  /// Reads the pending output, and returns true if it contains a prompt.
  private func drain() -> Bool {
    var hasPrompt = false
    while leader.poll(milliseconds: 0), let bytes = try? leader.read(), !bytes.isEmpty {
      if bytes.contains(UInt8(ascii: ">")) { hasPrompt = true }
    }
    return hasPrompt
  }
}
