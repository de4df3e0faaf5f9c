import Files
import Messages
import Tree

/// Apache httpd. It serves static files, simple PHP pages and WordPress's installation pages.
struct Apache: HTTPHandler {
  private var address: String = "0.0.0.0"
  private var port: UInt16 = 80
  private var root: String
  private var indexes = ["index.html"]
  private let version: String
  private let system: String
  private let wordPress: WordPress?

  private let configurationPath: String
  private var pidFile = "logs/httpd.pid"
  /// The workers' account from the `User` directive; nil unless the main process is root.
  private var worker: FileUser?
  private(set) var workerGeneration = 0

  static var aliases: [String] { ["httpd", "apachectl"] }
  var memory: Int64 { 8 << 20 }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    let isDebian = host.arguments.first?.contains("apache2") ?? false
    let prefix = host.variables["HTTPD_PREFIX"] ?? "/usr/local/apache2"
    version = host.variables["HTTPD_VERSION"] ?? "2.4.65"
    system = isDebian ? "Debian" : "Unix"
    root = isDebian ? "/var/www/html" : prefix + "/htdocs"
    if isDebian { indexes = ["index.php", "index.html"] }
    wordPress = WordPress(host)
    configurationPath = isDebian ? "/etc/apache2/apache2.conf" : prefix + "/conf/httpd.conf"
    if ["-v", "-V"].contains(host.arguments.dropFirst().first) {
      host.print("Server version: Apache/\(version) (\(system))")
      throw .exit(0)
    }
    if wordPress != nil {
      host.print(
        "WordPress not found in /var/www/html - copying now...\nComplete! WordPress has been successfully copied to /var/www/html",
        isError: true)
    }
    configure(&host)
    host.print(
      "AH00558: \(isDebian ? "apache2" : "httpd"): Could not reliably determine the server's fully qualified domain name, using \(host.address). Set the 'ServerName' directive globally to suppress this message",
      isError: true)
    try control(&host)
    try host.open(
      port, on: address,
      "(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:\(port)\nno listening sockets available, shutting down\nAH00015: Unable to open logs"
    )
    let time = Self.logTime(host.time.seconds)
    let pidPath = FilePath.absolute(pidFile, in: prefix)
    do throws(FileProblem) {
      if host.files.entry(at: prefix + "/logs") != nil { try host.write(pidPath, "1\n") }
    } catch {
      let start = "\(time) [core:error] [pid 1:tid 1]"
      host.print(
        "\(start) (\(error.rawValue))\(error.text): AH00099: could not create \(pidPath)\n\(start) AH00100: httpd: could not log pid to file \(pidPath)",
        isError: true)
      host.failure = .write(pidPath, error, host.files.user)
      throw .exit(1)
    }
    host.print(
      "\(time) [mpm_event:notice] [pid 1:tid 1] AH00489: Apache/\(version) (\(system)) configured -- resuming normal operations",
      isError: true)
    host.print(
      "\(time) [core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'",
      isError: true)
  }

  /// Directives in the image's default configuration, which need no note because they have no
  /// visible effect.
  private static let assumedDirectives: [String] = [
    "<directory", "allowoverride", "customlog", "errorlog", "group", "loadmodule", "loglevel",
    "options", "serveradmin", "servername", "serverroot", "user",
  ]

  private mutating func configure(_ host: inout ServerHost) {
    for line in ((try? host.read(configurationPath)) ?? "").split(separator: "\n") {
      let words = line.split(whereSeparator: { " \t\"".contains($0) }).map(String.init)
      guard words.count > 1 else { continue }
      switch words[0].lowercased() {
      case "listen":
        port = words[1].split(separator: ":").last.flatMap { UInt16($0) } ?? port
        address = words[1].contains(":") ? words[1].prefixed(upTo: ":") : "0.0.0.0"
      case "documentroot": root = words[1]
      case "directoryindex": indexes = Array(words.dropFirst())
      case "pidfile": pidFile = words[1]
      case "user" where host.user == 0: worker = host.files.account(words[1])
      case let name where name.hasPrefix("#") || Self.assumedDirectives.contains(name): continue
      case "require" where words.dropFirst() == ["all", "granted"]: continue
      default: host.report(ServerLimitations.httpdDirective(words[0]))
      }
    }
  }

  /// Handles `-t` and `-k`, which exit without starting a server.
  private func control(_ host: inout ServerHost) throws(ServerHalt) {
    switch host.arguments.last {
    case "-t", "configtest":
      guard host.files.entry(at: root)?.isFolder == true else {
        host.print("DocumentRoot '\(root)' is not a directory, or is not readable", isError: true)
        host.failToOpen(root)
        throw .exit(1)
      }
      host.print("Syntax OK", isError: true)
    case "graceful", "restart": host.send(signal: "HUP")
    case "stop", "graceful-stop": host.send(signal: "TERM")
    default: return
    }
    throw .exit(0)
  }

  mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    switch signal {
    case "TERM", "INT", "QUIT", "WINCH": throw .exit(0)
    case "HUP", "USR1":
      host.close(port)
      configure(&host)
      _ = host.listen(port, on: address)
      workerGeneration += 1
    case "CHLD": workerGeneration += 1
    default: break
    }
  }

  var workerUser: Int64 { worker?.user ?? 33 }

  func processTitles(_ arguments: [String]) -> [String] {
    Array(repeating: (system == "Debian" ? "apache2" : "httpd") + " -DFOREGROUND", count: 2)
  }

  private static func logTime(_ seconds: Int64) -> String {
    let text = HTTPDate(seconds).unix
    return "[\(text.dropLast(5)).000000\(text.suffix(5))]"
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    let now = HTTPDate(host.time.seconds)
    host.files = host.files.seen(by: worker)
    let wordPressResponse = try wordPress?.answer(to: request, &host)
    var answer = wordPressResponse ?? page(of: request, &host)
    var headers = HTTPHeaders([
      ("Date", now.header), ("Server", "Apache/\(version) (\(system))"),
    ])
    for line in answer.headers.lines where line.name != "Content-Type" {
      headers.add(line.name, line.value)
    }
    headers.add("Content-Length", "\(answer.body.count)")
    if let type = answer.headers["Content-Type"] { headers.add("Content-Type", type) }
    answer.headers = headers
    host.print(
      "\(call.peer) - - [\(now.log)] \"\(request.method) \(request.target) \(request.version)\" \(answer.status) \(answer.body.count)"
    )
    return answer
  }

  private func page(of request: HTTPRequest, _ host: inout ServerHost) -> HTTPResponse {
    guard ["GET", "HEAD", "POST"].contains(request.method) else {
      host.refuse(.method(request.method))
      return Self.error(
        405, "Method Not Allowed",
        "The requested method \(request.method) is not allowed for this URL.")
    }
    guard let path = URLPath.parse(request.target)?.0 else {
      return Self.error(
        400, "Bad Request",
        "Your browser sent a request that this server could not understand.<br />")
    }
    let filePath = FilePath.absolute(root + path, in: "/")
    guard let entry = host.files.entry(at: filePath), entry.isFolder || !path.hasSuffix("/") else {
      host.refuse(file: filePath)
      if host.files.isDenied(filePath) { return Self.forbidden }
      return Self.error(404, "Not Found", "The requested URL was not found on this server.")
    }
    guard entry.isReadable else {
      host.refuse(file: filePath)
      return Self.forbidden
    }
    if !entry.isFolder { return file(entry, filePath, &host) }
    guard path.hasSuffix("/") else {
      let target = "http://\(request.headers["Host"] ?? host.address)\(path)/"
      var answer = Self.error(
        301, "Moved Permanently", "The document has moved <a href=\"\(target)\">here</a>.")
      answer.headers.add("Location", target)
      return answer
    }
    for name in indexes {
      if let found = host.files.entry(at: filePath + "/" + name), !found.isFolder {
        if !found.isReadable { host.refuse(file: filePath + "/" + name) }
        return found.isReadable ? file(found, filePath + "/" + name, &host) : Self.forbidden
      }
    }
    guard system == "Unix" else {
      host.refuse(.missingFile(path: filePath + "/", index: indexes.first ?? ""))
      return Self.forbidden
    }
    let parent = path == "/" ? "" : "<li><a href=\"/\"> Parent Directory</a></li>\n"
    let items = host.files.list(filePath).map { name in
      let isFolder = host.files.entry(at: filePath + "/" + name)?.isFolder ?? false
      let shown = name + (isFolder ? "/" : "")
      return "<li><a href=\"\(URLPath.encoded(shown))\"> \(shown)</a></li>\n"
    }
    let title = "Index of \(path == "/" ? path : String(path.dropLast()))"
    return HTTPResponse(
      200,
      "<!DOCTYPE HTML PUBLIC \"-//W3C//DTD HTML 3.2 Final//EN\">\n<html>\n <head>\n  <title>\(title)</title>\n </head>\n <body>\n<h1>\(title)</h1>\n<ul>\(parent)\(items.joined())</ul>\n</body></html>\n",
      type: "text/html;charset=ISO-8859-1")
  }

  private func file(_ entry: ServerFile, _ path: String, _ host: inout ServerHost) -> HTTPResponse {
    if path.hasSuffix(".php") {
      host.compute(microseconds: PHP.work(of: entry.text))
      if !PHP.isSimple(entry.text) {
        host.report(ServerLimitations.languages["PHP", shownAs: "\(path) (PHP)"])
      }
      var answer = HTTPResponse(
        200, PHP.output(of: entry.text, host), type: "text/html; charset=UTF-8")
      answer.headers.add("X-Powered-By", "PHP/8.3.27")
      return answer
    }
    var answer = HTTPResponse(200, body: entry.bytes)
    answer.headers.add("Last-Modified", HTTPDate(entry.modified).header)
    answer.headers.add(
      "ETag",
      "\"\(String(entry.bytes.count, radix: 16))-\(String(entry.modified * 1_000_000, radix: 16))\""
    )
    answer.headers.add("Accept-Ranges", "bytes")
    if let type = MediaType.of(path) { answer.headers.add("Content-Type", type) }
    return answer
  }

  private static let forbidden = error(
    403, "Forbidden", "You don't have permission to access this resource.")

  private static func error(_ status: Int, _ title: String, _ text: String) -> HTTPResponse {
    var answer = HTTPResponse(
      status,
      "<!DOCTYPE HTML PUBLIC \"-//IETF//DTD HTML 2.0//EN\">\n<html><head>\n<title>\(status) \(title)</title>\n</head><body>\n<h1>\(title)</h1>\n<p>\(text)</p>\n</body></html>\n",
      type: "text/html; charset=iso-8859-1")
    answer.reason = title
    return answer
  }
}

