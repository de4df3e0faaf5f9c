import TLS
import Wire

// curl's TLS handshake and certificate verification, with their `-v` output.
extension Curl {
  private static let library = "OpenSSL/3.0.17: "

  /// Performs the TLS handshake. Exits with curl's error if it or the verification fails.
  func secure(
    _ channel: inout Channel, _ parts: Parts, _ host: inout HostSystem
  ) throws(Interruption) {
    let protocols = options.speaksHTTP2 ? ["h2", "http/1.1"] : ["http/1.1"]
    let hello = ClientHello(
      to: parts.host, protocols: protocols, version: options.maxTLSVersion,
      seed: try host.secretSeed())
    logVerbose("ALPN: offers " + protocols.joined(separator: ","), &host)
    logVerbose("\(hello.version.name) (OUT), TLS handshake, Client hello (1):", &host)
    if !options.isInsecure {
      logVerbose(" CAfile: \(options.trustedFile ?? "/etc/ssl/certs/ca-certificates.crt")", &host)
      logVerbose(" CApath: /etc/ssl/certs", &host)
    }
    let timeout = options.connectTimeout ?? options.maxTime ?? 300_000_000
    switch try channel.startHandshake(hello, timeout: timeout, &host) {
    case .failure(let failure): throw try handshakeError(failure, hello, channel, parts, &host)
    case .success(let flight):
      // With `-k` and without `-v` the certificate need not be verified.
      var anchors = Certificate.all(in: host.input) ?? []
      if options.trustedFile == nil { anchors += PublicAuthority.anchors(for: flight.certificates) }
      let now = try host.now().unixSeconds
      let problem =
        options.isInsecure && !options.isVerbose
        ? nil
        : Trust(anchors, acceptsAnyAnchor: true).check(flight.certificates, at: now).problem
      let isRefused = problem != nil && !options.isInsecure
      logServerMessages(flight, hello, upTo: isRefused ? 11 : 20, &host)
      if let problem, isRefused {
        let version = flight.session.version.name
        let name = SecureAlert.name(problem.alert)
        logVerbose("\(version) (OUT), TLS alert, \(name) (\(512 + Int(problem.alert))):", &host)
        _ = try host.send(channel.socket, SecureAlert.record(problem.alert))
        host.stages.failure = .certificate(
          owner: problem.certificate.subject.shortText, problem: problem.text)
        throw try certificateError("SSL certificate problem: \(problem.text)", channel, &host)
      }
      try channel.finishHandshake(flight, presenting: options.certificate, &host)
      logHandshakeEnd(flight, &host)
      try checkHostName(flight, problem, &channel, parts, &host)
    }
  }

  /// Logs the server's handshake messages for `-v`, through the one of type `last`: Certificate
  /// (11) or Finished (20).
  private func logServerMessages(
    _ flight: ServerFlight, _ hello: ClientHello, upTo last: UInt8, _ host: inout HostSystem
  ) {
    let names: [UInt8: String] = [
      2: "Server hello", 8: "Encrypted Extensions", 11: "Certificate", 12: "Server key exchange",
      14: "Server finished", 15: "CERT verify", 20: "Finished",
    ]
    for message in flight.messages {
      let version = message == 2 ? hello.version : flight.session.version
      logVerbose(
        "\(version.name) (IN), TLS handshake, \(names[message] ?? "") (\(message)):", &host)
      if message == last { return }
    }
  }

  /// Logs the end of the handshake for `-v`.
  private func logHandshakeEnd(_ flight: ServerFlight, _ host: inout HostSystem) {
    let version = flight.session.version
    if version == .tls12 {
      logVerbose("\(version.name) (OUT), TLS handshake, Client key exchange (16):", &host)
    }
    logVerbose("\(version.name) (OUT), TLS change cipher, Change cipher spec (1):", &host)
    logVerbose("\(version.name) (OUT), TLS handshake, Finished (20):", &host)
    if version == .tls12 {
      logVerbose("\(version.name) (IN), TLS handshake, Finished (20):", &host)
    }
    logVerbose("SSL connection using \(version.name) / \(version.cipher)", &host)
    let application = flight.session.application
    logVerbose(
      application.isEmpty
        ? "ALPN: server did not agree on a protocol. Uses default."
        : "ALPN: server accepted \(application)", &host)
  }

