import Messages
import Simulation
import TLS
import Wire

/// `openssl s_client`: performs a TLS handshake and prints the server's certificates.
struct SecureClient {
  static let tool = HostTool("s_client") { host throws(Interruption) in
    var client = try SecureClient(&host)
    return try client.run(&host)
  }

  private var name = "localhost"
  private var port: UInt16 = 4433
  private var serverName: String?
  private var anchors: [Certificate] = []
  private var version = SecureVersion.tls13
  private var protocols: [String] = []
  private var showsAll = false
  private var waitsForAnswer = false

  /// The caller replaces `-CAfile PATH` with `-trusted` and the file's text.
  private init(_ host: inout HostSystem) throws(Interruption) {
    var words = host.arguments.dropFirst()
    while let word = words.popFirst() {
      switch word {
      case "-connect":
        let parts = (words.popFirst() ?? "").split(separator: ":").map(String.init)
        name = parts.first ?? name
        if parts.count > 1 { port = UInt16(parts[1]) ?? port }
      case "-servername": serverName = words.popFirst()
      case "-noservername": serverName = ""
      case "-trusted": anchors = Certificate.all(in: words.popFirst() ?? "") ?? []
      case "-tls1_2": version = .tls12
      case "-alpn": protocols = (words.popFirst() ?? "").split(separator: ",").map(String.init)
      case "-showcerts": showsAll = true
      case "-quiet", "-ign_eof": waitsForAnswer = true
      case "-tls1_3", "-brief": continue
      default:
        throw host.fail(
          "s_client: Unknown option: \(word)\ns_client: Use -help for summary.", status: 1)
      }
    }
  }

  private mutating func run(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    guard let address = try host.resolve(name) else {
      throw host.fail(
        "error:10080002:BIO routines:BIO_lookup_ex:system lib:\(host.nameProblem)\nconnect:errno=22",
        status: 1)
    }
    let socket = try host.socket(.tcp)
    if let reason = try host.connect(socket, address, port, timeoutMicroseconds: 130_000_000) {
      let number =
        switch reason {
        case .connectionRefused, .timedOut: reason.rawValue
        default: Errno.hostUnreachable.rawValue
        }
      throw host.fail(
        "error:\(String(0x8000_0000 + number, radix: 16, uppercase: true)):system library:BIO_connect:\(reason.text):calling connect()\nconnect:errno=\(number)",
        status: 1)
    }
    // By default, SNI is sent only for a name that contains a dot.
    let sniName = serverName ?? (name.contains(".") ? name : "")
    let hello = ClientHello(
      to: sniName, protocols: protocols, version: version, isPadded: false,
      seed: try host.secretSeed())
    var channel = Channel(socket)
    switch try channel.startHandshake(hello, timeout: 60_000_000, &host) {
    case .failure(let failure):
      try host.close(socket)
      return printFailure(failure, hello, &host)
    case .success(let flight):
      if sniName.isEmpty { host.printError("Can't use SSL_get_servername") }
      let code = check(flight, at: try host.now().unixSeconds, &host)
      try channel.finishHandshake(flight, &host)
      show(flight, hello, code, &host)
    }
    let input = host.input.trimmed
    if !input.isEmpty, input != "Q" {
      _ = try channel.send(host.input.bytes, &host)
      if waitsForAnswer { try printAnswer(&channel, &host) }
    }
    if !waitsForAnswer { host.print("DONE") }
    try channel.close(&host)
    return 0
  }

  /// Prints what the server sends until it closes the connection, or pauses after its answer.
  private func printAnswer(_ channel: inout Channel, _ host: inout HostSystem) throws(Interruption)
  {
    let limit = Limit(600, "seconds without an answer", "秒没有响应")
    var received = try channel.receive(timeoutMicroseconds: Int64(limit.count) * 1_000_000, &host)
    if case .timeout = received { throw host.fail(limit.message(from: "openssl").english) }
    while case .bytes(let bytes) = received, !bytes.isEmpty {
      host.print(bytes.text, terminator: "")
      received = try channel.receive(timeoutMicroseconds: 5_000_000, &host)
    }
  }

