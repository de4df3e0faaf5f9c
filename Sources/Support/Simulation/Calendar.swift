import HeapModule

/// A calendar queue for background events, with buckets of about one second (2^20 microseconds). A
/// write after a snapshot copies only the bucket that it changes, not the timers of every node in a
/// large cluster.
struct Calendar: Sendable {
  private struct Bucket: Sendable {
    let number: Int64
    var entries: ContiguousArray<Agenda.Entry>
  }

  /// The entries of the earliest bucket, and any earlier ones added since. It is empty only if the
  /// whole queue is.
  private var open = Heap<Agenda.Entry>()
  private var openNumber = Int64.min
  /// The later buckets, with the earliest last.
  private var later: ContiguousArray<Bucket> = []
  private(set) var count = 0

  var min: Agenda.Entry? { open.min }

  /// All entries, in no particular order.
  var entries: [Agenda.Entry] { Array(open.unordered) + later.flatMap(\.entries) }

  private static func number(_ entry: Agenda.Entry) -> Int64 { entry.at.microseconds >> 20 }

  mutating func insert(_ entry: Agenda.Entry) {
    count += 1
    let number = Self.number(entry)
    if number <= openNumber { return open.insert(entry) }
    if count == 1 {
      openNumber = number
      return open.insert(entry)
    }
    var index = later.count
    while index > 0, later[index - 1].number < number { index -= 1 }
    if index > 0, later[index - 1].number == number {
      later[index - 1].entries.append(entry)
    } else {
      later.insert(Bucket(number: number, entries: [entry]), at: index)
    }
  }

  mutating func popMin() -> Agenda.Entry? {
    guard let entry = open.popMin() else { return nil }
    count -= 1
    if open.isEmpty, let bucket = later.popLast() {
      openNumber = bucket.number
      open = Heap(bucket.entries)
    }
    return entry
  }

  mutating func remove(where shouldRemove: (Agenda.Entry) -> Bool) {
    let remaining = entries.filter { !shouldRemove($0) }
    self = Calendar()
    for entry in remaining.sorted() { insert(entry) }
  }
}
