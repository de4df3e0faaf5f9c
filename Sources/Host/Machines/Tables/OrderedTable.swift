/// A dictionary that keeps insertion order. It searches linearly while it is small, and builds a
/// hash index when it grows.
package struct OrderedTable<Key: Hashable & Sendable, Element: Sendable>: Sendable {
  private var keys: ContiguousArray<Key> = []
  private var items: ContiguousArray<Element> = []
  private var index: [Key: Int] = [:]
  private static var linearSearchLimit: Int { 24 }

  package init() {}

  package var count: Int { keys.count }
  package var elements: ContiguousArray<Element> { items }

  package func position(of key: Key) -> Int? {
    if index.isEmpty { return keys.firstIndex(of: key) }
    return index[key]
  }

  package subscript(position: Int) -> Element {
    _read { yield items[position] }
    _modify { yield &items[position] }
  }

  package subscript(key key: Key) -> Element? { position(of: key).map { items[$0] } }
  package func key(at position: Int) -> Key { keys[position] }

  /// Adds or replaces the entry for a key, and returns its position.
  @discardableResult
  package mutating func set(_ key: Key, _ element: Element) -> Int {
    if let offset = position(of: key) {
      items[offset] = element
      return offset
    }
    keys.append(key)
    items.append(element)
    if !index.isEmpty {
      index[key] = keys.count - 1
    } else if keys.count > Self.linearSearchLimit {
      for (offset, key) in keys.enumerated() { index[key] = offset }
    }
    return keys.count - 1
  }

  @discardableResult
  package mutating func remove(_ key: Key) -> Element? {
    guard let offset = position(of: key) else { return nil }
    let item = items.remove(at: offset)
    keys.remove(at: offset)
    if !index.isEmpty {
      index = [:]
      if keys.count > Self.linearSearchLimit {
        for (offset, key) in keys.enumerated() { index[key] = offset }
      }
    }
    return item
  }

  package mutating func removeAll(where shouldRemove: (Key, Element) -> Bool) {
    for key in keys.indices.filter({ shouldRemove(keys[$0], items[$0]) }).map({ keys[$0] }) {
      remove(key)
    }
  }
}
