/// An ASN.1 value in DER encoding (X.690): a tag, a length and the content.
package struct DERValue: Hashable, Sendable {
  package let tag: UInt8
  package let content: ArraySlice<UInt8>
  /// The complete encoding, including the tag and length.
  package let bytes: ArraySlice<UInt8>

  /// Parses the value at the start of `input`.
  package init?(_ input: ArraySlice<UInt8>) {
    guard input.count >= 2, let tag = input.first, tag & 0x1F != 0x1F else { return nil }
    var offset = input.startIndex + 2
    var length = Int(input[input.startIndex + 1])
    if length >= 0x80 {
      let digits = length - 0x80
      guard (1...4).contains(digits), digits <= input.endIndex - offset else { return nil }
      length = input[offset..<offset + digits].reduce(0) { $0 << 8 | Int($1) }
      offset += digits
    }
    guard length <= input.endIndex - offset else { return nil }
    self.tag = tag
    content = input[offset..<offset + length]
    bytes = input[input.startIndex..<offset + length]
  }

  package init?(_ input: [UInt8]) { self.init(input[...]) }

  /// Parses consecutive values. Returns nil if any of them is malformed.
  static func parseAll(_ input: ArraySlice<UInt8>) -> [DERValue]? {
    var values: [DERValue] = []
    var rest: ArraySlice<UInt8> = input
    while !rest.isEmpty {
      guard let value = DERValue(rest) else { return nil }
      values.append(value)
      rest = rest[value.bytes.endIndex...]
    }
    return values
  }

  /// The values in a sequence, a set or a tagged value.
  var parts: [DERValue] { Self.parseAll(content) ?? [] }

  /// The bytes of a nonnegative integer, without leading zeros.
  var magnitude: [UInt8] { Array(content.drop { $0 == 0 }) }

  /// The content of a bit string without the count of unused bits.
  var bits: ArraySlice<UInt8> { content.dropFirst() }

  var text: String { String(decoding: content, as: UTF8.self) }

  /// An object identifier in its dotted form.
  var identifier: String {
    var numbers: [UInt64] = []
    var current: UInt64 = 0
    for byte in content {
      current = current << 7 | UInt64(byte & 0x7F)
      if byte & 0x80 == 0 {
        numbers.append(current)
        current = 0
      }
    }
    guard let first = numbers.first else { return "" }
    let head = min(2, first / 40)
    return ([head, first - head * 40] + numbers.dropFirst()).map(String.init)
      .joined(separator: ".")
  }
}

/// Encodes ASN.1 values in DER. The constants are tags.
enum DER {
  static let sequence: UInt8 = 0x30
  static let set: UInt8 = 0x31
  static let integer: UInt8 = 0x02
  static let bitString: UInt8 = 0x03
  static let octets: UInt8 = 0x04
  static let identifier: UInt8 = 0x06

  static func value(_ tag: UInt8, _ content: [UInt8]) -> [UInt8] {
    var digits: [UInt8] = []
    var rest = content.count
    while rest > 0 {
      digits.insert(UInt8(truncatingIfNeeded: rest), at: 0)
      rest >>= 8
    }
    if content.count < 0x80 { return [tag, UInt8(content.count)] + content }
    return [tag, 0x80 | UInt8(digits.count)] + digits + content
  }

  static func sequence(_ parts: [UInt8]...) -> [UInt8] {
    value(sequence, parts.flatMap { $0 })
  }

  /// Encodes a nonnegative integer from its big-endian bytes.
  static func integer(_ magnitude: [UInt8]) -> [UInt8] {
    let bytes = Array(magnitude.drop { $0 == 0 })
    guard let first = bytes.first else { return [integer, 1, 0] }
    return value(integer, (first >= 0x80 ? [0] : []) + bytes)
  }

  static func integer(_ number: Int) -> [UInt8] {
    integer((0..<8).map { UInt8(truncatingIfNeeded: number >> (56 - 8 * $0)) })
  }

  static func bits(_ bytes: [UInt8]) -> [UInt8] { value(bitString, [0] + bytes) }

  static func identifier(_ dotted: String) -> [UInt8] {
    let numbers = dotted.split(separator: ".").compactMap { UInt64($0) }
    guard numbers.count >= 2 else { return value(identifier, []) }
    var bytes: [UInt8] = []
    for number in [numbers[0] * 40 + numbers[1]] + numbers[2...] {
      var digits = [UInt8(number & 0x7F)]
      var rest = number >> 7
      while rest > 0 {
        digits.insert(UInt8(rest & 0x7F) | 0x80, at: 0)
        rest >>= 7
      }
      bytes += digits
    }
    return value(identifier, bytes)
  }
}
