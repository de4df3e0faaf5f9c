/// An IPv4 address in host order (RFC 791).
public struct IPv4Address: Hashable, Comparable, Sendable {
  public let bits: UInt32

  @inlinable public init(_ bits: UInt32) { self.bits = bits }
  @inlinable public init(_ a: UInt8, _ b: UInt8, _ c: UInt8, _ d: UInt8) {
    bits = UInt32(a) << 24 | UInt32(b) << 16 | UInt32(c) << 8 | UInt32(d)
  }

  public static let any = IPv4Address(0)
  public static let loopback = IPv4Address(127, 0, 0, 1)
  public static let broadcast = IPv4Address(0xFFFF_FFFF)

  @inlinable public var isMulticast: Bool { bits >> 28 == 14 }
  @inlinable public var isLoopback: Bool { bits >> 24 == 127 }

  @inlinable public static func < (left: IPv4Address, right: IPv4Address) -> Bool {
    left.bits < right.bits
  }

  /// Real parsers disagree about leading zeros and missing octets.
  public enum Syntax: Sendable {
    /// Four decimal octets without leading zeros: inet_pton(3) and Go's `net.ParseIP`.
    case strict
    /// Four octets that are decimal even with leading zeros: nginx, OpenSSL and Kubernetes'
    /// `ParseIPSloppy`.
    case lenient
    /// inet_aton(3), without hexadecimal: a leading zero means octal, and the last number fills the
    /// remaining octets, as in `127.1`.
    case inetAton
  }

  public init?(parsing text: some StringProtocol, as syntax: Syntax = .lenient) {
    // An array keeps the loop below from running as unspecialized generic code.
    let bytes = [UInt8](String(text).utf8)
    let groups = bytes.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
    guard groups.count == 4 || syntax == .inetAton && groups.count < 4 else { return nil }
    var bits: UInt64 = 0
    for (index, group) in groups.enumerated() {
      let hasLeadingZero: Bool = group.first == 48 && group.count > 1
      if group.isEmpty || hasLeadingZero && syntax == .strict { return nil }
      let radix: UInt8 = hasLeadingZero && syntax == .inetAton ? 8 : 10
      let width: Int = index == groups.count - 1 ? 32 - 8 * index : 8
      var number: UInt64 = 0
      for digit in group {
        guard digit &- 48 < radix else { return nil }
        number = number * UInt64(radix) + UInt64(digit - 48)
        guard number >> width == 0 else { return nil }
      }
      bits = bits << width | number
    }
    self.init(UInt32(bits))
  }

  /// In network order.
  public var octets: [UInt8] { [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: bits >> $0) } }
}

extension IPv4Address: CustomStringConvertible {
  /// Writes the digits directly. This runs for every pod, and interpolation would create six
  /// strings.
  public var description: String {
    String(unsafeUninitializedCapacity: 15) { bytes in
      var length = 0
      func write(_ byte: UInt8) {
        bytes[length] = byte
        length += 1
      }
      for part in 0..<4 {
        if part > 0 { write(UInt8(ascii: ".")) }
        let number = UInt8(truncatingIfNeeded: bits >> UInt32(24 - 8 * part))
        if number >= 100 { write(UInt8(ascii: "0") + number / 100) }
        if number >= 10 { write(UInt8(ascii: "0") + number / 10 % 10) }
        write(UInt8(ascii: "0") + number % 10)
      }
      return length
    }
  }
}
