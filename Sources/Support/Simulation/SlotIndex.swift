/// Finds slots by the hashes of their keys: open addressing, with the keys themselves left where they are.
///
/// A cell holds 32 bits of the hash beside the slot, so that hardly a wrong key is ever looked at, and growing asks for
/// none.
public struct SlotIndex: Sendable {
  public init() {}

  @inlinable static var free: UInt64 { 0 }
  /// The tombstone of a removed entry; searches continue past it.
  @inlinable static var left: UInt64 { 1 }
  /// Slots are kept with this added.
  @inlinable static var firstSlot: UInt64 { 2 }

  @usableFromInline var cells = PagedArray<UInt64>()
  /// Cells that are not free.
  @usableFromInline var used = 0
  public private(set) var count = 0

  /// Where a search for a hash begins.
  @inlinable public func start(_ hash: Int) -> Int {
    count == 0 ? 0 : Int(Self.fragment(hash)) & (cells.count - 1)
  }

  /// The next candidate slot for a hash; advances `place` past its cell.
  ///
  /// Without a closure that says whether it is: that would have to hold what it looks at.
  @inlinable public func next(_ hash: Int, _ place: inout Int) -> Int? {
    guard count > 0 else { return nil }
    let fragment = Self.fragment(hash)
    let mask = cells.count - 1
    while true {
      let cell = cells[place]
      if cell == Self.free { return nil }
      place = (place + 1) & mask
      if cell >> 32 == fragment, cell & 0xFFFF_FFFF >= Self.firstSlot { return Self.slot(in: cell) }
    }
  }

  /// Enters a key that is not there.
  public mutating func insert(_ hash: Int, _ slot: Int) {
    if (used + 1) * 2 > cells.count { grow() }
    count += 1
    put(Self.fragment(hash) << 32 | (UInt64(slot) + Self.firstSlot))
  }

  public mutating func remove(_ hash: Int, _ slot: Int) {
    var place = start(hash)
    while let found = next(hash, &place) {
      guard found == slot else { continue }
      // No search has to get past a cell that a free one follows.
      let isLast = cells[place] == Self.free
      cells[(place - 1) & (cells.count - 1)] = isLast ? Self.free : Self.left
      if isLast { used -= 1 }
      count -= 1
      return
    }
  }

  @inlinable static func fragment(_ hash: Int) -> UInt64 { UInt64(bitPattern: Int64(hash)) >> 32 }
  @inlinable static func slot(in cell: UInt64) -> Int { Int(cell & 0xFFFF_FFFF - firstSlot) }

  private mutating func put(_ cell: UInt64) {
    let mask = cells.count - 1
    var place = Int(cell >> 32) & mask
    while cells[place] != Self.free { place = (place + 1) & mask }
    cells[place] = cell
    used += 1
  }

  /// Room for twice as many as there are.
  private mutating func grow() {
    let before = cells
    var size = 8
    while size < (count + 1) * 4 { size *= 2 }
    cells = PagedArray(repeating: Self.free, count: size)
    used = 0
    for cell in before where cell & 0xFFFF_FFFF >= Self.firstSlot { put(cell) }
  }
}
