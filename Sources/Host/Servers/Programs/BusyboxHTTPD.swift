import Files
import Tree
import Wire

/// BusyBox's httpd, which serves the files in a folder.
struct BusyboxHTTPD: HTTPHandler {
  private var root: String
  private var verbosity = 0

  static var isApplet: Bool { true }
  var memory: Int64 { 1 << 19 }

  func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    try host.applyDefaultAction(signal)
  }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    func fail(_ text: String) -> ServerHalt {
      host.print("httpd: " + text, isError: true)
      host.failure = host.failure ?? .rejected(text)
      return .exit(1)
    }
    root = host.folder
    var address = "80"
    var isForeground = false
    var words = host.arguments.dropFirst()
    while let word = words.popFirst() {
      var letters = word.hasPrefix("-") ? word.dropFirst() : ""
      while let letter = letters.popFirst() {
        switch letter {
        case "f": isForeground = true
        case "v": verbosity += 1
        case "p", "h":
          let value = letters.isEmpty ? words.popFirst() ?? "" : String(letters)
          if letter == "p" {
            address = value
          } else {
            root = FilePath.absolute(value, in: host.folder)
          }
          letters = ""
        default:
          throw fail(
            "invalid option -- '\(letter)'\nUsage: httpd [-fv[v]] [-p [IP:]PORT] [-h HOME]")
        }
      }
    }
    guard host.files.entry(at: root)?.isFolder == true else {
      host.failToOpen(root)
      throw fail("can't change directory to '\(root)': No such file or directory")
    }
    guard let port = address.split(separator: ":").last.flatMap({ UInt16($0) }), port > 0 else {
      throw fail("bad address '\(address)'")
    }
    try host.open(port, on: address.prefixed(upTo: ":"), "httpd: bind: Address already in use")
    if !isForeground { host.detach() }
  }

  func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    var answer = page(of: request, &host)
    answer.headers =
      HTTPHeaders([("Date", HTTPDate(host.time.seconds).header), ("Connection", "close")])
      + answer.headers
    answer.closes = true
    let peer = "[::ffff:\(call.peer)]:\(call.peerPort)"
    if verbosity > 1 { host.print("\(peer): url:\(request.path)", isError: true) }
    if verbosity > 0 { host.print("\(peer): response:\(answer.status)", isError: true) }
    return answer
  }

  private func page(of request: HTTPRequest, _ host: inout ServerHost) -> HTTPResponse {
    guard ["GET", "HEAD"].contains(request.method) else {
      host.refuse(.method(request.method))
      return Self.error(501, "The requested method is not recognized")
    }
    guard let path = URLPath.parse(request.target)?.0 else {
      return Self.error(400, "Unsupported method")
    }
    let filePath = root + path + (path.hasSuffix("/") ? "index.html" : "")
    guard let entry = host.files.entry(at: filePath), entry.isReadable else {
      host.refuse(file: FilePath.absolute(filePath, in: "/"))
      return Self.error(404, "The requested URL was not found")
    }
    if entry.isFolder {
      return HTTPResponse(302, reason: "Found", headers: HTTPHeaders([("Location", path + "/")]))
    }
    var answer = HTTPResponse(200, body: entry.bytes)
    if let type = MediaType.of(filePath) { answer.headers.add("Content-type", type) }
    answer.headers.add("Accept-Ranges", "bytes")
    answer.headers.add("Last-Modified", HTTPDate(entry.modified).header)
    answer.headers.add(
      "ETag", "\"\(String(entry.modified, radix: 16))-\(String(answer.body.count, radix: 16))\"")
    return answer
  }

  private static func error(_ status: Int, _ text: String) -> HTTPResponse {
    let title = "\(status) \(HTTPStatus.reason(of: status))"
    return HTTPResponse(
      status,
      "<HTML><HEAD><TITLE>\(title)</TITLE></HEAD>\n<BODY><H1>\(title)</H1>\n\(text)\n</BODY></HTML>\n",
      type: "text/html")
  }
}

extension BusyboxHTTPD: FileReadingServer {
  var fileSearches: [FileSearch] { [.pages(in: [root])] }
}
