/// A dictionary for large state that is copied often.
///
/// A lookup reads one index cell and one row. A write after a copy duplicates one page of each,
/// whereas a `Dictionary` would be copied whole. The iteration order depends only on the sequence
/// of writes, so it is the same in every process.
public struct PagedDictionary<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  @usableFromInline var index = SlotIndex()
  @usableFromInline var rows = PagedArray<Row>()
  /// The head of the free list of rows, or -1. The list is linked through `nextVacant`.
  @usableFromInline var vacant: Int32 = -1

  /// An entry, or a vacant row if `value` is nil.
  @usableFromInline struct Row: Sendable {
    /// Stale in a vacant row, which no index cell refers to.
    @usableFromInline var key: Key
    @usableFromInline var value: Value?
    @usableFromInline var nextVacant: Int32 = -1

    @inlinable init(key: Key, value: consuming Value?) {
      self.key = key
      self.value = consume value
    }
  }

  @inlinable public init() {}

  @inlinable public var count: Int { index.count }
  @inlinable public var isEmpty: Bool { index.count == 0 }

  @inlinable func slot(_ key: Key, _ hash: Int) -> Int? {
    var cursor = index.start(hash)
    while let slot = index.next(hash, &cursor) { if rows[slot].key == key { return slot } }
    return nil
  }

  @inlinable public subscript(key: Key) -> Value? {
    get {
      guard !isEmpty, let slot = slot(key, key._rawHashValue(seed: 0)) else { return nil }
      return rows[slot].value
    }
    set {
      if isEmpty, newValue == nil { return }
      let hash = key._rawHashValue(seed: 0)
      if let slot = slot(key, hash) {
        rows[slot].value = newValue
        if newValue == nil { vacate(slot, hash) }
      } else if newValue != nil {
        enter(key, newValue, hash)
      }
    }
    _modify {
      let hash = key._rawHashValue(seed: 0)
      if let slot = slot(key, hash) {
        yield &rows[slot].value
        if rows[slot].value == nil { vacate(slot, hash) }
      } else {
        var value: Value?
        yield &value
        if value != nil { enter(key, value, hash) }
      }
    }
  }

  @inlinable public func contains(_ key: Key) -> Bool {
    !isEmpty && slot(key, key._rawHashValue(seed: 0)) != nil
  }

  /// The value of a key; a missing key is first inserted with the default.
  @inlinable public subscript(key: Key, default first: @autoclosure () -> Value) -> Value {
    get { self[key] ?? first() }
    _modify {
      let hash = key._rawHashValue(seed: 0)
      if let slot = slot(key, hash) {
        // Mutate in place: a copy would share storage with the table and trigger copy-on-write.
        // swift-format-ignore: NeverForceUnwrap
        yield &rows[slot].value!
      } else {
        var value = first()
        yield &value
        enter(key, value, hash)
      }
    }
  }

  @discardableResult
  @inlinable public mutating func removeValue(forKey key: Key) -> Value? {
    let hash = key._rawHashValue(seed: 0)
    guard let slot = slot(key, hash) else { return nil }
    var value: Value?
    swap(&value, &rows[slot].value)
    vacate(slot, hash)
    return value
  }

  @inlinable mutating func enter(_ key: Key, _ value: consuming Value?, _ hash: Int) {
    let row = Row(key: key, value: consume value)
    if vacant >= 0 {
      let slot = Int(vacant)
      vacant = rows[slot].nextVacant
      rows[slot] = consume row
      index.insert(hash, slot)
    } else {
      index.insert(hash, rows.count)
      rows.append(consume row)
    }
  }

  @inlinable mutating func vacate(_ slot: Int, _ hash: Int) {
    index.remove(hash, slot)
    rows[slot].nextVacant = vacant
    vacant = Int32(slot)
  }
}

extension PagedDictionary: Sequence {
  public struct Iterator: IteratorProtocol {
    @usableFromInline var rows: PagedArray<Row>.Iterator

    @inlinable init(_ rows: PagedArray<Row>) { self.rows = rows.makeIterator() }

    @inlinable public mutating func next() -> (key: Key, value: Value)? {
      while let row = rows.next() { if let value = row.value { return (row.key, value) } }
      return nil
    }
  }

  @inlinable public func makeIterator() -> Iterator { Iterator(rows) }
  @inlinable public var keys: [Key] { map { $0.key } }
  @inlinable public var values: [Value] { map { $0.value } }
}
