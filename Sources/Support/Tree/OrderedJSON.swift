/// JSON with its keys in the order of the text, which `Value` does not keep.
public enum OrderedJSON: Sendable {
  case scalar(Value)
  case array([OrderedJSON])
  case object([(key: String, value: OrderedJSON)])

  /// Consumes one value from JSON that `JSONReader` has already validated.
  public init(valid rest: inout ArraySlice<UInt8>) {
    Self.skipSeparators(&rest)
    switch rest.first {
    case UInt8(ascii: "["):
      var items: [OrderedJSON] = []
      rest.removeFirst()
      while Self.hasMember(&rest) { items.append(OrderedJSON(valid: &rest)) }
      self = .array(items)
    case UInt8(ascii: "{"):
      var members: [(key: String, value: OrderedJSON)] = []
      rest.removeFirst()
      while Self.hasMember(&rest) {
        let key: String = OrderedJSON(valid: &rest).key
        members.append((key, OrderedJSON(valid: &rest)))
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
      self = .scalar((try? reader.next()) ?? .null)
    }
  }

  private var key: String { if case .scalar(.string(let text)) = self { text } else { "" } }

  private static func skipSeparators(_ rest: inout ArraySlice<UInt8>) {
    rest = rest.drop { $0 <= 32 || $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: ":") }
  }

  /// Returns false at the closing bracket, and consumes it.
  private static func hasMember(_ rest: inout ArraySlice<UInt8>) -> Bool {
    skipSeparators(&rest)
    guard let byte = rest.first, "]}".utf8.contains(byte) else { return !rest.isEmpty }
    rest.removeFirst()
    return false
  }
}
