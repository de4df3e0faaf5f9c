/// An append-friendly array in pages: copies share pages, and a write after a copy copies one page.
///
/// The first write to a copied `Array` copies all of it, which takes milliseconds at 150,000
/// elements. This type copies one page of 128 elements, its *sheaf* (a group of 128 pages), and the
/// list of sheaves. It is public so that the optimizer can specialize it in other modules.
public struct PagedArray<Element: Sendable>: Sendable {
  @usableFromInline typealias Page = ContiguousArray<Element>
  @usableFromInline typealias Sheaf = ContiguousArray<Page>
  @inlinable static var pageSize: Int { 128 }
  /// The full pages before the tail.
  @usableFromInline var sheaves: ContiguousArray<Sheaf> = []
  /// The last page. It is stored separately because most arrays have only one page, and every
  /// append goes there.
  @usableFromInline var tail: Page = []
  @usableFromInline var tailStart = 0

  @inlinable public init() {}

  /// Fills whole pages at once, which is much faster than appending each element.
  @inlinable public init(repeating element: Element, count: Int) {
    let page = Page(repeating: element, count: Swift.min(count, Self.pageSize))
    while count - tailStart > Self.pageSize { appendFullPage(page) }
    tail = page
    tail.removeLast(tailStart + page.count - count)
  }

  @inlinable public var count: Int { tailStart &+ tail.count }
  @inlinable public var isEmpty: Bool { count == 0 }
  @inlinable public var indices: Range<Int> { 0..<count }
  @inlinable public var last: Element? { isEmpty ? nil : self[count - 1] }

  @inlinable public subscript(index: Int) -> Element {
    // Read in place with a single `yield`. Otherwise the optimizer copies the element, which
    // retains everything in it.
    _read {
      let page = index < tailStart ? sheaves[index >> 14][(index >> 7) & 127] : tail
      precondition(index < count)
      yield page[index & 127]
    }
    set {
      if index < tailStart {
        sheaves[index >> 14][(index >> 7) & 127][index & 127] = newValue
      } else {
        tail[index &- tailStart] = newValue
      }
    }
    _modify {
      if index < tailStart {
        yield &sheaves[index >> 14][(index >> 7) & 127][index & 127]
      } else {
        yield &tail[index &- tailStart]
      }
    }
  }

  @inlinable public mutating func append(_ element: consuming Element) {
    if tail.count == Self.pageSize {
      appendFullPage(tail)
      tail = []
      tail.reserveCapacity(Self.pageSize)
    }
    tail.append(consume element)
  }

  @inlinable @inline(never) mutating func appendFullPage(_ page: Page) {
    if tailStart & 0x3FFF == 0 { sheaves.append([]) }
    sheaves[tailStart >> 14].append(page)
    tailStart += Self.pageSize
  }

  @inlinable public mutating func removeLast() {
    if tail.isEmpty {
      tailStart -= Self.pageSize
      tail = sheaves[tailStart >> 14].removeLast()
      if tailStart & 0x3FFF == 0 { sheaves.removeLast() }
    }
    tail.removeLast()
  }
}

extension PagedArray: RandomAccessCollection {
  @inlinable public var startIndex: Int { 0 }
  @inlinable public var endIndex: Int { count }
}
