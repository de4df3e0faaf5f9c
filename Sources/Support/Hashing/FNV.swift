/// FNV-1a, a quick hash that is not collision-resistant. `start` continues an earlier hash.
public enum FNV {
  public static let start64: UInt64 = 0xCBF2_9CE4_8422_2325
  public static let start32: UInt32 = 0x811C_9DC5

  @inlinable public static func hash64(_ bytes: some Sequence<UInt8>, start: UInt64 = start64)
    -> UInt64
  {
    bytes.reduce(start) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
  }

  @inlinable public static func hash32(_ bytes: some Sequence<UInt8>, start: UInt32 = start32)
    -> UInt32
  {
    bytes.reduce(start) { ($0 ^ UInt32($1)) &* 0x100_0193 }
  }
}
