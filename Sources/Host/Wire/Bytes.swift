/// A parse error in a packet or message.
public struct Malformed: Error, Hashable, Sendable {
  public let reason: String
  public init(_ reason: String) { self.reason = reason }
}

/// Big-endian reads and writes. The caller must check the bounds.
extension [UInt8] {
  @inlinable public func number16(at offset: Int) -> UInt16 {
    UInt16(self[offset]) << 8 | UInt16(self[offset + 1])
  }
  @inlinable public func number32(at offset: Int) -> UInt32 {
    UInt32(number16(at: offset)) << 16 | UInt32(number16(at: offset + 2))
  }
  @inlinable public func address(at offset: Int) -> IPv4Address {
    IPv4Address(number32(at: offset))
  }
  @inlinable public func mac(at offset: Int) -> MACAddress {
    MACAddress(UInt64(number16(at: offset)) << 32 | UInt64(number32(at: offset + 2)))
  }
  @inlinable public mutating func set16(_ number: UInt16, at offset: Int) {
    self[offset] = UInt8(truncatingIfNeeded: number >> 8)
    self[offset + 1] = UInt8(truncatingIfNeeded: number)
  }
  @inlinable public mutating func set32(_ number: UInt32, at offset: Int) {
    set16(UInt16(truncatingIfNeeded: number >> 16), at: offset)
    set16(UInt16(truncatingIfNeeded: number), at: offset + 2)
  }
  @inlinable public mutating func set(_ mac: MACAddress, at offset: Int) {
    set16(UInt16(truncatingIfNeeded: mac.bits >> 32), at: offset)
    set32(UInt32(truncatingIfNeeded: mac.bits), at: offset + 2)
  }
  @inlinable public mutating func append16(_ number: UInt16) {
    append(UInt8(truncatingIfNeeded: number >> 8))
    append(UInt8(truncatingIfNeeded: number))
  }
  @inlinable public mutating func append32(_ number: UInt32) {
    append16(UInt16(truncatingIfNeeded: number >> 16))
    append16(UInt16(truncatingIfNeeded: number))
  }
  @inlinable public mutating func append(_ mac: MACAddress) {
    append16(UInt16(truncatingIfNeeded: mac.bits >> 32))
    append32(UInt32(truncatingIfNeeded: mac.bits))
  }
}
