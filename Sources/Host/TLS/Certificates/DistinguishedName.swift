/// The subject or issuer of a certificate, such as `C=DE, O=Shop, CN=shop.example`.
package struct DistinguishedName: Hashable, Sendable {
  package struct Part: Hashable, Sendable {
    /// The attribute's short name, such as `CN`, or its dotted OID if it has no short name.
    package let type: String
    package let value: String
  }

  package let parts: [Part]
  /// The DER encoding.
  let encoded: [UInt8]

  private static let types = [
    ("CN", "2.5.4.3"), ("SN", "2.5.4.4"), ("serialNumber", "2.5.4.5"), ("C", "2.5.4.6"),
    ("L", "2.5.4.7"), ("ST", "2.5.4.8"), ("street", "2.5.4.9"), ("O", "2.5.4.10"),
    ("OU", "2.5.4.11"), ("title", "2.5.4.12"), ("GN", "2.5.4.42"),
    ("emailAddress", "1.2.840.113549.1.9.1"), ("UID", "0.9.2342.19200300.100.1.1"),
    ("DC", "0.9.2342.19200300.100.1.25"),
  ]

  private static let longNames = [
    "commonName": "CN", "countryName": "C", "localityName": "L", "stateOrProvinceName": "ST",
    "organizationName": "O", "organizationalUnitName": "OU", "domainComponent": "DC",
  ]

  package init(_ parts: [(type: String, value: String)]) {
    var kept: [Part] = []
    var content: [UInt8] = []
    for (type, value) in parts {
      guard let identifier = Self.types.first(where: { $0.0 == type })?.1 else { continue }
      kept.append(Part(type: type, value: value))
      let tag: UInt8 =
        switch type {
        case "C": 0x13  // PrintableString
        case "emailAddress", "DC": 0x16  // IA5String
        default: 0x0C  // UTF8String
        }
      let pair = DER.sequence(DER.identifier(identifier), DER.value(tag, Array(value.utf8)))
      content += DER.value(DER.set, pair)
    }
    self.parts = kept
    encoded = DER.value(DER.sequence, content)
  }

  init(_ value: DERValue) {
    encoded = Array(value.bytes)
    parts = value.parts.flatMap(\.parts).compactMap { pair in
      let pair = pair.parts
      guard pair.count == 2 else { return nil }
      let identifier = pair[0].identifier
      let type = Self.types.first { $0.1 == identifier }?.0 ?? identifier
      return Part(type: type, value: pair[1].text)
    }
  }

  /// A syntax error in the argument of `-subj`.
  package enum Problem: Error, Hashable, Sendable {
    case notInSlashes
  }

  /// Parses `/C=DE/O=Shop/CN=shop.example`. Unknown attribute types are skipped and returned
  /// separately.
  package static func parse(
    _ text: String
  ) throws(Problem) -> (name: DistinguishedName, unknown: [String]) {
    guard text.hasPrefix("/") else { throw .notInSlashes }
    var pieces: [String] = []
    var current: String = ""
    var isEscaped: Bool = false
    for letter in text.dropFirst() {
      if !isEscaped, letter == "\\" {
        isEscaped = true
      } else if !isEscaped, letter == "/" {
        pieces.append(current)
        current = ""
      } else {
        current.append(letter)
        isEscaped = false
      }
    }
    var parts: [(String, String)] = []
    var unknown: [String] = []
    for piece in pieces + [current] where !piece.isEmpty {
      guard let sign = piece.firstIndex(of: "=") else { throw .notInSlashes }
      let typeName = String(piece[..<sign])
      let type = longNames[typeName] ?? typeName
      if types.contains(where: { $0.0 == type }) {
        parts.append((type, String(piece[piece.index(after: sign)...])))
      } else {
        unknown.append(typeName)
      }
    }
    return (DistinguishedName(parts), unknown)
  }

  package var commonName: String? { parts.last { $0.type == "CN" }?.value }

  /// `C = DE, CN = shop.example`, as openssl prints it.
  package var text: String { parts.map { "\($0.type) = \($0.value)" }.joined(separator: ", ") }
  /// `C=DE; CN=shop.example`, as curl prints it.
  package var shortText: String { parts.map { "\($0.type)=\($0.value)" }.joined(separator: "; ") }
}
