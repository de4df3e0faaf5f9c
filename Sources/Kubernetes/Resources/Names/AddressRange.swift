/// A range of IPv4 addresses in CIDR notation, for validation.
struct AddressRange {
  private let base: UInt32
  private let length: UInt32

  /// Nil for what is no such range.
  init?(_ text: String) {
    let halves = text.split(separator: "/", omittingEmptySubsequences: false)
    guard halves.count == 2, let length = UInt32(halves[1]), length <= 32 else { return nil }
    let parts = halves[0].split(separator: ".", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { UInt8($0) }
    guard parts.count == 4, numbers.count == 4 else { return nil }
    self.length = length
    let mask = length == 0 ? 0 : UInt32.max << (32 - length)
    base = numbers.reduce(0) { $0 << 8 | UInt32($1) } & mask
  }

  /// True when this range lies inside `other` and is smaller.
  func isPart(of other: AddressRange) -> Bool {
    let mask = other.length == 0 ? 0 : UInt32.max << (32 - other.length)
    return length > other.length && base & mask == other.base
  }
}
