import Tree

/// A map from strings to strings, such as labels or a ConfigMap's data. It is sorted by the bytes
/// of its keys, so iteration is deterministic.
public struct StringMap: Hashable, Sendable {
  private struct Entry: Hashable, Sendable {
    var key: String
    var value: String
  }

  private var entries: [Entry] = []

  public init() {}

  /// Takes entries in any order. For a duplicate key, the last value wins.
  public init(_ entries: some Sequence<(String, String)>) {
    for (key, value) in entries { self[key] = value }
  }

  public var tree: Tree.Value { .object(Fields(entries.map { ($0.key, .string($0.value)) })) }

  public var keys: [String] { entries.map(\.key) }

  /// A key's index, or the index at which to insert it. Small maps are searched linearly.
  private func position(of key: String) -> (index: Int, found: Bool) {
    if entries.count <= 8 {
      if let index = entries.firstIndex(where: { $0.key == key }) { return (index, true) }
      return (entries.firstIndex { key.precedes($0.key) } ?? entries.count, false)
    }
    var low = 0
    var high = entries.count
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].key.precedes(key) { low = middle + 1 } else { high = middle }
    }
    return (low, low < entries.count && entries[low].key == key)
  }

  public subscript(key: String) -> String? {
    get {
      if entries.count <= 8 { return entries.first { $0.key == key }?.value }
      let location = position(of: key)
      return location.found ? entries[location.index].value : nil
    }
    set {
      let location = position(of: key)
      switch (location.found, newValue) {
      case (true, let value?): entries[location.index].value = value
      case (true, nil): entries.remove(at: location.index)
      case (false, let value?): entries.insert(Entry(key: key, value: value), at: location.index)
      case (false, nil): break
      }
    }
  }

  /// Combines two maps. The values of `other` take precedence.
  public func merging(_ other: StringMap) -> StringMap {
    var merged = self
    for entry in other { merged[entry.key] = entry.value }
    return merged
  }
}

extension StringMap: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { entries.count }
  public subscript(position: Int) -> (key: String, value: String) {
    (entries[position].key, entries[position].value)
  }
}

extension StringMap: ExpressibleByDictionaryLiteral {
  public init(dictionaryLiteral elements: (String, String)...) { self.init(elements) }
}
