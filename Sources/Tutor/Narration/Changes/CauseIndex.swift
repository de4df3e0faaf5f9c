import Cluster
import Resources
import Simulation

/// A cache of journal searches and finished explanations for one timeline branch.
///
/// It is filled on demand, so one `why` reads only the events that it needs. It stays valid while
/// the branch grows; call `truncate(to:)` after a rewind.
package struct CauseIndex {
  /// How many recent events `lastWrite` and `lastActions` search.
  private static let searchedEvents: Int = 20_000

  /// The changes of events that wrote to the store, by event number. Other events are quicker to
  /// read again than to cache.
  private var changesOfWrites: [Int: [VisibleChange]] = [:]
  private var mainChanges = JournalIndex<VisibleChange>()
  private var writers = JournalIndex<Component>()
  private var actions = JournalIndex<ControllerName>()
  /// The results of `Snapshot.story`, by event number and then by a key that identifies the change
  /// being explained.
  package var stories: [Int: [String: Reasoning]] = [:]

  package init() {}

  /// Discards the entries for events numbered `count` and later.
  package mutating func truncate(to count: Int) {
    changesOfWrites = changesOfWrites.filter { $0.key < count }
    stories = stories.filter { $0.key < count }
    mainChanges.truncate(to: count)
    writers.truncate(to: count)
    actions.truncate(to: count)
  }

  package mutating func changes(in entry: JournalEntry, _ reader: ChangeReader) -> [VisibleChange] {
    Self.changes(in: entry, reader, &changesOfWrites)
  }

  /// Returns the newest main change that matches, among the events whose numbers are in `range`.
  mutating func lastChange(
    in range: Range<Int>, _ reader: ChangeReader, where matches: (VisibleChange) -> Bool
  ) -> VisibleChange? {
    mainChanges.last(in: range, of: reader.world.journal, where: { matches($1) }) {
      Self.changes(in: $0, reader, &changesOfWrites).main
    }?.item
  }

  /// Returns the last request that wrote something other than a Lease or an Event. A nil `client`
  /// matches every client.
  package mutating func lastWrite(by client: Component?, in journal: Journal) -> JournalEntry? {
    writers.last(in: Self.recent(journal), of: journal, where: { $1 == client ?? $1 }) { entry in
      guard !entry.revisions.isEmpty, case .request(let request, _) = entry.signal.body,
        request.kind != Catalog.leases, request.kind != Catalog.events
      else { return nil }
      return request.client
    }.flatMap { journal[$0.number] }
  }

  /// Returns each controller's last reconcile that recorded a note, keyed by
  /// `ControllerName.rawValue`.
  package mutating func lastActions(in journal: Journal) -> [Int: JournalEntry] {
    var found: [Int: JournalEntry] = [:]
    // Never matches, so that the search visits every row.
    let collect = { (number: Int, name: ControllerName) -> Bool in
      if found[name.rawValue] == nil { found[name.rawValue] = journal[number] }
      return false
    }
    _ = actions.last(in: Self.recent(journal), of: journal, where: collect) { entry in
      guard !entry.notes.isEmpty, case .wake(_, .work(let name)) = entry.signal.body else {
        return nil
      }
      return name
    }
    return found
  }

  private static func recent(_ journal: Journal) -> Range<Int> {
    max(journal.firstKept, journal.count - searchedEvents)..<journal.count
  }

  private static func changes(
    in entry: JournalEntry, _ reader: ChangeReader, _ cache: inout [Int: [VisibleChange]]
  ) -> [VisibleChange] {
    guard !entry.revisions.isEmpty, let number = reader.world.journal.number(of: entry.id) else {
      return reader.changes(in: entry)
    }
    if let changes = cache[number] { return changes }
    let changes: [VisibleChange] = reader.changes(in: entry, number: number)
    cache[number] = changes
    return changes
  }
}

/// A lazy, sparse index from event numbers to items. The journal is read in blocks, each at most
/// once, when a search first reaches the block.
private struct JournalIndex<Item> {
  typealias Row = (number: Int, item: Item)

  private struct Block {
    /// The number of the first event that has not been read.
    var end: Int
    var rows: [Row] = []
  }

  private static var blockSize: Int { 128 }
  private var blocks: [Int: Block] = [:]

  mutating func truncate(to count: Int) { blocks = blocks.filter { $0.value.end <= count } }

  /// Searches backward for a matching row. `read` extracts an event's item; because its results are
  /// cached, it must be the same function in every call.
  mutating func last(
    in range: Range<Int>, of journal: Journal, where matches: (Int, Item) -> Bool,
    read: (JournalEntry) -> Item?
  ) -> Row? {
    guard let last = range.last else { return nil }
    for index in (range.lowerBound / Self.blockSize...last / Self.blockSize).reversed() {
      var block: Block = blocks[index] ?? Block(end: index * Self.blockSize)
      let end: Int = min(range.upperBound, (index + 1) * Self.blockSize)
      if block.end < end {
        while block.end < end {
          if let entry = journal[block.end], let item = read(entry) {
            block.rows.append((block.end, item))
          }
          block.end += 1
        }
        blocks[index] = block
      }
      if let row = block.rows.last(where: { range.contains($0) && matches($0, $1) }) { return row }
    }
    return nil
  }
}
