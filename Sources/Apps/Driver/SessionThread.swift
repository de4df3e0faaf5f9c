import Console
import Lessons
import Platform
import Synchronization

/// Advances a session on a separate thread, so that Ctrl-C does not have to wait for a long event.
///
/// Most events take microseconds, but listing 150,000 pods takes a second. A session is a value and
/// its work has no side effects, so an interrupted thread can be abandoned to finish by itself.
final class SessionThread: Sendable {
  typealias Work = @Sendable (inout any Session) -> Advance
  typealias Result = (session: any Session, state: Advance)

  /// How long the work may continue after Ctrl-C before it is abandoned.
  private static let graceMilliseconds = 40

  private let work: Work
  /// Passes the session to the thread, and then the result back.
  private let slot: Mutex<Result?>
  /// A pipe that gets a byte when the work is done.
  private let done: FileDescriptor

  private init(_ session: consuming any Session, _ work: @escaping Work, done: FileDescriptor) {
    slot = Mutex((session, .running))
    self.work = work
    self.done = done
  }

  /// Runs `work` on the session. If Ctrl-C abandons the work, sets the session to `fallback` and
  /// returns nil.
  static func run(
    _ session: inout any Session, fallback: any Session, isLowPriority: Bool,
    until isInterrupted: () -> Bool, _ work: @escaping Work
  ) -> Advance? {
    guard let donePipe = try? FileDescriptor.pipe() else { return work(&session) }
    let thread = SessionThread(session, work, done: donePipe.write)
    session = fallback
    do {
      try DetachedThread.start {
        if isLowPriority { DetachedThread.lowerPriority() }
        thread.finish()
      }
    } catch { thread.finish() }
    var remaining = graceMilliseconds
    while !donePipe.read.poll(milliseconds: 5) {
      if isInterrupted() { remaining -= 5 }
      if remaining <= 0 { return nil }
    }
    guard let result = thread.slot.withLock({ $0.take() }) else { return nil }
    session = result.session
    return result.state
  }

  private func finish() {
    slot.withLock { slot in
      guard var session = slot.take()?.session else { return }
      let state = work(&session)
      slot = (session, state)
    }
    try? done.write([0])
  }
}
