/// Why a line describes no extension, in OpenSSL's words.
package struct ExtensionProblem: Error, Hashable, Sendable {
  package let text: String
}

// Extensions as configurations and `-addext` describe them (x509v3_config(5)).
extension CertificateExtension {
  /// - Parameter section: the lines of another section, for values that name one (`@alt_names`).
  package init(
    _ name: String, _ value: String, key: PublicKey, issuer: PublicKey,
    section: (String) -> [(key: String, value: String)]
  ) throws(ExtensionProblem) {
    var words = value.split(separator: ",").map { word in
      String(word.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
    }
    let isCritical = words.first == "critical"
    if isCritical { words.removeFirst() }
    switch name {
    case "subjectAltName":
      var names: [AlternativeName] = []
      for word in words {
        // `DNS.1 = shop.example` in a section of its own.
        let lines =
          word.hasPrefix("@")
          ? section(String(word.dropFirst())).map { "\($0.key.prefix { $0 != "." }):\($0.value)" }
          : [word]
        for line in lines {
          guard let name = AlternativeName(line) else {
            throw ExtensionProblem(
              text: "1100007C:X509 V3 routines:v2i_GENERAL_NAME_ex:missing value")
          }
          names.append(name)
        }
      }
      self = .alternativeNames(names, isCritical: isCritical)
    case "basicConstraints":
      let isAuthority = words.contains { $0.uppercased() == "CA:TRUE" }
      self = .constraints(isAuthority: isAuthority, isCritical: isCritical)
    case "keyUsage":
      if let unknown = words.first(where: { !Self.usages.contains($0) }) {
        throw ExtensionProblem(
          text:
            "1100006F:X509 V3 routines:v2i_ASN1_BIT_STRING:unknown bit string argument:\(unknown)")
      }
      self = .keyUsage(words, isCritical: isCritical)
    case "extendedKeyUsage":
      if let unknown = words.first(where: { word in !Self.purposes.contains { $0.0 == word } }) {
        throw ExtensionProblem(
          text:
            "1100006E:X509 V3 routines:v2i_EXTENDED_KEY_USAGE:invalid object identifier:\(unknown)"
        )
      }
      self = .extendedKeyUsage(words, isCritical: isCritical)
    case "subjectKeyIdentifier": self = .subjectKey(key)
    case "authorityKeyIdentifier": self = .authorityKey(issuer)
    default:
      throw ExtensionProblem(
        text: "11000082:X509 V3 routines:do_ext_nconf:unknown extension name")
    }
  }

  /// The extensions that several lines describe; a line that describes none is passed over.
  package static func all(
    _ lines: [(name: String, value: String)], key: PublicKey, issuer: PublicKey
  ) -> [CertificateExtension] {
    lines.compactMap { name, value in
      try? CertificateExtension(name, value, key: key, issuer: issuer, section: { _ in [] })
    }
  }

  /// The extensions of a certificate that signs others.
  package static func authority(_ key: PublicKey) -> [CertificateExtension] {
    [.subjectKey(key), .authorityKey(key), .constraints(isAuthority: true, isCritical: true)]
  }

  /// The subject and authority key identifiers, unless the other extensions include them.
  package static func keys(
    _ key: PublicKey, issuer: PublicKey, besides others: [CertificateExtension]
  ) -> [CertificateExtension] {
    [.subjectKey(key), .authorityKey(issuer)].filter { own in
      !others.contains { $0.identifier == own.identifier }
    }
  }
}
