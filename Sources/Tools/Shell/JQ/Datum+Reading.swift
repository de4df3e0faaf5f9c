import Tree

extension Datum {
  /// Takes one value from JSON that `JSONReader` has accepted. Unlike `Value`, it keeps the order of keys.
  init(validJSON rest: inout ArraySlice<UInt8>) {
    Self.skipSeparators(&rest)
    switch rest.first {
    case UInt8(ascii: "["):
      var items: [Datum] = []
      rest.removeFirst()
      while Self.hasMember(&rest) { items.append(Datum(validJSON: &rest)) }
      self = .array(items)
    case UInt8(ascii: "{"):
      var members = Members()
      rest.removeFirst()
      while Self.hasMember(&rest) {
        let key: String = Datum(validJSON: &rest).text
        members[key] = Datum(validJSON: &rest)
      }
      self = .object(members)
    default:
      var end: Int = rest.startIndex + 1
      if rest.first == UInt8(ascii: "\"") {
        while end < rest.endIndex, rest[end] != UInt8(ascii: "\"") {
          end += rest[end] == UInt8(ascii: "\\") ? 2 : 1
        }
        end += 1
      } else {
        while end < rest.endIndex, !",]}".utf8.contains(rest[end]) { end += 1 }
      }
      var reader = JSONReader(Array(rest.prefix(end - rest.startIndex)))
      rest = rest.dropFirst(end - rest.startIndex)
      self = Datum((try? reader.next()) ?? .null)
    }
  }

  private static func skipSeparators(_ rest: inout ArraySlice<UInt8>) {
    rest = rest.drop { $0 <= 32 || $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: ":") }
  }

  /// False at the closing bracket, which it takes.
  private static func hasMember(_ rest: inout ArraySlice<UInt8>) -> Bool {
    skipSeparators(&rest)
    guard let byte = rest.first, "]}".utf8.contains(byte) else { return !rest.isEmpty }
    rest.removeFirst()
    return false
  }
}
