/// A list that stores its first element inline, so the common case of one element allocates
/// nothing.
public struct ShortList<Element: Sendable>: Sendable {
  @usableFromInline var first: Element?
  @usableFromInline var others: [Element] = []

  @inlinable public init() {}

  @inlinable public var indices: Range<Int> { 0..<count }
  @inlinable public var count: Int { first == nil ? 0 : others.count + 1 }

  @inlinable public mutating func append(_ element: consuming Element) {
    if first == nil { first = consume element } else { others.append(consume element) }
  }

  @inlinable public mutating func removeFirst() {
    first = others.isEmpty ? nil : others.removeFirst()
  }

  @inlinable public func firstIndex(where predicate: (Element) -> Bool) -> Int? {
    guard let first else { return nil }
    if predicate(first) { return 0 }
    return others.firstIndex(where: predicate).map { $0 + 1 }
  }

  @inlinable public subscript(index: Int) -> Element {
    // Access in place, because a copy would retain everything in the element.
    _read {
      // swift-format-ignore: NeverForceUnwrap
      if index == 0 { yield first! } else { yield others[index - 1] }
    }
    _modify {
      // swift-format-ignore: NeverForceUnwrap
      if index == 0 { yield &first! } else { yield &others[index - 1] }
    }
  }
}
