import Resources
import Store
import TLS
import Tree

extension Object where K == Secret {
  /// The decoded value of a data key; empty if the key is missing.
  fileprivate func text(_ name: String) -> String {
    let bytes = body.data[name].flatMap { Base64.decoded($0) } ?? []
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The certificate and key as one PEM file for nginx.
  var keyPairText: String { text("tls.crt") + "\n" + text("tls.key") }
}

/// The certificate that the controller serves for a host, with the warnings that it logs.
package struct IngressCertificate: Hashable, Sendable {
  package var path = IngressFiles.fakeCertificatePath
  package var warnings: [String] = []
  /// The Secret that the Ingress names for the host. `hosts` lists its certificate's names, but
  /// only if no subject alternative name matches the host.
  var secret: String?, hosts: [String] = []
}

// Reads passwords and certificates from Secrets. The choice of a host's certificate follows
// `getBackendServers` and `extractTLSSecretName` in ingress-nginx.
extension IngressStore {
  /// The htpasswd file for an Ingress; nil if its Secret is missing or lacks the key `auth`.
  func passwords(for annotations: IngressAnnotations) -> String? {
    guard let secret = annotations.authSecret.flatMap({ store.get(Secret.self, $0) }) else {
      return nil
    }
    if annotations["auth-secret-type"] == "auth-map" {
      return secret.body.data.map { "\($0.key):\(secret.text($0.key))\n" }.joined()
    }
    return secret.body.data["auth"] == nil ? nil : secret.text("auth")
  }

  /// The certificate for a host, which is the default one if no usable Secret matches. Nil if the
  /// Ingress has no TLS section.
  func certificate(
    for host: String, _ ingress: Object<Ingress>
  ) -> IngressCertificate? {
    let entries = ingress.spec.tls
    if entries.isEmpty { return nil }
    let named = entries.first { $0.hosts.contains { $0.lowercased() == host.lowercased() } }
    // If no entry lists the host, use one whose certificate matches it.
    let entry =
      named
      ?? entries.first { entry in
        let found = try? keyPair(ObjectKey(ingress.namespace, entry.secretName))
        return found?.certificates.first?.hasMatchingSAN(host) ?? false
      }
    var result = IngressCertificate()
    guard let secret = entry?.secretName, !secret.isEmpty else { return result }
    let key = ObjectKey(ingress.namespace, secret)
    let name = "\(key.namespace)/\(key.name)"
    result.secret = secret
    do throws(IngressSecretProblem) {
      guard let certificate = try keyPair(key).certificates.first else { return result }
      if !certificate.hasMatchingSAN(host) {
        let reason = certificate.hostnameError(host)
        result.hosts = certificate.dnsNames + [certificate.subject.commonName].compactMap { $0 }
        result.warnings.append(
          "Unexpected error validating SSL certificate \"\(name)\" for server \"\(host)\": \(reason)"
        )
        result.warnings.append(
          "Validating certificate against DNS names. This will be deprecated in a future version")
        if certificate.match(host: host) == .none {
          result.warnings.append(
            "SSL certificate \"\(name)\" does not contain a Common Name or Subject Alternative Name for server \"\(host)\": \(reason)"
          )
          result.warnings.append("Using default certificate")
          return result
        }
      }
      result.path = IngressFiles.path(ofCertificate: key)
    } catch {
      if !error.text.isEmpty {
        result.warnings.append("Error obtaining X.509 certificate: \(error.text)")
      }
      result.warnings.append(
        "Error getting SSL certificate \"\(name)\": local SSL certificate \(name) was not found. Using default certificate"
      )
    }
    return result
  }

  /// Why a Secret has no usable certificate. `text` is empty if the Secret does not exist.
  private struct IngressSecretProblem: Error {
    var text = ""
  }

  private func keyPair(_ key: ObjectKey) throws(IngressSecretProblem) -> KeyPair {
    guard let secret = store.get(Secret.self, key) else { throw IngressSecretProblem() }
    guard secret.body.data["tls.crt"] != nil, secret.body.data["tls.key"] != nil else {
      throw IngressSecretProblem(
        text: "secret \"\(key.namespace)/\(key.name)\" contains no keypair or CA certificate")
    }
    do throws(KeyPair.Problem) {
      return try KeyPair(
        certificate: secret.text("tls.crt"), key: secret.text("tls.key"))
    } catch {
      throw IngressSecretProblem(
        text:
          "unexpected error creating SSL Cert: certificate and private key does not have a matching public key: \(error.text)"
      )
    }
  }
}

extension Certificate {
  /// True if a subject alternative name matches the host. Go ignores the common name.
  fileprivate func hasMatchingSAN(_ host: String) -> Bool {
    if case .alternative = match(host: host) { true } else { false }
  }

  fileprivate var dnsNames: [String] {
    alternativeNames.compactMap { if case .dns(let text) = $0 { text } else { nil } }
  }

  /// Go's error message for a certificate that does not match a host.
  fileprivate func hostnameError(_ host: String) -> String {
    let names: [String] = dnsNames
    if names.isEmpty, alternativeNames.isEmpty, subject.commonName != nil {
      return "x509: certificate relies on legacy Common Name field, use SANs instead"
    }
    return names.isEmpty
      ? "x509: certificate is not valid for any names, but wanted to match \(host)"
      : "x509: certificate is valid for \(names.joined(separator: ", ")), not \(host)"
  }
}