/// Approximates simple PHP pages: it outputs the text outside the PHP tags and the string literals
/// of `echo`.
enum PHP {
  /// The CPU time of a page in microseconds; sixteen loop iterations take one microsecond.
  static func work(of page: String) -> Int64 {
    var work: Int64 = 500
    var rest = page
    while let start = rest.firstRange(of: "for (") {
      rest = String(rest[start.upperBound...])
      let bound = rest.drop { $0 != "<" }.drop { "<= ".contains($0) }.prefix { $0.isNumber }
      work = min(600_000_000, work + min(600_000_000, (Int64(bound) ?? .max) / 16))
    }
    return work
  }

  /// True when `output` prints what PHP would: the code calls no function and echoes no variable.
  static func isSimple(_ page: String) -> Bool {
    guard !page.contains("<?=") else { return false }
    return page.split(separator: "<?php", omittingEmptySubsequences: false).dropFirst().allSatisfy {
      var code = String($0.split(separator: "?>").first ?? "")
      for known in ["gethostname(", "for (", "sqrt("] { code = code.replacing(known, with: "") }
      return !code.contains("(")
        && !SQLDatabase.statements(code).contains { $0.contains("echo ") && $0.contains("$") }
    }
  }

  static func output(of page: String, _ host: ServerHost) -> String {
    var result = ""
    var rest = page[...]
    while let start = String(rest).firstRange(of: "<?php") {
      let text = String(rest)
      result += text[..<start.lowerBound]
      let code = String(text[start.upperBound...])
      let end = code.firstRange(of: "?>")
      result += printed(by: end.map { String(code[..<$0.lowerBound]) } ?? code, host)
      rest = end.map { code[$0.upperBound...] } ?? ""
    }
    return result + rest
  }

  private static func printed(by code: String, _ host: ServerHost) -> String {
    var result = ""
    for statement in SQLDatabase.statements(code) {
      guard let echo = statement.firstRange(of: "echo ") else { continue }
      var rest = statement[echo.upperBound...]
      while let first = rest.first {
        if first == "'" || first == "\"" {
          let text = String(rest.dropFirst().prefix { $0 != first })
          result += first == "\"" ? text.replacing("\\n", with: "\n") : text
          rest = rest.dropFirst(text.count + 2)
        } else if rest.hasPrefix("gethostname()") {
          result += host.hostName
          rest = rest.dropFirst(13)
        } else {
          rest = rest.dropFirst()
        }
      }
    }
    return result
  }
}

extension Apache: FileReadingServer {
  var fileSearches: [FileSearch] {
    // Include is not simulated, so any other configuration file may be one that a real server reads.
    [.configuration([configurationPath], folders: []), .pages(in: [root])]
  }
}
