import Console
import Lessons
import Platform
import Synchronization

/// Work on a session in a thread of its own, so that Ctrl-C does not have to wait for it.
///
/// Most events are over in microseconds, but one that lists 150,000 pods takes a second. A session is a value and its work has
/// no effects, so the thread can be left to come to its end unseen.
final class SessionThread: Sendable {
  typealias Work = @Sendable (inout any Session) -> Advance
  typealias Result = (session: any Session, state: Advance)

  /// The milliseconds that work is given after Ctrl-C.
  private static let patience = 40

  private let work: Work
  private let slot: Mutex<Result?>
  /// A pipe that gets a byte when the work is done.
  private let done: FileDescriptor

  private init(_ session: consuming any Session, _ work: @escaping Work, done: FileDescriptor) {
    slot = Mutex((session, .running))
    self.work = work
    self.done = done
  }

  /// Does the work. Where Ctrl-C leaves it, the session is `fallback` afterwards and the result nil.
  static func run(
    _ session: inout any Session, fallback: any Session, isLowPriority: Bool,
    until isInterrupted: () -> Bool, _ work: @escaping Work
  ) -> Advance? {
    guard let ends = try? FileDescriptor.pipe() else { return work(&session) }
    let thread = SessionThread(session, work, done: ends.write)
    session = fallback
    do {
      try DetachedThread.start {
        if isLowPriority { DetachedThread.lowerPriority() }
        thread.finish()
      }
    } catch { thread.finish() }
    var left = patience
    while !ends.read.poll(milliseconds: 5) {
      if isInterrupted() { left -= 5 }
      if left <= 0 { return nil }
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
