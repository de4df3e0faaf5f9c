import Tree

/// A PEM block: Base64 data between labeled BEGIN and END lines (RFC 7468).
package struct PEM: Hashable, Sendable {
  /// The block's type, such as `CERTIFICATE` or `PRIVATE KEY`.
  package let label: String
  package let bytes: [UInt8]

  package init(_ label: String, _ bytes: [UInt8]) {
    self.label = label
    self.bytes = bytes
  }

  /// Parses all blocks, in order, and ignores any text between them.
  package static func blocks(in text: String) -> [PEM] {
    // Scan bytes for speed, because a server parses its certificates repeatedly.
    var blocks: [PEM] = []
    var label: String? = nil
    var body: [UInt8] = []
    for line in text.utf8.split(whereSeparator: { $0 == 10 || $0 == 13 }) {
      let line = line.drop { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
      if let name = Self.name(line, "-----BEGIN ") {
        label = name
        body = []
      } else if let name = Self.name(line, "-----END ") {
        if name == label, let bytes = Base64.decoded(String(decoding: body, as: UTF8.self)) {
          blocks.append(PEM(name, bytes))
        }
        label = nil
      } else if label != nil, !line.contains(UInt8(ascii: ":")) {
        body += line.filter { $0 > UInt8(ascii: " ") }
      }
    }
    return blocks
  }

  private static func name(_ line: Substring.UTF8View, _ start: String) -> String? {
    guard line.starts(with: start.utf8) else { return nil }
    let rest = Substring(line.dropFirst(start.utf8.count))
    return rest.firstRange(of: "-----").map { String(rest[..<$0.lowerBound]) }
  }

  /// The PEM text, ending in a newline.
  package var text: String {
    var rest: Substring = Base64.encoded(bytes)[...]
    var lines: [Substring] = []
    while !rest.isEmpty {
      lines.append(rest.prefix(64))
      rest = rest.dropFirst(64)
    }
    return "-----BEGIN \(label)-----\n" + lines.map { $0 + "\n" }.joined()
      + "-----END \(label)-----\n"
  }
}
