import Glibc

/// A thread that nobody waits for.
final class DetachedThread: Sendable {
  /// The stack that a process has; the limits of nesting count on it.
  private static let stackSize = 8 << 20

  private let work: @Sendable () -> Void

  private init(_ work: @escaping @Sendable () -> Void) { self.work = work }

  /// False where no thread can be had.
  static func start(_ work: @escaping @Sendable () -> Void) -> Bool {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, stackSize)
    pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))
    let main: @convention(c) (UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? = { pointer in
      if let pointer { Unmanaged<DetachedThread>.fromOpaque(pointer).takeRetainedValue().work() }
      return nil
    }
    var id = pthread_t()
    let thread = Unmanaged.passRetained(DetachedThread(work))
    if pthread_create(&id, &attributes, main, thread.toOpaque()) == 0 { return true }
    thread.release()
    return false
  }
}
