/// The members of an object, sorted by the bytes of their names, which is the order that kubectl
/// prints.
public struct Fields: Hashable, Sendable {
  public typealias Element = (key: String, value: Value)
  private var keys: [String] = []
  private var items: [Value] = []

  public init() {}

  /// Accepts members in any order. Of two with the same name, the later one wins, as in JSON.
  public init(_ members: some Sequence<(String, Value)>) {
    for (key, value) in members { self[key] = value }
  }

  public var count: Int { keys.count }
  public var isEmpty: Bool { keys.isEmpty }
  public var names: [String] { keys }
  public var values: [Value] { items }

  public mutating func reserveCapacity(_ count: Int) {
    keys.reserveCapacity(count)
    items.reserveCapacity(count)
  }

  /// The index of a name, or the index at which to insert it, in O(log n).
  private func position(of key: String) -> (index: Int, found: Bool) {
    if let last = keys.last, last.precedes(key) { return (keys.count, false) }
    var low = 0
    var high = keys.count
    while low < high {
      let middle = (low + high) / 2
      if keys[middle].precedes(key) { low = middle + 1 } else { high = middle }
    }
    // Swift's `==` also accepts canonically equivalent strings, so compare the byte lengths too.
    let found = low < keys.count && keys[low] == key && keys[low].utf8.count == key.utf8.count
    return (low, found)
  }

  public subscript(key: String) -> Value? {
    get {
      let lookup = position(of: key)
      return lookup.found ? items[lookup.index] : nil
    }
    set {
      let lookup = position(of: key)
      switch (lookup.found, newValue) {
      case (true, let value?): items[lookup.index] = value
      case (true, nil):
        keys.remove(at: lookup.index)
        items.remove(at: lookup.index)
      case (false, let value?):
        keys.insert(key, at: lookup.index)
        items.insert(value, at: lookup.index)
      case (false, nil): break
      }
    }
  }

  /// Removes and returns a member, so that the caller can change it without a copy.
  public mutating func take(_ key: String) -> Value? {
    let lookup = position(of: key)
    guard lookup.found else { return nil }
    let value = items[lookup.index]
    keys.remove(at: lookup.index)
    items.remove(at: lookup.index)
    return value
  }
}

extension Fields: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { keys.count }
  public subscript(position: Int) -> Element { (keys[position], items[position]) }
}

extension Fields: ExpressibleByDictionaryLiteral {
  public init(dictionaryLiteral elements: (String, Value)...) { self.init(elements) }
}

extension String {
  /// Compares UTF-8 bytes, as etcd and Go's `sort.Strings` do. Swift's `<` uses Unicode order
  /// instead.
  public func precedes(_ other: String) -> Bool {
    // Compare the buffers directly, which is faster than iterating over the UTF-8 views.
    let isBefore = utf8.withContiguousStorageIfAvailable { left in
      other.utf8.withContiguousStorageIfAvailable { right in
        let shared = min(left.count, right.count)
        var index = 0
        while index < shared, left[index] == right[index] { index += 1 }
        return index < shared ? left[index] < right[index] : left.count < right.count
      }
    }
    return (isBefore ?? nil) ?? utf8.lexicographicallyPrecedes(other.utf8)
  }
}

extension Sequence where Element == String {
  /// Sorted in byte order, as Go sorts strings.
  public func sortedByBytes() -> [String] { sorted { $0.precedes($1) } }
}
