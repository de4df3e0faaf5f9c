import Testing

@testable import Servers

struct HTTPEchoTests {
  @Test func answersWithItsText() throws {
    var host = ServerHost(arguments: ["/http-echo", "-text=hello"])
    var server = try HTTPEcho(&host)
    #expect(host.ports == [5678])
    let request = ServerRequest(
      port: 5678, peer: "10.244.0.9", bytes: Array("GET / HTTP/1.1\r\nHost: a\r\n\r\n".utf8))
    guard case .bytes(let bytes, _) = try server.answer(request, &host) else {
      return #expect(Bool(false), "no answer")
    }
    #expect(String(decoding: bytes, as: UTF8.self).hasSuffix("\r\n\r\nhello\n"))
  }

  @Test func endsWithoutText() {
    var host = ServerHost(arguments: ["/http-echo"])
    #expect(throws: ServerHalt.exit(127)) { try HTTPEcho(&host) }
    #expect(host.log.map(\.text) == ["Missing -text option!\n"])
  }
}
