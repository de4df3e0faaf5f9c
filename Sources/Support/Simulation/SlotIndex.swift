/// An open-addressing hash table from keys' hashes to slot numbers. The caller stores the keys.
///
/// A cell holds 32 bits of the hash in its high half and the slot in its low half. A lookup
/// therefore rarely compares a wrong key, and growing the table needs no keys.
public struct SlotIndex: Sendable {
  public init() {}

  @inlinable static var free: UInt64 { 0 }
  /// The tombstone of a removed entry; searches continue past it.
  @inlinable static var tombstone: UInt64 { 1 }
  /// The offset added to a stored slot, which distinguishes it from a free cell or a tombstone.
  @inlinable static var firstSlot: UInt64 { 2 }

  @usableFromInline var cells = PagedArray<UInt64>()
  /// The number of cells that are not free, including tombstones.
  @usableFromInline var used = 0
  public private(set) var count = 0

  /// The initial cursor for `next`.
  @inlinable public func start(_ hash: Int) -> Int {
    count == 0 ? 0 : Int(Self.fragment(hash)) & (cells.count - 1)
  }

  /// Returns the next candidate slot for a hash, and advances `cursor` past its cell.
  ///
  /// The caller compares the key. A comparison closure would have to capture the caller's storage.
  @inlinable public func next(_ hash: Int, _ cursor: inout Int) -> Int? {
    guard count > 0 else { return nil }
    let fragment = Self.fragment(hash)
    let mask = cells.count - 1
    while true {
      let cell = cells[cursor]
      if cell == Self.free { return nil }
      cursor = (cursor + 1) & mask
      if cell >> 32 == fragment, cell & 0xFFFF_FFFF >= Self.firstSlot { return Self.slot(in: cell) }
    }
  }

  /// Inserts the slot of a key that is not already present.
  public mutating func insert(_ hash: Int, _ slot: Int) {
    if (used + 1) * 2 > cells.count { grow() }
    count += 1
    put(Self.fragment(hash) << 32 | (UInt64(slot) + Self.firstSlot))
  }

  public mutating func remove(_ hash: Int, _ slot: Int) {
    var cursor = start(hash)
    while let found = next(hash, &cursor) {
      guard found == slot else { continue }
      // A tombstone is unnecessary if the next cell is free.
      let isLast = cells[cursor] == Self.free
      cells[(cursor - 1) & (cells.count - 1)] = isLast ? Self.free : Self.tombstone
      if isLast { used -= 1 }
      count -= 1
      return
    }
  }

  @inlinable static func fragment(_ hash: Int) -> UInt64 { UInt64(bitPattern: Int64(hash)) >> 32 }
  @inlinable static func slot(in cell: UInt64) -> Int { Int(cell & 0xFFFF_FFFF - firstSlot) }

  private mutating func put(_ cell: UInt64) {
    let mask = cells.count - 1
    var cursor = Int(cell >> 32) & mask
    while cells[cursor] != Self.free { cursor = (cursor + 1) & mask }
    cells[cursor] = cell
    used += 1
  }

  /// Rehashes into a table that is at most a quarter full, and drops the tombstones.
  private mutating func grow() {
    let before = cells
    var size = 8
    while size < (count + 1) * 4 { size *= 2 }
    cells = PagedArray(repeating: Self.free, count: size)
    used = 0
    for cell in before where cell & 0xFFFF_FFFF >= Self.firstSlot { put(cell) }
  }
}
