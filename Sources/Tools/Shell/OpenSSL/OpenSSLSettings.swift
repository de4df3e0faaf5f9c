import Cluster
import TLS

/// An openssl configuration file: sections of `key = value` lines.
struct OpenSSLSettings {
  private var sections: [(name: String, lines: [(key: String, value: String)])] = [("", [])]

  init(_ text: String) {
    for line in text.split(whereSeparator: \.isNewline) {
      let line = String(line.prefix { $0 != "#" }).withoutBlanks
      if line.hasPrefix("["), line.hasSuffix("]") {
        sections.append((String(line.dropFirst().dropLast()).withoutBlanks, []))
      } else if let equals = line.firstIndex(of: "=") {
        let pair = (
          String(line[..<equals]).withoutBlanks,
          String(line[line.index(after: equals)...]).withoutBlanks
        )
        sections[sections.count - 1].lines.append(pair)
      }
    }
  }

  /// The entries of a section. Entries before the first section header have the empty name.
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
        let sectionName: String = section.isEmpty ? "default" : section
        throw .exit(
          1,
          (isAdded
            ? "Error checking extensions defined using -addext"
            : "Error checking extension section \(sectionName)")
            + "\nerror:\(error.text)\nerror:11000080:X509 V3 routines:X509V3_EXT_nconf_int:error in extension:section=\(sectionName), name=\(name), value=\(value)"
        )
      }
    }
    return extensions
  }
}
