import Tree

// The output of `openssl x509 -text` and `openssl req -text`.
extension Certificate {
  package var text: String {
    var text = "Certificate:\n    Data:\n        Version: \(version) (0x\(version - 1))\n"
    text += "        Serial Number:" + CertificateText.serial(serial) + "\n"
    text += "        Signature Algorithm: \(SignatureAlgorithm.name(algorithm))\n"
    text += "        Issuer: \(issuer.text)\n        Validity\n"
    text += "            Not Before: \(CertificateText.date(notBefore))\n"
    text += "            Not After : \(CertificateText.date(notAfter))\n"
    text += "        Subject: \(subject.text)\n"
    text += CertificateText.key(key)
    if !extensions.isEmpty {
      text += "        X509v3 extensions:\n"
      text += extensions.map { $0.text(indent: 12) }.joined()
    }
    return text + CertificateText.signature(signature, algorithm)
  }

  /// The named extensions, such as `subjectAltName`, as `-ext` prints them; nil if there are none.
  package func text(ofExtensions names: [String]) -> String? {
    let found = extensions.filter { names.contains($0.name) }
    return found.isEmpty ? nil : found.map { $0.text(indent: 0) }.joined()
  }
}

extension CertificateRequest {
  package var text: String {
    var text = "Certificate Request:\n    Data:\n        Version: 1 (0x0)\n"
    text += "        Subject: \(subject.text)\n" + CertificateText.key(key)
    text += "        Attributes:\n"
    if extensions.isEmpty {
      text += "            (none)\n            Requested Extensions:\n"
    } else {
      text += "            Requested Extensions:\n"
      text += extensions.map { $0.text(indent: 16) }.joined()
    }
    return text + CertificateText.signature(signature, algorithm)
  }
}

extension CertificateExtension {
  /// Each extension's OID, OpenSSL configuration name and heading.
  private static let titles = [
    (subjectKey, "subjectKeyIdentifier", "X509v3 Subject Key Identifier"),
    (keyUsage, "keyUsage", "X509v3 Key Usage"),
    (alternativeName, "subjectAltName", "X509v3 Subject Alternative Name"),
    (constraints, "basicConstraints", "X509v3 Basic Constraints"),
    (authorityKey, "authorityKeyIdentifier", "X509v3 Authority Key Identifier"),
    (extendedKeyUsage, "extendedKeyUsage", "X509v3 Extended Key Usage"),
  ]

  /// The extension's name in OpenSSL's options and configuration files.
  var name: String { Self.titles.first { $0.0 == identifier }?.1 ?? identifier }

  func text(indent: Int) -> String {
    let margin = String(repeating: " ", count: indent)
    let title = Self.titles.first { $0.0 == identifier }?.2 ?? identifier
    return margin + title + ": " + (isCritical ? "critical" : "") + "\n" + margin + "    "
      + content + "\n"
  }

  private var content: String {
    guard let item = DERValue(value) else { return "" }
    switch identifier {
    case Self.subjectKey: return CertificateText.digits(item.content)
    case Self.authorityKey:
      return item.parts.first { $0.tag == 0x80 }.map { CertificateText.digits($0.content) } ?? ""
    case Self.alternativeName:
      return item.parts.map { AlternativeName($0).text }.joined(separator: ", ")
    case Self.constraints:
      let isAuthority = item.parts.first { $0.tag == 1 }?.content.first == 0xFF
      let length = item.parts.first { $0.tag == DER.integer }?.content.last
      return "CA:\(isAuthority ? "TRUE" : "FALSE")" + (length.map { ", pathlen:\($0)" } ?? "")
    case Self.keyUsage:
      let names = [
        "Digital Signature", "Non Repudiation", "Key Encipherment", "Data Encipherment",
        "Key Agreement", "Certificate Sign", "CRL Sign", "Encipher Only",
      ]
      let byte = item.bits.first ?? 0
      return names.indices.filter { byte & 0x80 >> UInt8($0) != 0 }.map { names[$0] }
        .joined(separator: ", ")
    case Self.extendedKeyUsage:
      return item.parts.map { part in
        Self.purposes.first { $0.1 == part.identifier }?.2 ?? part.identifier
      }.joined(separator: ", ")
    default: return CertificateText.digits(value[...])
    }
  }
}

/// The text parts that certificates and certificate requests share.
package enum CertificateText {
  /// Formats Unix seconds like `Dec 17 12:34:21 2026 GMT`.
  package static func date(_ seconds: Int64) -> String {
    let time = CivilTime(unixSeconds: seconds)
    return "\(time.monthName) \(String(time.day).leftPadded(to: 2)) \(time.clock) \(time.year) GMT"
  }

  /// Formats bytes in hexadecimal, like `5F:42:B6`.
  package static func digits(
    _ bytes: some Collection<UInt8>, separator: String = ":", uppercase: Bool = true
  ) -> String {
    bytes.map { byte in
      (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: uppercase)
    }.joined(separator: separator)
  }

  static func serial(_ bytes: [UInt8]) -> String {
    guard bytes.count > 8 else {
      let number = bytes.reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
      return " \(number) (0x\(String(number, radix: 16)))"
    }
    return "\n            " + digits(bytes, uppercase: false)
  }

  static func key(_ key: PublicKey) -> String {
    var text = "        Subject Public Key Info:\n            Public Key Algorithm: "
    guard let (modulus, exponent) = key.rsaNumbers else {
      text += key.algorithm == PublicKey.elliptic ? "id-ecPublicKey\n" : key.algorithm + "\n"
      text += "                Public-Key: (\(key.length) bit)\n                pub:\n"
      return text + rows(key.bits, 15, indent: 20)
    }
    text += "rsaEncryption\n                Public-Key: (\(key.length) bit)\n"
    text += "                Modulus:\n"
    // OpenSSL prints a leading zero byte if the top bit is set.
    let hasTopBit = modulus.bitCount % 8 == 0
    text += rows((hasTopBit ? [0] : []) + modulus.bytes, 15, indent: 20)
    let number = exponent.words.first ?? 0
    return text + "                Exponent: \(number) (0x\(String(number, radix: 16)))\n"
  }

  static func signature(_ bytes: [UInt8], _ algorithm: String) -> String {
    "    Signature Algorithm: \(SignatureAlgorithm.name(algorithm))\n    Signature Value:\n"
      + rows(bytes, 18, indent: 8)
  }

  private static func rows(_ bytes: [UInt8], _ width: Int, indent: Int) -> String {
    stride(from: 0, to: bytes.count, by: width).map { start in
      let end = min(bytes.count, start + width)
      return String(repeating: " ", count: indent)
        + digits(bytes[start..<end], uppercase: false) + (end < bytes.count ? ":" : "") + "\n"
    }.joined()
  }
}
