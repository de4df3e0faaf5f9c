import Cluster
import TLS

/// A configuration of openssl: sections of lines `key = value`.
struct OpenSSLSettings {
  private var sections: [(name: String, lines: [(key: String, value: String)])] = [("", [])]

  init(_ text: String) {
    for line in text.split(whereSeparator: \.isNewline) {
      let line = String(line.prefix { $0 != "#" }).withoutBlanks
      if line.hasPrefix("["), line.hasSuffix("]") {
        sections.append((String(line.dropFirst().dropLast()).withoutBlanks, []))
      } else if let sign = line.firstIndex(of: "=") {
        let pair = (
          String(line[..<sign]).withoutBlanks,
          String(line[line.index(after: sign)...]).withoutBlanks
        )
        sections[sections.count - 1].lines.append(pair)
      }
    }
  }

  /// The lines of a section; those before the first one have no name.
  subscript(name: String) -> [(key: String, value: String)] {
    sections.filter { $0.name == name }.flatMap(\.lines)
  }

  /// The extensions that a section describes.
  func extensions(
    _ section: String, key: PublicKey, issuer: PublicKey, _ verb: String
  ) throws(Halt) -> [CertificateExtension] {
    var extensions: [CertificateExtension] = []
    for (name, value) in self[section] where name != "extensions" {
      do throws(ExtensionProblem) {
        extensions.append(
          try CertificateExtension(
            name, value, key: key, issuer: issuer, section: { self[$0] }))
      } catch {
        let isAdded = verb.hasSuffix("-addext")
        throw .exit(
          1,
          (isAdded
            ? "Error checking extensions defined using -addext"
            : "Error checking extension section \(section.isEmpty ? "default" : section)")
            + "\nerror:\(error.text)\nerror:11000080:X509 V3 routines:X509V3_EXT_nconf_int:error in extension:section=\(section.isEmpty ? "default" : section), name=\(name), value=\(value)"
        )
      }
    }
    return extensions
  }
}
