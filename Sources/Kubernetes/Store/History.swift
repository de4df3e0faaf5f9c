import Simulation

/// The log of writes, oldest first. A change keeps its index when earlier changes are dropped.
///
/// To bound memory, the log keeps two generations. When the newer one is full, the older one is
/// dropped.
public struct History: Sendable {
  /// The number of changes in a generation. Real etcd is compacted every five minutes instead, but
  /// starting 150,000 pods takes 1,350,000 changes, and they must remain available for
  /// explanations.
  private let generationSize: Int

  private var older = PagedArray<Change>()
  private var newer = PagedArray<Change>()
  /// The index of the first change that is kept.
  public private(set) var startIndex = 0

  public init(generationSize: Int = 1_400_000) { self.generationSize = generationSize }

  /// Appends a change. If that drops the older generation, returns the last dropped revision.
  mutating func append(_ change: consuming Change) -> Int64? {
    var forgotten: Int64?
    // `removeAll(before:)` can leave more than one generation in `newer`.
    if newer.count >= generationSize {
      startIndex += older.count
      forgotten = older.last?.revision
      older = newer
      newer = PagedArray()
    }
    newer.append(consume change)
    return forgotten
  }

  /// Drops the changes before an index.
  mutating func removeAll(before start: Int) {
    var kept = PagedArray<Change>()
    for index in start..<endIndex { kept.append(self[index]) }
    older = PagedArray()
    newer = kept
    startIndex = start
  }
}

extension History: RandomAccessCollection {
  public var endIndex: Int { startIndex + older.count + newer.count }

  public subscript(index: Int) -> Change {
    let offset = index - startIndex
    return offset < older.count ? older[offset] : newer[offset - older.count]
  }
}
