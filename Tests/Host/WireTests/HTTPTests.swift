import Testing
import Wire

@Suite struct HTTPTests {
  private func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

  @Test(arguments: ["\r\n", "\n"]) func readsAHead(ending: String) {
    let lines = ["HTTP/1.1 404 Not Found", "a:  1 ", "junk", "A:2"]
    let text = lines.map { $0 + ending }.joined() + ending
    let head = HTTPHead(bytes(text + "body"))
    #expect(head.lines == lines && head.length == text.utf8.count)
    #expect(head.status?.code == 404 && head.status?.reason == "Not Found")
    #expect(head.headers.all("a") == ["1", "2"])
  }

  @Test func readsAnIncompleteHead() {
    let head = HTTPHead(bytes("HTTP/1.1 302\r\nLocation: /x\r\n\r"))
    #expect(head.length == nil && head.status?.code == 302 && head.headers["location"] == "/x")
    #expect(HTTPHead(bytes("SSH-2.0-OpenSSH 9\r\n")).status == nil)
  }

  @Test func givenHeadersReplaceDefaults() {
    #expect(HTTPHead.defaults(["Host: a", "Accept: */*"], notIn: ["host:b"]) == ["Accept: */*"])
  }

  @Test func aRequestIsCompleteAtItsLastByte() {
    let request = HTTPRequest(
      "POST", "/a?b", headers: HTTPHeaders([("Content-Length", "2")]), body: bytes("hi"))
    let sent = request.bytes
    #expect(sent == bytes("POST /a?b HTTP/1.1\r\nContent-Length: 2\r\n\r\nhi"))
    for count in sent.indices { #expect(HTTPRequest.read(Array(sent[..<count])) == .incomplete) }
    #expect(HTTPRequest.read(sent + sent) == .request(request, length: sent.count))
  }

  @Test func readsOtherRequests() {
    let simple = HTTPRequest("GET", "/", version: "HTTP/0.9")
    #expect(HTTPRequest.read(bytes("GET /\r\nA: b\r\n")) == .request(simple, length: 7))
    #expect(HTTPRequest.read(bytes("hello there\n")) == .malformed("hello there"))
    #expect(HTTPRequest.read([22, 3, 1]) == .malformed(""))
  }

  @Test(
    arguments: [
      ("200 OK\r\nContent-Length: 2\r\n\r\nhi there", false, "hi"),
      ("200 OK\r\nContent-Length: 9\r\n\r\nhi", false, nil),
      ("200 OK\r\nContent-Length: 9\r\n\r\nhi", true, "hi"),
      ("200 OK\r\nContent-Length: -1\r\n\r\nhi", true, "hi"),
      ("200\r\n\r\nhi", false, nil),
      ("200\r\n\r\nhi", true, "hi"),
      ("204 No Content\r\n\r\n", false, ""),
      ("200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nh\r\n1\r\ni\r\n0\r\n\r\n", false, "hi"),
      ("200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nh\r\n", true, nil),
    ] as [(String, Bool, String?)])
  func findsTheEndOfAResponse(text: String, isClosed: Bool, body: String?) {
    #expect(HTTPResponse(bytes("HTTP/1.1 " + text), isClosed: isClosed)?.body == body.map(bytes))
  }
}
