/// A set for large state that is copied often, stored as the keys of a `PagedDictionary`.
public struct PagedSet<Element: Hashable & Sendable>: Sendable, Sequence {
  @usableFromInline var table = PagedDictionary<Element, Bool>()

  @inlinable public init() {}

  @inlinable public var count: Int { table.count }
  @inlinable public var isEmpty: Bool { table.isEmpty }
  @inlinable public func contains(_ element: Element) -> Bool { table.contains(element) }
  @inlinable public func makeIterator() -> Array<Element>.Iterator { table.keys.makeIterator() }

  /// Inserts an element. Returns false if it was already present.
  @discardableResult
  @inlinable public mutating func insert(_ element: Element) -> Bool {
    let hash = element._rawHashValue(seed: 0)
    guard table.slot(element, hash) == nil else { return false }
    table.enter(element, true, hash)
    return true
  }

  /// Removes an element. Returns false if it was not present.
  @discardableResult
  @inlinable public mutating func remove(_ element: Element) -> Bool {
    table.removeValue(forKey: element) != nil
  }
}
