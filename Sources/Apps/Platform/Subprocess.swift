internal import Glibc
internal import SystemPackage

/// A running child process. `arguments` include the program's name.
///
/// swift-subprocess has only an asynchronous interface.
package struct Subprocess {
  /// How a process ended. Either `signal` or `exitCode` is 0.
  package struct Termination {
    package let signal: Int32
    package let exitCode: Int32
    /// The largest resident set size, in bytes.
    package let peakMemory: Int

    package var exceededCPULimit: Bool { signal == SIGXCPU }
  }

  private var id: Int32 = 0

  /// Starts a program and discards its standard error.
  package init(
    _ path: String, arguments: [String], environment: [String: String], input: FileDescriptor,
    output: FileDescriptor
  ) throws(SystemError) {
    try spawn(path, arguments, environment, flags: 0) { actions in
      posix_spawn_file_actions_adddup2(&actions, input.rawValue, 0)
      posix_spawn_file_actions_adddup2(&actions, output.rawValue, 1)
      posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0)
    }
  }

  /// Starts a program on a pseudo-terminal, given its leader: an open /dev/ptmx.
  package init(
    _ path: String, arguments: [String], environment: [String: String], terminal: FileDescriptor
  ) throws(SystemError) {
    var locked: Int32 = 0
    var number: UInt32 = 0
    // These are TIOCSPTLCK and TIOCGPTN, the ioctls behind unlockpt(3) and ptsname(3).
    try check(ioctl(terminal.rawValue, 0x4004_5431, &locked))
    try check(ioctl(terminal.rawValue, 0x8004_5430, &number))
    // 0x80 is POSIX_SPAWN_SETSID. The first terminal that a new session's leader opens becomes its
    // controlling terminal.
    try spawn(path, arguments, environment, flags: 0x80) { actions in
      posix_spawn_file_actions_addopen(&actions, 0, "/dev/pts/\(number)", O_RDWR, 0)
      for file in Int32(1)...2 { posix_spawn_file_actions_adddup2(&actions, 0, file) }
    }
  }

  package func kill() { Glibc.kill(id, SIGKILL) }

  /// Waits for the process to end. Do not use it afterward, because its ID may be reused.
  package func wait() -> Termination { wait(options: 0).termination }

  /// Like `wait`, but returns nil at once if the process is still running.
  package func poll() -> Termination? {
    let (hasEnded, termination) = wait(options: WNOHANG)
    return hasEnded ? termination : nil
  }

  private func wait(options: Int32) -> (hasEnded: Bool, termination: Termination) {
    var status = Int32(0)
    var usage = rusage()
    var result = Int32(0)
    repeat { result = wait4(id, &status, options, &usage) } while result < 0 && errno == EINTR
    let signal = status & 0x7F
    let code = status >> 8 & 0xFF
    return (
      result == id, Termination(signal: signal, exitCode: code, peakMemory: usage.ru_maxrss << 10)
    )
  }

  private mutating func spawn(
    _ path: String, _ arguments: [String], _ environment: [String: String], flags: Int16,
    redirect: (inout posix_spawn_file_actions_t) -> Void
  ) throws(SystemError) {
    var actions = posix_spawn_file_actions_t()
    var attributes = posix_spawnattr_t()
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    posix_spawnattr_setflags(&attributes, flags)
    redirect(&actions)
    let code = Self.withCArrays(arguments, environment) {
      posix_spawn(&id, path, &actions, &attributes, $0, $1)
    }
    guard code == 0 else { throw SystemError(Errno(rawValue: code)) }
  }

  /// Calls `body` with the `argv` and `envp` arrays of execve(2).
  package static func withCArrays(
    _ arguments: [String], _ environment: [String: String],
    _ body: ([UnsafeMutablePointer<CChar>?], [UnsafeMutablePointer<CChar>?]) -> Int32
  ) -> Int32 {
    let argv: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) }
    let envp: [UnsafeMutablePointer<CChar>?] = environment.map { strdup("\($0)=\($1)") }
    defer { for pointer in argv + envp { free(pointer) } }
    return body(argv + [nil], envp + [nil])
  }
}
