internal import Glibc

/// Prints a prepared line on standard error when the process crashes.
package enum CrashNotice {
  static let signals: [Int32] = [SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT, SIGSYS]
  /// In bytes.
  private static let stackSize: Int = 64 << 10

  // Both are set once, before the handler can run.
  nonisolated(unsafe) private static var line: UnsafeMutablePointer<CChar>?
  /// The earlier actions, by signal number.
  nonisolated(unsafe) private static let previous: UnsafeMutablePointer<sigaction> = .allocate(
    capacity: 32)

  /// Call this once, on the main thread.
  package static func install(_ text: String) {
    line = strdup(text)
    _ = useSignalStack()
    var action = sigaction()
    action.sa_flags = SA_ONSTACK
    action.__sigaction_handler.sa_handler = { number in
      if let line = CrashNotice.line { _ = write(STDERR_FILENO, line, strlen(line)) }
      for other in CrashNotice.signals { sigaction(other, CrashNotice.previous + Int(other), nil) }
      raise(number)
    }
    for number in signals { sigaction(number, &action, previous + Int(number)) }
  }

  /// Runs a thread's work with a stack for the handler, which needs one after a stack overflow.
  static func covering(_ work: () -> Void) {
    let memory: UnsafeMutableRawPointer? = useSignalStack()
    work()
    var none = stack_t(ss_sp: nil, ss_flags: Int32(SS_DISABLE), ss_size: 0)
    sigaltstack(&none, nil)
    free(memory)
  }

  private static func useSignalStack() -> UnsafeMutableRawPointer? {
    var stack = stack_t(ss_sp: malloc(stackSize), ss_flags: 0, ss_size: stackSize)
    sigaltstack(&stack, nil)
    return stack.ss_sp
  }
}
