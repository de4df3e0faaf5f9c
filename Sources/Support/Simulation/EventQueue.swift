/// The scheduled events, in a total order: by time, then by the order of scheduling.
public struct EventQueue<Signal: Sendable>: Sendable {
  public var agenda = Agenda()
  /// The events themselves, each at its entry's slot.
  public var slots = PagedArray<Event<Signal>?>()

  @inlinable public init() {}

  @inlinable public var now: Instant { agenda.now }
  @inlinable public var count: Int { agenda.count }
  @inlinable public var isEmpty: Bool { agenda.count == 0 }
  @inlinable public var nextInstant: Instant? { agenda.first?.at }
  /// The number of pending events that are not background events.
  @inlinable public var foregroundCount: Int { agenda.foregroundCount }

  /// The next events in order. It takes O(n log n), so use it only for inspection.
  public func upcoming(limit: Int) -> [Event<Signal>] {
    agenda.sorted.prefix(limit).compactMap { slots[Int($0.slot)] }
  }

  /// The time of the next event that is not a background event.
  @inlinable public var nextForegroundInstant: Instant? { agenda.nextForeground?.at }

  /// The number of events scheduled so far, which is also the ID of the latest one.
  @inlinable public var scheduledCount: UInt64 { agenda.issued }

  /// Schedules an event. An instant in the past is treated as now.
  @inlinable @discardableResult
  public mutating func schedule(
    _ signal: Signal, at instant: Instant, cause: EventID?, background isBackground: Bool = false
  ) -> EventID {
    let entry = agenda.insert(at: instant, background: isBackground)
    let event = Event(id: entry.id, at: entry.at, cause: cause, signal: signal)
    let slot = Int(entry.slot)
    if slot == slots.count { slots.append(event) } else { slots[slot] = event }
    return entry.id
  }

  @inlinable @discardableResult
  public mutating func schedule(
    _ signal: Signal, after delay: Milliseconds, cause: EventID?
  ) -> EventID {
    schedule(signal, at: now + delay, cause: cause)
  }

  /// Removes the earliest event and advances the clock to it.
  @inlinable public mutating func next() -> Event<Signal>? {
    guard let entry = agenda.popFirst() else { return nil }
    let event = slots[Int(entry.slot)]
    slots[Int(entry.slot)] = nil
    return event
  }

  /// Cancels the matching events, such as those for a recipient that no longer exists, in O(n).
  @inlinable public mutating func cancel(where matches: (Signal) -> Bool) {
    let canceled = slots.indices.filter { slot in slots[slot].map { matches($0.signal) } ?? false }
    if canceled.isEmpty { return }
    let canceledSlots = Set(canceled)
    agenda.remove { canceledSlots.contains(Int($0)) }
    for slot in canceled { slots[slot] = nil }
  }

  /// Removes all events, but keeps the clock and the ID counter.
  public mutating func removeAll() {
    agenda.removeAll()
    slots = PagedArray()
  }

  /// Advances the clock. No event may be due before `instant`.
  @inlinable public mutating func advance(to instant: Instant) { agenda.advance(to: instant) }
}
