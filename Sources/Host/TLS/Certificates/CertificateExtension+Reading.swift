/// OpenSSL's error message for an invalid extension definition.
package struct ExtensionProblem: Error, Hashable, Sendable {
  package let text: String
}

// Parses extensions from OpenSSL configuration files and `-addext` (x509v3_config(5)).
extension CertificateExtension {
  /// - Parameter section: looks up a section that a value refers to, as in `@alt_names`.
  package init(
    _ name: String, _ value: String, key: PublicKey, issuer: PublicKey,
    section: (String) -> [(key: String, value: String)]
  ) throws(ExtensionProblem) {
    var items = value.split(separator: ",").map { item in
      String(item.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
    }
    let isCritical = items.first == "critical"
    if isCritical { items.removeFirst() }
    switch name {
    case "subjectAltName":
      var names: [AlternativeName] = []
      for item in items {
        // A referenced section has lines such as `DNS.1 = shop.example`.
        let lines =
          item.hasPrefix("@")
          ? section(String(item.dropFirst())).map { "\($0.key.prefix { $0 != "." }):\($0.value)" }
          : [item]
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
      let isAuthority = items.contains { $0.uppercased() == "CA:TRUE" }
      self = .constraints(isAuthority: isAuthority, isCritical: isCritical)
    case "keyUsage":
      if let unknown = items.first(where: { !Self.usages.contains($0) }) {
        throw ExtensionProblem(
          text:
            "1100006F:X509 V3 routines:v2i_ASN1_BIT_STRING:unknown bit string argument:\(unknown)")
      }
      self = .keyUsage(items, isCritical: isCritical)
    case "extendedKeyUsage":
      if let unknown = items.first(where: { item in !Self.purposes.contains { $0.0 == item } }) {
        throw ExtensionProblem(
          text:
            "1100006E:X509 V3 routines:v2i_EXTENDED_KEY_USAGE:invalid object identifier:\(unknown)"
        )
      }
      self = .extendedKeyUsage(items, isCritical: isCritical)
    case "subjectKeyIdentifier": self = .subjectKey(key)
    case "authorityKeyIdentifier": self = .authorityKey(issuer)
    default:
      throw ExtensionProblem(
        text: "11000082:X509 V3 routines:do_ext_nconf:unknown extension name")
    }
  }

  /// Parses several extension definitions, and skips the invalid ones.
  package static func all(
    _ lines: [(name: String, value: String)], key: PublicKey, issuer: PublicKey
  ) -> [CertificateExtension] {
    lines.compactMap { name, value in
      try? CertificateExtension(name, value, key: key, issuer: issuer, section: { _ in [] })
    }
  }

  /// The extensions of a self-signed CA certificate.
  package static func authority(_ key: PublicKey) -> [CertificateExtension] {
    [.subjectKey(key), .authorityKey(key), .constraints(isAuthority: true, isCritical: true)]
  }

  /// The subject and authority key identifiers, unless the other extensions include them.
  package static func keys(
    _ key: PublicKey, issuer: PublicKey, besides others: [CertificateExtension]
  ) -> [CertificateExtension] {
    [.subjectKey(key), .authorityKey(issuer)].filter { candidate in
      !others.contains { $0.identifier == candidate.identifier }
    }
  }
}
