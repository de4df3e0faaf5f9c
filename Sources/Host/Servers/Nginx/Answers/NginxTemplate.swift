/// A directive's argument, split into literal text and `$variables`.
struct NginxTemplate: Sendable {
  enum Part: Hashable, Sendable {
    case text(String)
    case variable(String)
  }

  private(set) var parts: [Part] = []

  init(_ text: String) {
    guard text.utf8.contains(UInt8(ascii: "$")) else {
      parts = text.isEmpty ? [] : [.text(text)]
      return
    }
    var plain = ""
    var rest = Substring(text).unicodeScalars
    while let scalar = rest.popFirst() {
      guard scalar == "$" else {
        plain.unicodeScalars.append(scalar)
        continue
      }
      let isBraced = rest.first == "{"
      if isBraced { rest.removeFirst() }
      // A reference to a capture group has exactly one digit.
      let isNumber = rest.first.map { ("1"..."9").contains($0) } ?? false
      let name = isNumber ? rest.prefix(1) : rest.prefix { Self.isLetter($0) }
      guard !name.isEmpty else {
        plain += isBraced ? "${" : "$"
        continue
      }
      rest = rest.dropFirst(name.count)
      if isBraced, rest.first == "}" { rest.removeFirst() }
      if !plain.isEmpty { parts.append(.text(plain)) }
      plain = ""
      parts.append(.variable(String(name)))
    }
    if !plain.isEmpty { parts.append(.text(plain)) }
  }

  private static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
    ("a"..."z").contains(scalar) || ("A"..."Z").contains(scalar) || ("0"..."9").contains(scalar)
      || scalar == "_"
  }

  var variables: [String] {
    parts.compactMap { if case .variable(let name) = $0 { name } else { nil } }
  }
}
