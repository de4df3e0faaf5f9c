import HeapModule

/// The order of scheduled events: by time, then by order of scheduling. An entry holds only the
/// slot where `EventQueue` stores the event, so the first write after a snapshot copies plain
/// numbers and retains no references.
public struct Agenda: Sendable {
  public struct Entry: Comparable, Sendable {
    public let at: Instant
    public let id: EventID
    public let slot: Int32

    init(at: Instant, id: EventID, slot: Int32) {
      self.at = at
      self.id = id
      self.slot = slot
    }

    public static func == (left: Entry, right: Entry) -> Bool { left.id == right.id }
    public static func < (left: Entry, right: Entry) -> Bool {
      left.at == right.at ? left.id < right.id : left.at < right.at
    }
  }

  public private(set) var now = Instant.zero
  /// A FIFO fast path for near-future entries that were scheduled in time order. Most are, because
  /// most delays are equal.
  private var inOrder = SortedQueue()
  /// The remaining foreground entries.
  private var foreground = Heap<Entry>()
  /// Periodic events and timeouts, in a separate queue so that callers can ask whether anything else is due.
  private var background = Calendar()
  private var freeSlots = PagedArray<Int32>()
  private var slotCount: Int32 = 0
  /// The number of event IDs issued so far.
  public private(set) var issued: UInt64 = 0

  /// The longest delay that `inOrder` accepts, in microseconds. One distant entry would force all
  /// later ones into the heap.
  private static let nearFuture: Int64 = 1000

  public init() {}

  /// A queue whose entries are added in ascending order.
  private struct SortedQueue: Sendable {
    private var entries: ContiguousArray<Entry> = []
    /// The number of entries at the front that have already been removed.
    private var taken = 0

    var count: Int { entries.count - taken }
    var first: Entry? { taken < entries.count ? entries[taken] : nil }
    var rest: ArraySlice<Entry> { ArraySlice(entries[taken...]) }

    /// Appends an entry. Returns false, without appending, if that would break the order.
    mutating func add(_ entry: Entry) -> Bool {
      if taken < entries.count, entry < entries[entries.count - 1] { return false }
      entries.append(entry)
      return true
    }

    mutating func remove(where shouldRemove: (Entry) -> Bool) {
      entries.removeFirst(taken)
      taken = 0
      entries.removeAll(where: shouldRemove)
    }

    mutating func removeFirst() {
      taken += 1
      if taken == entries.count {
        entries.removeAll(keepingCapacity: entries.count < 4096)
        taken = 0
      } else if taken >= 4096, taken * 2 > entries.count {
        entries.removeFirst(taken)
        taken = 0
      }
    }
  }

  public var count: Int { foregroundCount + background.count }
  public var foregroundCount: Int { inOrder.count + foreground.count }
  public var nextForeground: Entry? { isInOrderFirst ? inOrder.first : foreground.min }
  public var first: Entry? { isBackgroundFirst ? background.min : nextForeground }

  private var isInOrderFirst: Bool {
    guard let first = inOrder.first else { return false }
    guard let other = foreground.min else { return true }
    return first < other
  }

  private var isBackgroundFirst: Bool {
    guard let other = background.min else { return false }
    guard let first = nextForeground else { return true }
    return other < first
  }

  /// All entries in order.
  public var sorted: [Entry] {
    (Array(inOrder.rest) + Array(foreground.unordered) + background.entries).sorted()
  }

  /// Schedules an event and allocates its slot. An instant in the past is treated as now.
  public mutating func insert(at instant: Instant, background isBackground: Bool) -> Entry {
    issued += 1
    let slot: Int32
    if let free = freeSlots.last {
      freeSlots.removeLast()
      slot = free
    } else {
      slot = slotCount
      slotCount += 1
    }
    let entry = Entry(at: max(instant, now), id: EventID(issued), slot: slot)
    if isBackground {
      background.insert(entry)
    } else if entry.at.microseconds - now.microseconds > Self.nearFuture || !inOrder.add(entry) {
      foreground.insert(entry)
    }
    return entry
  }

  /// Removes the earliest entry and advances the clock to it.
  public mutating func popFirst() -> Entry? {
    guard let entry = takeFirst() else { return nil }
    freeSlots.append(entry.slot)
    now = entry.at
    return entry
  }

  private mutating func takeFirst() -> Entry? {
    if isBackgroundFirst { return background.popMin() }
    guard isInOrderFirst else { return foreground.popMin() }
    defer { inOrder.removeFirst() }
    return inOrder.first
  }

  /// Removes all entries, but keeps the clock and the ID counter.
  public mutating func removeAll() {
    let now = now
    let issued = issued
    self = Agenda()
    self.now = now
    self.issued = issued
  }

  /// Removes the entries whose slots match, in O(n).
  public mutating func remove(where shouldRemove: (_ slot: Int32) -> Bool) {
    let all = Array(inOrder.rest) + foreground.unordered + background.entries
    for entry in all where shouldRemove(entry.slot) { freeSlots.append(entry.slot) }
    inOrder.remove { shouldRemove($0.slot) }
    foreground = Heap(foreground.unordered.filter { !shouldRemove($0.slot) })
    background.remove { shouldRemove($0.slot) }
  }

  /// Advances the clock. No entry may be due before `instant`.
  public mutating func advance(to instant: Instant) {
    precondition(first.map { instant <= $0.at } ?? true)
    now = max(now, instant)
  }
}