  /// Verifies the chain and prints the result for each certificate. Returns OpenSSL's last error
  /// code, or 0.
  private func check(
    _ flight: ServerFlight, at now: Int64, _ host: inout HostSystem
  ) -> Int {
    let anchors: [Certificate] = anchors + PublicAuthority.anchors(for: flight.certificates)
    let (path, problem) = Trust(anchors).check(flight.certificates, at: now)
    var code = 0
    if let problem {
      code = problem.code
      var codes = [code]
      // A single certificate with an unknown issuer also gets error 21.
      if code == 20, path.count == 1 {
        codes.append(21)
        code = 21
      }
      for code in codes {
        host.printError("depth=\(problem.depth) \(problem.certificate.subject.text)")
        host.printError("verify error:num=\(code):\(TrustProblem.text(of: code))")
        host.printError("verify return:1")
      }
    }
    for (depth, certificate) in path.enumerated().reversed() {
      host.printError("depth=\(depth) \(certificate.subject.text)\nverify return:1")
    }
    return code
  }

  private func show(
    _ flight: ServerFlight, _ hello: ClientHello, _ code: Int, _ host: inout HostSystem
  ) {
    if waitsForAnswer { return }
    host.print("CONNECTED(00000003)\n---\nCertificate chain")
    for (index, certificate) in flight.certificates.enumerated() {
      host.print(" \(index) s:\(certificate.subject.text)\n   i:\(certificate.issuer.text)")
      host.print("   a:PKEY: rsaEncryption, \(certificate.key.length) (bit); sigalg: RSA-SHA256")
      let start = CertificateText.date(certificate.notBefore)
      let end = CertificateText.date(certificate.notAfter)
      host.print("   v:NotBefore: \(start); NotAfter: \(end)")
      if showsAll { host.print(certificate.pem, terminator: "") }
    }
    host.print("---\nServer certificate")
    if let leaf = flight.certificates.first {
      if !showsAll { host.print(leaf.pem, terminator: "") }
      host.print("subject=\(leaf.subject.text)\nissuer=\(leaf.issuer.text)")
    }
    var last = flight
    let written = hello.record.count + last.finish().count
    host.print(
      """
      ---
      No client certificate CA names sent
      Peer signing digest: SHA256
      Peer signature type: RSA-PSS
      Server Temp Key: X25519, 253 bits
      ---
      SSL handshake has read \(flight.length) bytes and written \(written) bytes
      Verification\(code == 0 ? ": OK" : " error: " + TrustProblem.text(of: code))
      ---
      New, \(flight.session.version.name), Cipher is \(flight.session.version.cipher)
      Server public key is \(flight.certificates.first?.key.length ?? 0) bit
      """)
    end(flight.session.application, flight.session.version == .tls12, code, &host)
  }

  private func end(
    _ application: String, _ isTLS12: Bool, _ code: Int, _ host: inout HostSystem
  ) {
    host.print(
      """
      Secure Renegotiation IS \(isTLS12 ? "" : "NOT ")supported
      Compression: NONE
      Expansion: NONE
      \(application.isEmpty ? "No ALPN negotiated" : "ALPN protocol: \(application)")
      Early data was not sent
      Verify return code: \(code) (\(TrustProblem.text(of: code)))
      ---
      """)
  }

  private func printFailure(
    _ failure: Channel.Failure, _ hello: ClientHello, _ host: inout HostSystem
  ) -> Int32 {
    var read = 0
    switch failure {
    case .alert(let number):
      read = 7
      host.printError(SecureAlert.error(number) + ":SSL alert number \(number)")
    case .notSecure:
      read = 5
      host.printError("error:0A00010B:SSL routines:ssl3_get_record:wrong version number")
    case .network(let reason): host.printError("write:errno=\(reason.text)")
    default: host.printError("error:0A000126:SSL routines:ssl3_read_n:unexpected eof while reading")
    }
    host.print(
      """
      CONNECTED(00000003)
      ---
      no peer certificate available
      ---
      No client certificate CA names sent
      ---
      SSL handshake has read \(read) bytes and written \(hello.record.count) bytes
      Verification: OK
      ---
      New, (NONE), Cipher is (NONE)
      """)
    end("", false, 0, &host)
    return 1
  }
}
