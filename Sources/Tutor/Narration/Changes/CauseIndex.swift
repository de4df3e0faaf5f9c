import Cluster
import Resources
import Simulation

/// What the explanations of one branch share: an index of its journal, and the stories told so far.
///
/// It is filled on demand, so that one `why` reads only the events that it needs. A caller may keep
/// it while the branch grows.
package struct CauseIndex {
  /// The events that searches for a component's last write or action go back.
  private static let searchedEvents: Int = 20_000

  /// By event number. Most events write nothing, and are quicker to read again than to store.
  private var changesOfWrites: [Int: [VisibleChange]] = [:]
  private var mainChanges = JournalIndex<VisibleChange>()
  private var writers = JournalIndex<Component>()
  private var actions = JournalIndex<ControllerName>()
  /// By the event and the change that they end with.
  package var stories: [Int: [String: Reasoning]] = [:]

  package init() {}

  /// Forgets the events from a number on, after a rewind.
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

  /// The newest event's main change that satisfies a condition.
  mutating func lastChange(
    in range: Range<Int>, _ reader: ChangeReader, where isWanted: (VisibleChange) -> Bool
  ) -> VisibleChange? {
    mainChanges.last(in: range, of: reader.world.journal, where: { isWanted($1) }) {
      Self.changes(in: $0, reader, &changesOfWrites).main
    }?.item
  }

  /// The last request of a client (nil for any) that wrote something other than Leases and Events.
  package mutating func lastWrite(by client: Component?, in journal: Journal) -> JournalEntry? {
    writers.last(in: Self.recent(journal), of: journal, where: { $1 == client ?? $1 }) { entry in
      guard !entry.revisions.isEmpty, case .request(let request, _) = entry.signal.body,
        request.kind != Catalog.leases, request.kind != Catalog.events
      else { return nil }
      return request.client
    }.flatMap { journal[$0.number] }
  }

  /// Each controller's last action that came with a reason, by the controller's raw value.
  package mutating func lastActions(in journal: Journal) -> [Int: JournalEntry] {
    var found: [Int: JournalEntry] = [:]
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
    in entry: JournalEntry, _ reader: ChangeReader, _ known: inout [Int: [VisibleChange]]
  ) -> [VisibleChange] {
    guard !entry.revisions.isEmpty, let number = reader.world.journal.number(of: entry.id) else {
      return reader.changes(in: entry)
    }
    if let changes = known[number] { return changes }
    let changes: [VisibleChange] = reader.changes(in: entry, number: number)
    known[number] = changes
    return changes
  }
}

/// The few events of a journal that yield an item. Each block of events is read once, when a search reaches it.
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

  /// Searches backward. `read` must be the same function in every call.
  mutating func last(
    in range: Range<Int>, of journal: Journal, where isWanted: (Int, Item) -> Bool,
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
      if let row = block.rows.last(where: { range.contains($0) && isWanted($0, $1) }) { return row }
    }
    return nil
  }
}
