/// A hash table whose keys are hashes already. With `Dictionary`, hashing them again would dominate
/// the time to build the index.
struct SearchTable: Sendable {
  private static let empty: (key: UInt64, value: Int) = (0, .min)

  private var slots: [(key: UInt64, value: Int)] = Array(repeating: empty, count: 8_192)
  private var count: Int = 0

  subscript(key: UInt64) -> Int? {
    let value: Int = slots[slotIndex(for: key)].value
    return value == .min ? nil : value
  }

  mutating func set(_ value: Int, for key: UInt64) {
    if self[key] == nil { count += 1 }
    slots[slotIndex(for: key)] = (key, value)
    guard count * 2 > slots.count else { return }
    let old: [(key: UInt64, value: Int)] = slots
    slots = Array(repeating: Self.empty, count: old.count * 2)
    for slot in old where slot.value != .min { slots[slotIndex(for: slot.key)] = slot }
  }

  /// The slot that holds the key, or the empty one where it belongs. Uses linear probing.
  private func slotIndex(for key: UInt64) -> Int {
    var index = Int((key &* 0x9E37_79B9_7F4A_7C15) >> 33) & (slots.count - 1)
    while slots[index].value != .min, slots[index].key != key {
      index = (index + 1) & (slots.count - 1)
    }
    return index
  }
}
