import DequeModule
import Resources
import Simulation

/// A controller's queue of keys to reconcile, like client-go's rate-limited `workqueue`.
///
/// A key is queued at most once and is never processed twice at the same time. A key that is added
/// while it is being processed is queued again when it is `done`.
package struct WorkQueue: Sendable {
  private var waiting = Deque<ObjectKey>()
  /// Keys that need a reconcile, whether they are queued or still being processed.
  private var dirty = PagedSet<ObjectKey>()
  private var processing = PagedSet<ObjectKey>()
  private var failures = PagedDictionary<ObjectKey, Int>()
  /// The time at which each delayed key is due.
  private var dueTimes = PagedDictionary<ObjectKey, Instant>()

  package init() {}

  package var isEmpty: Bool { waiting.isEmpty }
  package var keys: [ObjectKey] { Array(waiting) }

  /// Returns true if the key was appended to the queue.
  package mutating func add(_ key: ObjectKey) -> Bool {
    guard dirty.insert(key) else { return false }
    if processing.contains(key) { return false }
    waiting.append(key)
    return true
  }

  package mutating func take() -> ObjectKey? {
    guard let key = waiting.popFirst() else { return nil }
    dirty.remove(key)
    processing.insert(key)
    return key
  }

  /// Ends a key's processing. Returns true if the key was added meanwhile and is now queued again.
  package mutating func done(_ key: ObjectKey) -> Bool {
    processing.remove(key)
    guard dirty.contains(key) else { return false }
    waiting.append(key)
    return true
  }

  /// Schedules a key for later, and returns true if the caller must set a timer. Only a key's
  /// earliest time is kept, as in client-go's delaying queue.
  package mutating func add(_ key: ObjectKey, at instant: Instant) -> Bool {
    if let known = dueTimes[key], known <= instant { return false }
    dueTimes[key] = instant
    return true
  }

  /// Adds a delayed key when its timer fires, and returns true if it was appended to the queue. A
  /// timer that an earlier one superseded does nothing.
  package mutating func addDue(_ key: ObjectKey, now: Instant) -> Bool {
    guard let instant = dueTimes[key], instant <= now else { return false }
    dueTimes[key] = nil
    return add(key)
  }

  /// Resets a key's backoff.
  package mutating func forget(_ key: ObjectKey) { failures[key] = nil }

  /// Counts a failure and returns the backoff, which doubles from 5 ms up to 1,000 s.
  package mutating func delayAfterFailure(_ key: ObjectKey) -> Milliseconds {
    let count = failures[key] ?? 0
    failures[key] = count + 1
    return Milliseconds(min(5 << Int64(min(count, 30)), 1_000_000))
  }
}
