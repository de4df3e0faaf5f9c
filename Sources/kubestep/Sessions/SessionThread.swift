import Console
import Glibc
import Synchronization
import Terminal

/// Work on a session in a thread of its own, so that Ctrl-C does not have to wait for it.
///
/// Most events are over in microseconds, but one that lists 150,000 pods takes a second. A session is a value and its work has
/// no effects, so the thread can be left to come to its end unseen.
final class SessionThread: Sendable {
  typealias Work = @Sendable (inout any Session) -> Advance
  typealias Result = (session: any Session, state: Advance)

  /// The milliseconds that work is given after Ctrl-C.
  private static let patience = 40
  /// The stack that a process has; the limits of nesting count on it.
  private static let stackSize = 8 << 20

  private let work: Work
  private let slot: Mutex<Result?>
  /// The end of a pipe that is closed when the work is done.
  private let done: Int32

  private init(_ session: consuming any Session, _ work: @escaping Work, done: Int32) {
    slot = Mutex((session, .running))
    self.work = work
    self.done = done
  }

  /// Does the work. Where Ctrl-C leaves it, the session is `fallback` afterwards and the result nil.
  static func run(_ session: inout any Session, fallback: any Session, _ work: @escaping Work)
    -> Advance?
  {
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { return work(&session) }
    defer { close(ends[0]) }
    let thread = SessionThread(session, work, done: ends[1])
    session = fallback
    thread.start()
    var left = patience
    var end = pollfd(fd: ends[0], events: Int16(POLLIN), revents: 0)
    while poll(&end, 1, 5) <= 0 {
      if Interrupts.isPending { left -= 5 }
      if left <= 0 { return nil }
    }
    guard let result = thread.slot.withLock({ $0.take() }) else { return nil }
    session = result.session
    return result.state
  }

  /// Where no thread can be had, the work is done at once.
  private func start() {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, Self.stackSize)
    pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))
    let main: @convention(c) (UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? = { pointer in
      if let pointer { Unmanaged<SessionThread>.fromOpaque(pointer).takeRetainedValue().finish() }
      return nil
    }
    var id = pthread_t()
    let pointer = Unmanaged.passRetained(self).toOpaque()
    if pthread_create(&id, &attributes, main, pointer) != 0 { _ = main(pointer) }
  }

  private func finish() {
    slot.withLock { slot in
      guard var session = slot.take()?.session else { return }
      let state = work(&session)
      slot = (session, state)
    }
    close(done)
  }
}
