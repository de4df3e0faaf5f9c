import Files
import Getopt
import Tree
import Wire

/// `python3 -m http.server`, which serves the files in a folder.
struct PythonFileServer {
  let folder: String
  private let version: String

  init(_ words: [String], _ version: String, _ host: inout ServerHost) throws(ServerHalt) {
    self.version = version
    let options = LongOptions(["http.server"] + words, flags: ["cgi"])
    folder = FilePath.absolute(options["d"] ?? options["directory"] ?? ".", in: host.folder)
    let port = options.operands.first ?? "8000"
    try host.requireNumber(
      port, status: 2,
      "usage: server.py [-h] [--cgi] [-b ADDRESS] [-d DIRECTORY] [-p VERSION] [port]\nserver.py: error: argument port: invalid int value: '\(port)'"
    )
    let address = options["b"] ?? options["bind"] ?? "0.0.0.0"
    try host.open(UInt16(port) ?? 8000, on: address, "OSError: [Errno 98] Address already in use")
    host.print("Serving HTTP on \(address) port \(port) (http://\(address):\(port)/) ...")
  }

  func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) -> HTTPResponse {
    let now = HTTPDate(host.time.seconds)
    var answer = page(of: request, &host)
    answer.version = "HTTP/1.0"
    answer.closes = true
    let standardHeaders = HTTPHeaders([
      ("Server", "SimpleHTTP/0.6 Python/\(version)"), ("Date", now.header),
    ])
    answer.headers = standardHeaders + answer.headers
    if answer.status == 404 {
      host.print(
        "\(call.peer) - - [\(now.log.dropLast(6))] code 404, message File not found", isError: true)
    }
    host.print(
      "\(call.peer) - - [\(now.log.dropLast(6))] \"\(request.method) \(request.target) \(request.version)\" \(answer.status) -",
      isError: true)
    return answer
  }

  private func page(of request: HTTPRequest, _ host: inout ServerHost) -> HTTPResponse {
    let files: ProgramFiles = host.files
    guard ["GET", "HEAD"].contains(request.method) else {
      host.refuse(.method(request.method))
      return Self.error(
        501, "Unsupported method ('\(request.method)')", "Server does not support this operation.")
    }
    let path = URLPath.parse(request.target)?.0 ?? "/"
    let filePath = FilePath.absolute(folder + path, in: "/")
    guard let entry = files.entry(at: filePath), entry.isFolder || !path.hasSuffix("/") else {
      host.refuse(file: filePath)
      return Self.error(404, "File not found", "Nothing matches the given URI.")
    }
    if !entry.isFolder { return Self.file(entry, filePath) }
    guard path.hasSuffix("/") else {
      var answer = HTTPResponse(301, reason: "Moved Permanently")
      answer.headers.add("Location", path + "/")
      return answer
    }
    for name in ["index.html", "index.htm"] {
      let index = (filePath == "/" ? "" : filePath) + "/" + name
      if let entry = files.entry(at: index), !entry.isFolder { return Self.file(entry, index) }
    }
    let names = files.list(filePath)
    let title = "Directory listing for \(path)"
    var text = """
      <!DOCTYPE HTML>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <title>\(title)</title>
      </head>
      <body>
      <h1>\(title)</h1>
      <hr>
      <ul>

      """
    for name in names {
      let isFolder =
        files.entry(at: (filePath == "/" ? "" : filePath) + "/" + name)?.isFolder ?? false
      let shown = name + (isFolder ? "/" : "")
      text += "<li><a href=\"\(URLPath.encoded(shown))\">\(shown)</a></li>\n"
    }
    text += "</ul>\n<hr>\n</body>\n</html>\n"
    return HTTPResponse(200, text, type: "text/html; charset=utf-8")
  }

  private static func file(_ entry: ServerFile, _ path: String) -> HTTPResponse {
    var answer = HTTPResponse(200, body: entry.bytes)
    answer.headers.add("Content-type", MediaType.of(path) ?? "application/octet-stream")
    answer.headers.add("Content-Length", "\(entry.bytes.count)")
    answer.headers.add("Last-Modified", HTTPDate(entry.modified).header)
    return answer
  }

  private static func error(_ code: Int, _ message: String, _ explanation: String) -> HTTPResponse {
    let text = """
      <!DOCTYPE HTML>
      <html lang="en">
          <head>
              <meta charset="utf-8">
              <title>Error response</title>
          </head>
          <body>
              <h1>Error response</h1>
              <p>Error code: \(code)</p>
              <p>Message: \(message).</p>
              <p>Error code explanation: \(code) - \(explanation)</p>
          </body>
      </html>

      """
    var answer = HTTPResponse(code, text, type: "text/html;charset=utf-8")
    answer.reason = message
    return answer
  }
}
