import HeapModule
import Resources
import Simulation
import Store

/// The pods that are waiting to be scheduled (pkg/scheduler/backend/queue).
///
/// `entries` is the source of truth. When a pod moves to another subqueue, its old list item stays
/// behind and is skipped later, because its ticket no longer matches the entry's.
package struct SchedulingQueue: Sendable {
  /// The state of a queued pod.
  enum Subqueue: Hashable, Sendable {
    case active, backoff, unschedulable
    /// The pod has a scheduling gate.
    case gated
    /// A node has been chosen and the binding is in progress.
    case binding
  }

  struct Entry: Sendable {
    var pod: Object<Pod>
    var demand: PodDemand
    var subqueue = Subqueue.active
    var attempts = 0
    /// When the pod last became active or unschedulable.
    var since = Instant.zero
    /// The plugins that rejected the pod in its last attempt.
    var rejectingPlugins: [String] = []
    /// A serial number for the pod's latest move, which identifies its current list item.
    var ticket = 0
  }

  private struct Backoff: Comparable, Sendable {
    let until: Instant
    let ticket: Int
    let key: ObjectKey
    static func == (left: Backoff, right: Backoff) -> Bool { left.ticket == right.ticket }
    static func < (left: Backoff, right: Backoff) -> Bool {
      (left.until, left.ticket) < (right.until, right.ticket)
    }
  }

  private static let leftoverAge = Milliseconds.seconds(300)

  private var entries = PagedDictionary<ObjectKey, Entry>()
  /// The active pods, in one FIFO queue for each priority, highest first.
  private var lanes: [(priority: Int32, waiting: PagedQueue<(key: ObjectKey, ticket: Int)>)] = []
  private var backoffs = Heap<Backoff>()
  private var unschedulable: [(key: ObjectKey, ticket: Int)] = []
  private var lastTicket = 0

  package var count: Int { entries.count }
  var hasUnschedulable: Bool { !unschedulable.isEmpty }

  subscript(key: ObjectKey) -> Entry? { entries[key] }

  /// True if the active queue has items, although they may all be stale.
  var hasNext: Bool { lanes.contains { !$0.waiting.isEmpty } }

  // MARK: Changes

  mutating func set(_ key: ObjectKey, to entry: Entry) { entries[key] = entry }

  mutating func remove(_ key: ObjectKey) { entries[key] = nil }

  mutating func activate(_ key: ObjectKey, at now: Instant) {
    guard var entry = entries[key] else { return }
    lastTicket += 1
    entry.subqueue = .active
    entry.ticket = lastTicket
    entry.since = now
    let priority = entry.demand.content.priority
    entries[key] = entry
    let index = lanes.firstIndex { $0.priority <= priority } ?? lanes.count
    if index == lanes.count || lanes[index].priority != priority {
      lanes.insert((priority, PagedQueue()), at: index)
    }
    lanes[index].waiting.append((key, lastTicket))
  }

  /// Pops the longest-waiting pod of the highest priority, and counts an attempt for it.
  mutating func next() -> ObjectKey? {
    for index in lanes.indices {
      while let first = lanes[index].waiting.popFirst() {
        guard let entry = entries[first.key], entry.ticket == first.ticket,
          entry.subqueue == .active
        else { continue }
        entries[first.key]?.attempts += 1
        return first.key
      }
    }
    lanes.removeAll()
    return nil
  }

  /// Moves a pod to the unschedulable list.
  mutating func markUnschedulable(_ key: ObjectKey, _ objectors: [String], at now: Instant) {
    guard var entry = entries[key] else { return }
    lastTicket += 1
    entry.subqueue = .unschedulable
    entry.ticket = lastTicket
    entry.since = now
    entry.rejectingPlugins = objectors
    entries[key] = entry
    unschedulable.append((key, lastTicket))
  }

  /// Moves a pod to the backoff queue and returns the remaining delay. If its backoff has already
  /// expired, activates the pod and returns nil.
  mutating func backOff(_ key: ObjectKey, at now: Instant) -> Milliseconds? {
    guard let entry = entries[key] else { return nil }
    let until = entry.since + Self.backoff(after: entry.attempts)
    guard until > now else {
      activate(key, at: now)
      return nil
    }
    lastTicket += 1
    entries[key]?.subqueue = .backoff
    entries[key]?.ticket = lastTicket
    backoffs.insert(Backoff(until: until, ticket: lastTicket, key: key))
    return until - now
  }

  /// One second, doubled with each attempt, at most ten (`podInitialBackoffSeconds`,
  /// `podMaxBackoffSeconds`).
  static func backoff(after attempts: Int) -> Milliseconds {
    .seconds(min(10, 1 << Int64(max(0, min(attempts - 1, 4)))))
  }

  mutating func endBackoffs(at now: Instant) {
    while let first = backoffs.min, first.until <= now {
      _ = backoffs.popMin()
      if let entry = entries[first.key], entry.ticket == first.ticket, entry.subqueue == .backoff {
        activate(first.key, at: now)
      }
    }
  }

  /// Moves the matching unschedulable pods to the backoff or active queue. Returns the shortest
  /// remaining backoff among them, if any.
  mutating func move(at now: Instant, where shouldRetry: (Entry) -> Bool) -> Milliseconds? {
    let before = unschedulable
    unschedulable = []
    var soonest: Milliseconds?
    for item in before {
      guard let entry = entries[item.key], entry.ticket == item.ticket else { continue }
      if !shouldRetry(entry) {
        unschedulable.append(item)
      } else if let delay = backOff(item.key, at: now) {
        soonest = min(soonest ?? delay, delay)
      }
    }
    return soonest
  }

  /// Retries the pods that have been unschedulable for five minutes
  /// (`flushUnschedulablePodsLeftover`).
  mutating func moveLeftovers(at now: Instant) -> Milliseconds? {
    move(at: now) { now - $0.since >= Self.leftoverAge }
  }
}

/// A FIFO queue whose copies share their pages. Popping only advances an index, so it copies no
/// page.
struct PagedQueue<Element: Sendable>: Sendable {
  private var elements = PagedArray<Element>()
  private var first = 0

  var isEmpty: Bool { first == elements.count }

  mutating func append(_ element: Element) { elements.append(element) }

  mutating func popFirst() -> Element? {
    guard first < elements.count else { return nil }
    defer {
      first += 1
      if first == elements.count {
        elements = PagedArray()
        first = 0
      }
    }
    return elements[first]
  }
}
