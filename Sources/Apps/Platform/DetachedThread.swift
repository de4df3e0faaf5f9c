internal import Glibc
internal import SystemPackage

/// Runs a closure on a new POSIX thread that is never joined.
package final class DetachedThread {
  /// The same stack size as the main thread, because the simulator's nesting limits assume it.
  private static let stackSize: Int = 8 << 20

  private let work: @Sendable () -> Void

  private init(_ work: @escaping @Sendable () -> Void) { self.work = work }

  /// Sets the nice value to 15. On Linux, this affects only the calling thread.
  package static func lowerPriority() { setpriority(Int32(PRIO_PROCESS.rawValue), 0, 15) }

  /// - Parameter blockingSignals: true to leave all signals to the other threads.
  package static func start(blockingSignals: Bool = false, _ work: @escaping @Sendable () -> Void)
    throws(SystemError)
  {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, stackSize)
    pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))
    // A new thread inherits the signal mask.
    var blocked = sigset_t()
    var previous = sigset_t()
    if blockingSignals { sigfillset(&blocked) }
    // The kernel skips the handler of a fault whose signal is blocked.
    for number in CrashNotice.signals { sigdelset(&blocked, number) }
    pthread_sigmask(SIG_BLOCK, &blocked, &previous)
    defer { pthread_sigmask(SIG_SETMASK, &previous, nil) }
    let main: @convention(c) (UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? = { pointer in
      guard let pointer else { return nil }
      CrashNotice.covering(Unmanaged<DetachedThread>.fromOpaque(pointer).takeRetainedValue().work)
      return nil
    }
    var id = pthread_t()
    let thread = Unmanaged.passRetained(DetachedThread(work))
    let code = pthread_create(&id, &attributes, main, thread.toOpaque())
    guard code != 0 else { return }
    thread.release()
    throw SystemError(Errno(rawValue: code))
  }
}
