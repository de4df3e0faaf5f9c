/// A fast string hash that processes eight bytes at a time, for large tables in which the standard
/// hash would cost more than the lookup.
///
/// It is the same in every process. It is not collision-resistant, because no adversary benefits
/// from collisions here.
public struct TextHash: Hashable, Sendable {
  @usableFromInline var state: UInt64 = 0xCBF2_9CE4_8422_2325

  @inlinable public init() {}

  @inlinable public mutating func mix(_ word: UInt64) {
    state = (state ^ word) &* 0x9E37_79B9_7F4A_7C15
    state ^= state >> 32
  }

  @inlinable public mutating func mix(_ text: String) { text.forEachWord { mix($0) } }

  @inlinable public var value: Int {
    let mixed = (state ^ (state >> 29)) &* 0xBF58_476D_1CE4_E5B9
    return Int(truncatingIfNeeded: mixed ^ (mixed >> 32))
  }
}

/// A string key that hashes with `TextHash`.
public struct TextKey: Hashable, Sendable, ExpressibleByStringLiteral {
  public let text: String

  @inlinable public init(_ text: String) { self.text = text }
  @inlinable public init(stringLiteral text: String) { self.text = text }

  @inlinable public func _rawHashValue(seed: Int) -> Int {
    var hash = TextHash()
    hash.mix(text)
    return hash.value ^ seed
  }
}

extension String {
  /// Stricter than `==`, which accepts any encoding of the same characters.
  public func hasSameBytes(as other: String) -> Bool { utf8.elementsEqual(other.utf8) }

  /// Calls `take` with the UTF-8 bytes as 64-bit words, and finally with the byte count. The last
  /// word may overlap the previous one. Different strings produce different sequences.
  @inlinable public func forEachWord(_ take: (UInt64) -> Void) {
    func emitWords(_ bytes: UnsafeBufferPointer<UInt8>) {
      let raw = UnsafeRawBufferPointer(bytes)
      let count = raw.count
      if count >= 8 {
        var offset = 0
        while offset + 8 <= count {
          take(raw.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
          offset += 8
        }
        if offset < count { take(raw.loadUnaligned(fromByteOffset: count - 8, as: UInt64.self)) }
      } else if count >= 4 {
        let head = raw.loadUnaligned(fromByteOffset: 0, as: UInt32.self)
        let tail = raw.loadUnaligned(fromByteOffset: count - 4, as: UInt32.self)
        take(UInt64(head) | UInt64(tail) << 32)
      } else if count > 0 {
        take(UInt64(raw[0]) | UInt64(raw[count / 2]) << 8 | UInt64(raw[count - 1]) << 16)
      }
      take(UInt64(truncatingIfNeeded: count))
    }
    let isDone: Void? = utf8.withContiguousStorageIfAvailable(emitWords)
    if isDone == nil {
      var copy = self
      copy.withUTF8(emitWords)
    }
  }
}
