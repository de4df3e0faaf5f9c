import Hashing
import Simulation
import Tree

/// Encodings and checksums. As in Sprig, a decoder returns its error message as the result.
extension Sprig {
  static let encodings: [Function] = [
    .text("b64enc") { Base64.encoded($0.bytes) },
    .text("b64dec") { text in
      do throws(Base64.DecodingError) {
        return (try Base64.decoding(text)).text
      } catch {
        return error.description
      }
    },
    .text("b32enc") { text in
      let digits: [UInt8] = regrouped(text.bytes, from: 8, to: 5, pads: true)
      let padding = String(repeating: "=", count: (8 - digits.count % 8) % 8)
      return String(decoding: digits.map { base32[Int($0)] }, as: UTF8.self) + padding
    },
    .text("b32dec", base32Decoded),
    .text("sha1sum") { hex(SHA1.bytes(of: $0.bytes)) },
    .text("sha256sum") { hex(SHA256.bytes(of: $0.bytes)) },
    .text("adler32sum") { text in
      var low: Int = 1
      var high: Int = 0
      for byte in text.bytes {
        low = (low + Int(byte)) % 65521
        high = (high + low) % 65521
      }
      return String(high << 16 | low)
    },
  ]

  private static let base32: [UInt8] = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".utf8)

  static func hex(_ bytes: [UInt8]) -> String {
    bytes.map { hexadecimal(UInt64($0), digits: 2) }.joined()
  }

  private static func base32Decoded(_ text: String) -> String {
    let bytes: [UInt8] = text.utf8.filter { $0 != 10 && $0 != 13 }
    let digits: [UInt8] = bytes.prefix { base32.contains($0) }.map {
      UInt8(base32.firstIndex(of: $0) ?? 0)
    }
    let message: String = "illegal base32 data at input byte "
    if digits.count == bytes.count, bytes.count % 8 != 0 {
      return message + String(bytes.count / 8 * 8)
    }
    guard bytes.count % 8 == 0, [0, 2, 4, 5, 7].contains(digits.count % 8),
      bytes.count - digits.count < 8, bytes[digits.count...].allSatisfy({ $0 == UInt8(ascii: "=") })
    else { return message + String(digits.count) }
    return regrouped(digits, from: 5, to: 8, pads: false).text
  }

  /// Reads groups of `source` bits as groups of `target` bits.
  private static func regrouped(
    _ groups: [UInt8], from source: Int, to target: Int, pads: Bool
  ) -> [UInt8] {
    var result: [UInt8] = []
    var buffer: Int = 0
    var bits: Int = 0
    for group in groups {
      buffer = buffer << source | Int(group)
      bits += source
      while bits >= target {
        bits -= target
        result.append(UInt8(truncatingIfNeeded: buffer >> bits))
        buffer &= (1 << bits) - 1
      }
    }
    if pads, bits > 0 { result.append(UInt8(truncatingIfNeeded: buffer << (target - bits))) }
    return result
  }
}
