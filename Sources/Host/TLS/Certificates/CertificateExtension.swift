import Tree

import struct Wire.IPv4Address

/// An X.509 v3 extension: an OID and a DER-encoded value (RFC 5280, section 4.2).
package struct CertificateExtension: Hashable, Sendable {
  package let identifier: String
  let isCritical: Bool
  let value: [UInt8]

  static let subjectKey = "2.5.29.14"
  static let keyUsage = "2.5.29.15"
  package static let alternativeName = "2.5.29.17"
  static let constraints = "2.5.29.19"
  static let authorityKey = "2.5.29.35"
  static let extendedKeyUsage = "2.5.29.37"

  init(_ identifier: String, isCritical: Bool = false, _ value: [UInt8]) {
    self.identifier = identifier
    self.isCritical = isCritical
    self.value = value
  }

  init?(_ item: DERValue) {
    let parts = item.parts
    guard parts.count >= 2, let last = parts.last else { return nil }
    identifier = parts[0].identifier
    isCritical = parts.count == 3 && parts[1].content.first == 0xFF
    value = Array(last.content)
  }

  var encoded: [UInt8] {
    DER.sequence(
      DER.identifier(identifier), isCritical ? [1, 1, 0xFF] : [], DER.value(DER.octets, value))
  }

  // MARK: Kinds

  static func subjectKey(_ key: PublicKey) -> CertificateExtension {
    CertificateExtension(subjectKey, DER.value(DER.octets, key.identifier))
  }

  static func authorityKey(_ key: PublicKey) -> CertificateExtension {
    CertificateExtension(authorityKey, DER.sequence(DER.value(0x80, key.identifier)))
  }

  static func constraints(isAuthority: Bool, isCritical: Bool) -> CertificateExtension {
    CertificateExtension(
      constraints, isCritical: isCritical, DER.sequence(isAuthority ? [1, 1, 0xFF] : []))
  }

  /// The key usage names, in bit order.
  static let usages = [
    "digitalSignature", "nonRepudiation", "keyEncipherment", "dataEncipherment", "keyAgreement",
    "keyCertSign", "cRLSign", "encipherOnly",
  ]

  static func keyUsage(_ names: [String], isCritical: Bool) -> CertificateExtension {
    let byte = names.compactMap { usages.firstIndex(of: $0) }
      .reduce(UInt8(0)) { $0 | 0x80 >> UInt8($1) }
    let unused = UInt8(min(7, byte.trailingZeroBitCount))
    return CertificateExtension(
      keyUsage, isCritical: isCritical, DER.value(DER.bitString, [unused, byte]))
  }

  /// Each extended key usage's OpenSSL name, OID and description.
  static let purposes = [
    ("serverAuth", "1.3.6.1.5.5.7.3.1", "TLS Web Server Authentication"),
    ("clientAuth", "1.3.6.1.5.5.7.3.2", "TLS Web Client Authentication"),
    ("codeSigning", "1.3.6.1.5.5.7.3.3", "Code Signing"),
    ("emailProtection", "1.3.6.1.5.5.7.3.4", "E-mail Protection"),
  ]

  static func extendedKeyUsage(_ names: [String], isCritical: Bool = false) -> CertificateExtension
  {
    let known = names.compactMap { name in purposes.first { $0.0 == name }?.1 }
    return CertificateExtension(
      extendedKeyUsage, isCritical: isCritical,
      DER.value(DER.sequence, known.flatMap(DER.identifier)))
  }

  static func alternativeNames(
    _ names: [AlternativeName], isCritical: Bool = false
  ) -> CertificateExtension {
    CertificateExtension(
      alternativeName, isCritical: isCritical, DER.value(DER.sequence, names.flatMap(\.encoded)))
  }
}

/// A subject alternative name (SAN).
package enum AlternativeName: Hashable, Sendable {
  case dns(String)
  case address([UInt8])
  case email(String)
  case uri(String)
  case other(UInt8)

  init(_ value: DERValue) {
    switch value.tag {
    case 0x81: self = .email(value.text)
    case 0x82: self = .dns(value.text)
    case 0x86: self = .uri(value.text)
    case 0x87: self = .address(Array(value.content))
    default: self = .other(value.tag)
    }
  }

  /// Parses OpenSSL's syntax, such as `DNS:shop.example` or `IP:10.0.0.1`.
  package init?(_ text: String) {
    guard let colon = text.firstIndex(of: ":") else { return nil }
    let value = String(text[text.index(after: colon)...])
    if value.isEmpty { return nil }
    switch text[..<colon] {
    case "DNS": self = .dns(value)
    case "email": self = .email(value)
    case "URI": self = .uri(value)
    case "IP":
      guard let address = IPv4Address(parsing: value) else { return nil }
      self = .address(address.octets)
    default: return nil
    }
  }

  var encoded: [UInt8] {
    switch self {
    case .dns(let text): DER.value(0x82, Array(text.utf8))
    case .address(let bytes): DER.value(0x87, bytes)
    case .email(let text): DER.value(0x81, Array(text.utf8))
    case .uri(let text): DER.value(0x86, Array(text.utf8))
    case .other(let tag): DER.value(tag, [])
    }
  }

  /// As openssl prints it.
  package var text: String {
    switch self {
    case .dns(let text): "DNS:\(text)"
    case .address(let bytes): "IP Address:" + bytes.map { "\($0)" }.joined(separator: ".")
    case .email(let text): "email:\(text)"
    case .uri(let text): "URI:\(text)"
    case .other: "othername:<unsupported>"
    }
  }
}
