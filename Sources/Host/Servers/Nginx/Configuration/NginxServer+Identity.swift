import Files
import TLS

extension NginxServer {
  /// Loads certificate and key, as nginx does when it starts.
  mutating func loadIdentity(_ files: ProgramFiles) throws(NginxProblem) {
    guard listens.contains(where: \.isSecure) else { return }
    if settings.isOn("ssl_reject_handshake") {
      greeting = .alert(SecureAlert.unrecognizedName)
      return
    }
    guard let certificateSetting = settings.first("ssl_certificate") else { return }
    let certificate = NginxParser.path(certificateSetting, from: "/etc/nginx")
    guard let keySetting = settings.first("ssl_certificate_key") else {
      throw NginxProblem("no \"ssl_certificate_key\" is defined for certificate \"\(certificate)\"")
    }
    let key = NginxParser.path(keySetting, from: "/etc/nginx")
    // nginx loads a path with variables when a client connects, which is not simulated.
    if certificate.contains("$") || key.contains("$") { return }
    let text = files.entry(at: certificate)?.text ?? ""
    let secret = files.entry(at: key)?.text ?? ""
    do throws(KeyPair.Problem) {
      let offersHTTP2 = settings.isOn("http2") || listens.contains { $0.speaksHTTP2 }
      let names = settings["ssl_protocols"].last?.arguments ?? ["TLSv1.2", "TLSv1.3"]
      greeting = .identity(
        SecureIdentity(
          try KeyPair(certificate: text, key: secret),
          protocols: offersHTTP2 ? ["h2", "http/1.1"] : ["http/1.1"],
          versions: [SecureVersion.tls12, .tls13].filter { names.contains($0.name) }))
    } catch {
      if Certificate.all(in: text)?.isEmpty ?? true {
        throw NginxProblem(
          "cannot load certificate \"\(certificate)\": PEM_read_bio_X509_AUX() failed (SSL: error:0480006C:PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)"
        )
      }
      if PrivateKey(pem: secret) == nil {
        throw NginxProblem(
          "cannot load certificate key \"\(key)\": PEM_read_bio_PrivateKey() failed (SSL: error:1E08010C:DECODER routines::unsupported:No supported data to decode. Input type: PEM)"
        )
      }
      guard error.text == KeyPair.Problem.mismatch.text else {
        // A key of another type is noticed only by clients, whose handshakes fail.
        greeting = .alert(SecureAlert.handshakeFailure)
        return
      }
      throw NginxProblem(
        "SSL_CTX_use_PrivateKey(\"\(key)\") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)"
      )
    }
  }
}