  /// Logs the server's certificate for `-v`, and exits if it does not match the host.
  private func checkHostName(
    _ flight: ServerFlight, _ problem: TrustProblem?, _ channel: inout Channel, _ parts: Parts,
    _ host: inout HostSystem
  ) throws(Interruption) {
    guard let certificate = flight.certificates.first else { return }
    logVerbose("Server certificate:", &host)
    logVerbose(" subject: \(certificate.subject.shortText)", &host)
    logVerbose(" start date: \(CertificateText.date(certificate.notBefore))", &host)
    logVerbose(" expire date: \(CertificateText.date(certificate.notAfter))", &host)
    if !options.isInsecure {
      switch certificate.match(host: parts.host) {
      case .alternative(let name):
        logVerbose(" subjectAltName: host \"\(parts.host)\" matched cert's \"\(name)\"", &host)
      case .commonName(let name): logVerbose(" common name: \(name) (matched)", &host)
      case .none:
        let hasNames = !certificate.alternativeNames.isEmpty
        if hasNames { logVerbose(" subjectAltName does not match \(parts.host)", &host) }
        let text =
          hasNames
          ? "SSL: no alternative certificate subject name matches target host name '\(parts.host)'"
          : "SSL: certificate subject name '\(certificate.subject.commonName ?? "")' does not match target host name '\(parts.host)'"
        host.stages.failure = .certificate(
          owner: certificate.subject.shortText, problem: "subjectAltName")
        throw try certificateError(text, channel, &host)
      }
    }
    logVerbose(" issuer: \(certificate.issuer.shortText)", &host)
    logVerbose(
      problem.map {
        " SSL certificate verify result: \($0.text) (\($0.code)), continuing anyway."
      } ?? " SSL certificate verify ok.", &host)
    if flight.session.application != "h2" { logVerbose("using HTTP/1.1", &host) }
  }

  /// Closes the connection and returns exit 60, for a certificate that failed verification.
  private func certificateError(
    _ text: String, _ channel: Channel, _ host: inout HostSystem
  ) throws(Interruption) -> Interruption {
    logVerbose(text, &host)
    logVerbose("Closing connection 0", &host)
    var channel = channel
    if let version = channel.session?.version.name {
      logVerbose("\(version) (OUT), TLS alert, close notify (256):", &host)
    }
    try channel.close(&host)
    return fail(
      &host, 60,
      """
      \(text)
      More details here: https://curl.se/docs/sslcerts.html

      curl failed to verify the legitimacy of the server and therefore could not
      establish a secure connection to it. To learn more about this situation and
      how to fix it, please visit the web page mentioned above.
      """)
  }

  /// Closes the connection and returns the exit for a failed handshake.
  private func handshakeError(
    _ failure: Channel.Failure, _ hello: ClientHello, _ channel: Channel, _ parts: Parts,
    _ host: inout HostSystem
  ) throws(Interruption) -> Interruption {
    var text: String
    switch failure {
    case .timeout:
      try host.close(channel.socket)
      return fail(&host, 28, "SSL connection timeout")
    case .network(let reason):
      text = "\(reason.text) in connection to \(parts.host):\(parts.port) "
    case .closed:
      text =
        "OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to \(parts.host):\(parts.port) "
    case .notSecure: text = Self.library + "error:0A00010B:SSL routines::wrong version number"
    case .alert(let number):
      logVerbose(
        "\(hello.version.name) (IN), TLS alert, \(SecureAlert.name(number)) (\(512 + Int(number))):",
        &host)
      text = Self.library + SecureAlert.error(number)
    }
    logVerbose(text, &host)
    logVerbose("Closing connection 0", &host)
    try host.close(channel.socket)
    return fail(&host, 35, text)
  }
}
