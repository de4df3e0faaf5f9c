import Tree

/// jq's string formats, such as `@csv` and `@base64`.
enum JQFormat {
  static func text(_ value: Datum, _ name: String) throws(JQFailure) -> String {
    switch name {
    case "text": return value.text
    case "json": return value.json()
    case "csv", "tsv":
      guard case .array(let items) = value else {
        throw .message(
          "\(value.kind) (\(value.brief)) cannot be \(name)-formatted, only an array can be")
      }
      let cells = try items.map { item throws(JQFailure) in try cell(item, name) }
      return cells.joined(separator: name == "csv" ? "," : "\t")
    case "base64": return Base64.encoded(value.text.bytes)
    case "base64d":
      guard let bytes = Base64.decoded(value.text.paddedForBase64) else {
        throw .message("\(value.kind) (\(value.brief)) is not valid base64 data")
      }
      return bytes.text
    case "sh":
      let items: [Datum] = if case .array(let items) = value { items } else { [value] }
      return items.map { item in
        guard case .string(let text) = item else { return item.json() }
        return "'" + text.replacing("'", with: "'\\''") + "'"
      }
      .joined(separator: " ")
    case "uri":
      return value.text.utf8.map { byte in
        let isPlain =
          (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
          || "-_.~".utf8.contains(byte)
        if isPlain { return String(UnicodeScalar(byte)) }
        let digits = String(byte, radix: 16, uppercase: true)
        return "%" + (digits.count < 2 ? "0" : "") + digits
      }
      .joined()
    default: throw .syntax("\(name) is not a valid format")
    }
  }

  private static func cell(_ value: Datum, _ name: String) throws(JQFailure) -> String {
    switch value {
    case .null: return ""
    case .bool, .number: return value.json()
    case .string(let text):
      if name == "csv" { return "\"" + text.replacing("\"", with: "\"\"") + "\"" }
      return text.replacing("\\", with: "\\\\").replacing("\t", with: "\\t")
        .replacing("\n", with: "\\n").replacing("\r", with: "\\r")
    case .array, .object:
      throw .message("\(value.kind) (\(value.brief)) is not valid in a \(name) row")
    }
  }
}
