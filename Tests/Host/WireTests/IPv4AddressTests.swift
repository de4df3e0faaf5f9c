import Testing
import Wire

@Suite struct IPv4AddressTests {
  /// Each number in each part, as Swift itself would write it, and back.
  @Test(arguments: 0...255) func isWrittenInParts(_ number: UInt32) throws {
    for part in 0..<4 {
      let bits = number << UInt32(8 * part) | 10 << UInt32(8 * ((part + 1) % 4))
      let address = IPv4Address(bits)
      let expected = [24, 16, 8, 0].map { String(bits >> UInt32($0) & 255) }.joined(separator: ".")
      #expect(address.description == expected)
      #expect(IPv4Address(parsing: expected) == address)
    }
  }

  /// The strict and inet_aton columns come from glibc.
  @Test(
    arguments: [
      ("10.0.0.1", ["10.0.0.1", "10.0.0.1", "10.0.0.1"]),
      ("010.0.0.01", [nil, "10.0.0.1", "8.0.0.1"]),
      ("0010.0.0.1", [nil, "10.0.0.1", "8.0.0.1"]),
      ("10.0.0.09", [nil, "10.0.0.9", nil]),
      ("127.1", [nil, nil, "127.0.0.1"]),
      ("10.1.258", [nil, nil, "10.1.1.2"]),
      ("4294967295", [nil, nil, "255.255.255.255"]),
    ] as [(String, [String?])])
  func followsEachSyntax(text: String, expected: [String?]) {
    let syntaxes: [IPv4Address.Syntax] = [.strict, .lenient, .inetAton]
    #expect(syntaxes.map { IPv4Address(parsing: text, as: $0)?.description } == expected)
  }

  @Test(
    arguments: ["", "1.2.3.", "1.2.3.4.5", "1.2.3.256", "256.1", "+1.2.3.4", "4294967296", "a.b"],
    [IPv4Address.Syntax.strict, .lenient, .inetAton])
  func rejectsInvalidText(text: String, syntax: IPv4Address.Syntax) {
    #expect(IPv4Address(parsing: text, as: syntax) == nil)
  }

  @Test func readsRanges() {
    #expect(CIDR(parsing: "010.1.2.3/8")?.network.description == "10.0.0.0/8")
    #expect(CIDR(parsing: "010.1.2.3/8", as: .strict) == nil)
    #expect(CIDR(parsing: "10.1.2.3")?.length == 32)
    #expect(CIDR(parsing: "10.1.2.3/33") == nil)
    #expect(IPv4Address(10, 1, 2, 3).octets == [10, 1, 2, 3])
  }
}
