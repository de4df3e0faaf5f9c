/// A certificate chain and its private key, loaded from PEM.
package struct KeyPair: Hashable, Sendable {
  /// The chain, starting with the leaf certificate.
  package let certificates: [Certificate]
  package let key: PrivateKey

  /// An error from loading a pair, with the message of Go's `tls.X509KeyPair`.
  package struct Problem: Error, Hashable, Sendable {
    package let text: String

    package static let mismatch = Problem(text: "tls: private key does not match public key")
  }

  package init(certificate: String, key: String) throws(Problem) {
    let blocks = PEM.blocks(in: certificate)
    let certificateBlocks = blocks.filter { $0.label == "CERTIFICATE" }
    if certificateBlocks.isEmpty {
      let skipped = blocks.map(\.label)
      guard let first = skipped.first else {
        throw Problem(text: "tls: failed to find any PEM data in certificate input")
      }
      if skipped.count == 1, first.hasSuffix("PRIVATE KEY") {
        throw Problem(
          text:
            "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched"
        )
      }
      throw Problem(
        text:
          "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM blocks of the following types: [\(skipped.joined(separator: " "))]"
      )
    }
    let keys = PEM.blocks(in: key)
    guard let block = keys.first(where: { $0.label.hasSuffix("PRIVATE KEY") }) else {
      let skipped = keys.map(\.label)
      if skipped.isEmpty { throw Problem(text: "tls: failed to find any PEM data in key input") }
      if skipped == ["CERTIFICATE"] {
        throw Problem(
          text: "tls: found a certificate rather than a key in the PEM for the private key")
      }
      throw Problem(
        text:
          "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after skipping PEM blocks of the following types: [\(skipped.joined(separator: " "))]"
      )
    }
    guard let first = Certificate(certificateBlocks[0].bytes) else {
      throw Problem(text: "x509: malformed certificate")
    }
    guard let privateKey = PrivateKey(block) else {
      throw Problem(text: "tls: failed to parse private key")
    }
    switch privateKey.match(first.key) {
    case .same: break
    case .different: throw .mismatch
    case .differentKind:
      throw Problem(text: "tls: private key type does not match public key type")
    }
    certificates = [first] + certificateBlocks.dropFirst().compactMap { Certificate($0.bytes) }
    self.key = privateKey
  }
}
