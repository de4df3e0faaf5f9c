import Application
import FoundationEssentials
import Glibc

extension FuzzKind {
  /// Keys at the real prompt, on a terminal of its own: whatever is pressed, the program can be left.
  static func keys(seed: UInt64) -> FuzzKind {
    let letters = (0x20...0x7E).compactMap { Unicode.Scalar($0) }.map { String($0) }
    // Not the keys that end or stop a program on purpose, nor those that hold its output.
    let controls = (1...31).filter { ![3, 4, 17, 19, 26, 28].contains($0) }
      .compactMap { Unicode.Scalar($0) }.map { String($0) }
    let extremes =
      ["\u{1B}x'\r", "\u{1B}X'\r", "\u{F8}'\r", "\u{D8}'\r"]
      + letters.map { "\u{1B}" + $0 + "'\r" } + controls.map { $0 + "'\r" }
      + ["\u{1B}[200~a\nb", String(repeating: "x", count: 20_000) + "\r", "节点\u{8}\u{17}\r"]
    return FuzzKind(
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
        guard let terminal = TerminalRun([Disk.binaryPath, "sandbox", "--world", "netlab-udp"])
        else {
          return "it could not be started"
        }
        return terminal.type(keys)
      })
  }
}

/// A program on a pseudo-terminal of its own.
private struct TerminalRun {
  private let leader: Int32
  private let child: pid_t

  init?(_ arguments: [String]) {
    leader = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
    var (locked, number): (Int32, UInt32) = (0, 0)
    // TIOCSPTLCK and TIOCGPTN: what unlockpt and ptsname do.
    guard leader >= 0, ioctl(leader, 0x4004_5431, &locked) == 0,
      ioctl(leader, 0x8004_5430, &number) == 0
    else { return nil }
    let name = "/dev/pts/\(number)"
    var actions = posix_spawn_file_actions_t()
    var attributes = posix_spawnattr_t()
    posix_spawn_file_actions_init(&actions)
    posix_spawnattr_init(&attributes)
    defer {
      posix_spawn_file_actions_destroy(&actions)
      posix_spawnattr_destroy(&attributes)
    }
    // POSIX_SPAWN_SETSID: the first terminal that the leader of a new session opens is its own.
    posix_spawnattr_setflags(&attributes, 0x80)
    posix_spawn_file_actions_addopen(&actions, 0, name, O_RDWR, 0)
    posix_spawn_file_actions_adddup2(&actions, 0, 1)
    posix_spawn_file_actions_adddup2(&actions, 0, 2)
    let state = FileManager.default.temporaryDirectory.path + "/kubestep-fuzz"
    var words = ChildProcess.list(arguments)
    var environment = ChildProcess.list([
      "TERM=xterm", "LANG=C.UTF-8", "HOME=" + state, "XDG_STATE_HOME=" + state,
      "SWIFT_BACKTRACE=enable=no",
    ])
    defer { for word in words + environment { free(word) } }
    var pid = pid_t()
    guard posix_spawn(&pid, arguments[0], &actions, &attributes, &words, &environment) == 0 else {
      return nil
    }
    child = pid
  }

  /// Presses keys, leaves the program, and gives back what went wrong.
  func type(_ keys: String) -> String? {
    defer { close(leader) }
    let steps = [keys, "\u{3}", "\r", "quit\r"]
    var next = 0
    var status: Int32 = 0
    // Until the prompt is drawn, Ctrl-C ends the program as it would any other.
    var isReady = false
    var round = 0
    for _ in 0..<1_000 {
      if drain() { isReady = true }
      if waitpid(child, &status, WNOHANG) == child {
        let signal = status & 0x7F
        return signal == 0 ? nil : "ended by signal \(signal)"
      }
      if isReady { round += 1 }
      // The last step is repeated, in case a key took it for its own. The repeats are far apart, because
      // the program discards typed-ahead input until the terminal is quiet, and only then exits.
      if round > 0, round % (next < steps.count ? 5 : 50) == 0 {
        let bytes = Array(steps[min(next, steps.count - 1)].utf8)
        _ = write(leader, bytes, bytes.count)
        next += 1
      }
      usleep(20_000)
    }
    kill(child, SIGKILL)
    waitpid(child, &status, 0)
    return "it could not be left"
  }

  /// Reads what was printed; gives back whether a prompt was.
  private func drain() -> Bool {
    var scrap = [UInt8](repeating: 0, count: 65_536)
    var hasPrompt = false
    var ready = pollfd(fd: leader, events: Int16(POLLIN), revents: 0)
    while poll(&ready, 1, 0) > 0, ready.revents & Int16(POLLIN) != 0 {
      let count = read(leader, &scrap, scrap.count)
      guard count > 0 else { break }
      if scrap[..<count].contains(UInt8(ascii: ">")) { hasPrompt = true }
    }
    return hasPrompt
  }
}
