import struct Wire.IPv4Address

/// A certificate verification error, with OpenSSL's error code and message.
package struct TrustProblem: Hashable, Sendable {
  package let code: Int
  /// The position in the chain of the certificate that failed. The leaf is 0.
  package let depth: Int
  package let certificate: Certificate

  package var text: String { Self.text(of: code) }

  package static func text(of code: Int) -> String {
    switch code {
    case 2: "unable to get issuer certificate"
    case 7: "certificate signature failure"
    case 9: "certificate is not yet valid"
    case 10: "certificate has expired"
    case 18: "self-signed certificate"
    case 19: "self-signed certificate in certificate chain"
    case 20: "unable to get local issuer certificate"
    case 21: "unable to verify the first certificate"
    case 79: "invalid CA certificate"
    default: "ok"
    }
  }

  /// The TLS alert that a client sends for this error (see `SecureAlert.name`).
  package var alert: UInt8 {
    switch code {
    case 7: 51
    case 9, 10: 45
    default: 48
    }
  }
}

/// A trust store, which verifies certificate chains against its trust anchors.
package struct Trust: Sendable {
  package let anchors: [Certificate]
  /// True if any anchor can end a chain, as in curl. If false, only a self-signed one can, as in
  /// openssl.
  package let acceptsAnyAnchor: Bool

  package init(_ anchors: [Certificate], acceptsAnyAnchor: Bool = false) {
    self.anchors = anchors
    self.acceptsAnyAnchor = acceptsAnyAnchor
  }

  /// Builds the path from the leaf certificate to a trust anchor, and returns it with the first
  /// error. `now` is in Unix seconds. `TrustProblem.text(of:)` explains the error codes.
  package func check(
    _ chain: [Certificate], at now: Int64
  ) -> (path: [Certificate], problem: TrustProblem?) {
    guard var current = chain.first else { return ([], nil) }
    var path = [current]
    func problem(_ code: Int) -> TrustProblem {
      TrustProblem(code: code, depth: path.count - 1, certificate: path[path.count - 1])
    }
    while !(anchors.contains(current) && (acceptsAnyAnchor || current.isSelfIssued)) {
      if current.isSelfIssued { return (path, problem(path.count > 1 ? 19 : 18)) }
      let candidates = anchors + chain
      guard path.count < 16, let issuer = candidates.first(where: { $0.mayHaveIssued(current) })
      else {
        return (path, problem(anchors.contains(current) ? 2 : 20))
      }
      path.append(issuer)
      if !issuer.isAuthority { return (path, problem(79)) }
      if !current.isSigned(by: issuer) {
        // The error belongs to the certificate that carries the signature, not to its issuer.
        path.removeLast()
        return (path, problem(7))
      }
      current = issuer
    }
    // Validity periods are checked from the root down.
    for (depth, certificate) in path.enumerated().reversed() {
      if now < certificate.notBefore || now > certificate.notAfter {
        let code = now < certificate.notBefore ? 9 : 10
        return (path, TrustProblem(code: code, depth: depth, certificate: certificate))
      }
    }
    return (path, nil)
  }
}

extension Certificate {
  func value(of identifier: String) -> DERValue? {
    extensions.first { $0.identifier == identifier }.flatMap { DERValue($0.value) }
  }

  private var authorityKey: [UInt8]? {
    value(of: CertificateExtension.authorityKey)?.parts.first { $0.tag == 0x80 }
      .map { Array($0.content) }
  }

  /// True if the certificate names itself as its issuer.
  var isSelfIssued: Bool { mayHaveIssued(self) }

  fileprivate func mayHaveIssued(_ other: Certificate) -> Bool {
    guard subject == other.issuer else { return false }
    let subjectKeyID = value(of: CertificateExtension.subjectKey).map { Array($0.content) }
    guard let subjectKeyID, let authorityKeyID = other.authorityKey else { return true }
    return subjectKeyID == authorityKeyID
  }

  /// True for a CA certificate. A version 1 certificate has no basic constraints and counts as one.
  fileprivate var isAuthority: Bool {
    guard version > 1 else { return true }
    return value(of: CertificateExtension.constraints)?.parts.first?.content.first == 0xFF
  }

  package var alternativeNames: [AlternativeName] {
    value(of: CertificateExtension.alternativeName)?.parts.map(AlternativeName.init) ?? []
  }

  // MARK: Hosts

  /// Which of a certificate's names matches a host.
  package enum HostMatch: Hashable, Sendable {
    /// The matching subject alternative name, which may be a wildcard.
    case alternative(String)
    case commonName(String)
    case none
  }

  /// Matches a host name; if the certificate has alternative names, only those count.
  package func match(host: String) -> HostMatch {
    let address: [UInt8]? = IPv4Address(parsing: host, as: .strict)?.octets
    var hasNames = false
    for name in alternativeNames {
      switch name {
      case .dns(let pattern):
        hasNames = true
        if address == nil, Self.matches(pattern, host) { return .alternative(pattern) }
      case .address(let bytes):
        hasNames = true
        if bytes == address { return .alternative(host) }
      default: continue
      }
    }
    guard !hasNames, let name = subject.commonName, Self.matches(name, host) else { return .none }
    return .commonName(name)
  }

  /// Matches a host against a certificate name, in which `*` matches the first label (RFC 6125).
  private static func matches(_ pattern: String, _ host: String) -> Bool {
    let pattern = pattern.lowercased()
    let host = host.lowercased()
    if pattern == host { return true }
    guard pattern.hasPrefix("*."), let dot = host.firstIndex(of: "."), dot > host.startIndex else {
      return false
    }
    return host[dot...] == pattern.dropFirst() && host[host.index(after: dot)...].contains(".")
  }
}
