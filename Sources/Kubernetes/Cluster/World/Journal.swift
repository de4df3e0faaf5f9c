import Simulation

/// A handled event, with its time, its cause and the store revisions that it wrote.
package struct JournalEntry: Sendable {
  package let id: EventID
  package let at: Instant
  package let cause: EventID?
  package let signal: EventPayload
  /// The revisions that the event committed.
  package let revisions: Range<Int64>
  package let notes: [Note]

  package init(
    id: EventID, at: Instant, cause: EventID?, signal: EventPayload, revisions: Range<Int64>,
    notes: [Note]
  ) {
    self.id = id
    self.at = at
    self.cause = cause
    self.signal = signal
    self.revisions = revisions
    self.notes = notes
  }

  /// Why a component sent the request that this event handled.
  package var rationale: Rationale? {
    if case .request(let request, _) = signal.body { request.rationale } else { nil }
  }
}

/// The handled events, in order.
///
/// To bound memory, only the two newest generations of entries are kept. The cause of every event
/// is kept. An entry's *number* is its position in the order of handling, whereas an `EventID` is
/// assigned when the event is scheduled.
package struct Journal: Sendable {
  /// When `newer` reaches this size, it replaces `older`, whose entries are dropped.
  private let generationSize: Int

  private var older = PagedArray<JournalEntry>()
  private var newer = PagedArray<JournalEntry>()
  /// The number of the first entry of `older`.
  private var firstNumber = 0
  /// The entry number of each event, indexed by event ID; -1 until the event is handled.
  private var entryNumbers = PagedArray<Int32>()
  /// The ID of each event's cause, indexed by event ID; 0 if it has none or is not yet handled.
  private var causes = PagedArray<UInt32>()

  /// Oldest first. An occurrence is dropped together with the entry of its event.
  package private(set) var occurrences = PagedArray<JournaledOccurrence>()
  /// True from the start of an event until its entry is appended.
  var isDuringEvent: Bool = false

  package init(generationSize: Int = 500_000) { self.generationSize = generationSize }

  /// The number of events handled so far, including those whose entries were dropped.
  package var count: Int { firstNumber + older.count + newer.count }
  package var firstKept: Int { firstNumber }

  mutating func append(_ entry: consuming JournalEntry) {
    if newer.count == generationSize {
      firstNumber += older.count
      older = newer
      newer = PagedArray()
      var kept = PagedArray<JournaledOccurrence>()
      for item in occurrences where item.eventCount >= firstNumber { kept.append(item) }
      occurrences = kept
    }
    isDuringEvent = false
    let id = Int(entry.id.number)
    while entryNumbers.count <= id {
      entryNumbers.append(-1)
      causes.append(0)
    }
    entryNumbers[id] = Int32(count)
    if let cause = entry.cause { causes[id] = UInt32(cause.number) }
    newer.append(consume entry)
  }

  mutating func record(_ occurrence: Occurrence) {
    occurrences.append(
      JournaledOccurrence(eventCount: count, isDuringEvent: isDuringEvent, occurrence: occurrence))
  }

  /// The entry with a zero-based number; nil if it was dropped or does not exist yet.
  package subscript(number: Int) -> JournalEntry? {
    let offset = number - firstNumber
    guard offset >= 0 else { return nil }
    if offset < older.count { return older[offset] }
    return offset - older.count < newer.count ? newer[offset - older.count] : nil
  }

  /// The index of an event in the order in which events happened.
  package func number(of id: EventID) -> Int? {
    guard id.number < UInt64(entryNumbers.count) else { return nil }
    let entryNumber = entryNumbers[Int(id.number)]
    return entryNumber < 0 ? nil : Int(entryNumber)
  }

  /// The cause of an event, even if its entry is no longer kept; nil for events from outside or at the world's start.
  package func cause(of id: EventID) -> EventID? {
    guard id.number < UInt64(causes.count) else { return nil }
    let cause = causes[Int(id.number)]
    return cause == 0 ? nil : EventID(UInt64(cause))
  }

  package subscript(id: EventID) -> JournalEntry? { number(of: id).flatMap { self[$0] } }

  package var last: JournalEntry? { newer.last ?? older.last }
}
