import struct Wire.IPv4Address

/// IPv4 addresses as text and as numbers.
public enum IPv4Text {
  public static func number(_ text: String) -> UInt32? {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 4 else { return nil }
    var number: UInt32 = 0
    for part in parts {
      guard let byte = UInt8(part), String(byte) == part else { return nil }
      number = number << 8 | UInt32(byte)
    }
    return number
  }

  public static func text(_ number: UInt32) -> String {
    IPv4Address(number).description
  }
}
