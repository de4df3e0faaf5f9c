import Testing
import Tree

@testable import TLS

struct HandshakeTests {
  private static let pair: KeyPair? = {
    guard let key = RSAKey(bits: 1024, seed: [7]),
      let (name, _) = try? DistinguishedName.parse("/CN=shop.example")
    else { return nil }
    let body = CertificateBody(name, key.publicKey, serial: [1], from: 1_767_225_600, days: 30)
    let certificate = body.signed(by: name, key)
    return try? KeyPair(certificate: certificate?.pem ?? "", key: key.pem)
  }()

  /// Data written by either side reaches the other, and is unreadable in transit.
  @Test(arguments: [SecureVersion.tls12, .tls13])
  func conversation(version: SecureVersion) throws {
    let identity = SecureIdentity(try #require(Self.pair), protocols: ["h2", "http/1.1"])
    let hello = ClientHello(
      to: "shop.example", protocols: ["http/1.1"], version: version, seed: 5)
    let read = try #require(ClientHello(hello.record))
    #expect(read.serverName == "shop.example")
    var (bytes, server) = identity.answer(read, seed: 9)
    guard case .whole(var flight) = ServerFlight.read(bytes, after: hello) else {
      Issue.record("no whole answer")
      return
    }
    #expect(flight.certificates == Self.pair?.certificates)
    #expect(flight.session.application == "http/1.1")
    let finish = server?.receive(flight.finish())
    var client = flight.session
    let reply = client.receive(finish?.reply ?? [])
    #expect(reply?.tickets == (version == .tls13 ? 2 : 0))
    let text = Array("GET / HTTP/1.1\r\n".utf8)
    let sealed = client.seal(text)
    #expect(!String(decoding: sealed, as: UTF8.self).contains("GET"))
    let arrived = server?.receive(sealed)
    #expect(arrived?.content == text)
    let answer = client.receive(server?.seal(Array(repeating: 65, count: 40_000)) ?? [])
    #expect(answer?.content.count == 40_000)
    let end = client.receive(server?.closeNotify() ?? [])
    #expect(end?.alert == 0)
    bytes.removeLast()
    #expect(ServerFlight.read(bytes, after: hello) == .incomplete)
  }

  @Test func http2() {
    let long = String(repeating: "x", count: 300)
    let message = HTTP2Message([(":method", "GET"), ("X-Long", long)], body: Array(long.utf8))
    #expect(HTTP2Message(message.bytes) == message)
    #expect(HTTP2Message(message.bytes.dropLast()) == nil)
  }
}

struct TrustTests {
  private func certificate(
    _ subject: String, _ key: RSAKey, by issuer: String, _ issuerKey: RSAKey, isAuthority: Bool,
    days: Int64 = 30
  ) throws -> Certificate {
    let names = try (DistinguishedName.parse(subject).name, DistinguishedName.parse(issuer).name)
    var body = CertificateBody(names.0, key.publicKey, serial: [1], from: 1_767_225_600, days: days)
    body.extensions = [.constraints(isAuthority: isAuthority, isCritical: true)]
    return try #require(body.signed(by: names.1, issuerKey))
  }

  @Test func chain() throws {
    let keys = try (0..<3).map { try #require(RSAKey(bits: 1024, seed: [$0])) }
    let root = try certificate("/CN=CA", keys[0], by: "/CN=CA", keys[0], isAuthority: true)
    let own = try certificate("/CN=shop", keys[1], by: "/CN=CA", keys[0], isAuthority: false)
    let old = try certificate(
      "/CN=shop", keys[1], by: "/CN=CA", keys[0], isAuthority: false, days: 0)
    let forged = try certificate("/CN=shop", keys[1], by: "/CN=CA", keys[2], isAuthority: false)
    let below = try certificate("/CN=x", keys[2], by: "/CN=shop", keys[1], isAuthority: false)
    let now: Int64 = 1_767_225_700
    func code(_ chain: [Certificate], _ anchors: [Certificate]) -> Int {
      Trust(anchors).check(chain, at: now).problem?.code ?? 0
    }
    #expect(code([own], [root]) == 0)
    #expect(code([own], []) == 20)
    #expect(code([root], []) == 18)
    #expect(code([own, root], []) == 19)
    #expect(code([old], [root]) == 10)
    #expect(code([forged], [root]) == 7)
    #expect(code([below, own], [root]) == 79)
    #expect(throws: KeyPair.Problem.mismatch) {
      try KeyPair(certificate: own.pem, key: keys[2].pem)
    }
  }

  /// Bytes that are no certificate are none, wherever they were cut or changed.
  @Test func damage() throws {
    let key = try #require(RSAKey(bits: 1024, seed: [4]))
    let whole = try certificate("/CN=a", key, by: "/CN=a", key, isAuthority: true)
    for place in whole.encoded.indices {
      var bytes = whole.encoded
      bytes[place] = ~bytes[place]
      _ = Certificate(bytes)?.text
      #expect(Certificate(Array(whole.encoded[..<place])) == nil)
    }
  }
}
