import Simulation
import TLS
import Tree
import Wire

/// curl 7.88 for http and https URLs.
struct Curl {
  static let tool = HostTool("curl") { host throws(Interruption) in
    var options = try CurlOptions(&host)
    var status: Int32 = 0
    var previous: String?
    repeat {
      if status == 0, options.url == previous {
        host.report(NetworkToolLimitations.differences["curl URL URL"])
      }
      previous = options.url
      var curl = Curl(options: options, start: try host.now())
      do throws(Interruption) { status = try curl.run(&host) } catch {
        guard case .exited(let failure) = error else { throw error }
        status = failure
        if !options.url.isEmpty { try curl.writeOut(curl.lastAnswer, size: 0, &host) }
      }
    } while options.advance()
    return status
  }

  let options: CurlOptions
  let start: Instant
  /// The variables of `--write-out` that describe the connection.
  var variables: [(name: String, value: String)] = []
  private var lastAnswer: CurlAnswer?

  private init(options: CurlOptions, start: Instant) {
    self.options = options
    self.start = start
  }

  private mutating func run(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    guard !options.url.isEmpty else {
      throw host.fail(
        "curl: no URL specified!\ncurl: try 'curl --help' or 'curl --manual' for more information",
        status: 2)
    }
    if options.url.split(separator: "[").dropFirst().contains(where: {
      $0.prefix { $0 != "]" }.contains { "-:".contains($0) }
    }) {
      host.report(
        NetworkToolLimitations.differences["curl URL[RANGE]", shownAs: "curl " + options.url])
    }
    for (name, port, address) in options.addresses {
      logVerbose("Added \(name):\(port):\(address) to DNS cache", &host)
    }
    var url = options.url
    var method = options.method
    for _ in 0...50 {
      let parts = Self.split(url, keepsDots: options.keepsDots)
      let answer = try fetch(parts, method, &host)
      try answer.requireSimulated(by: "curl", &host)
      lastAnswer = answer
      guard options.followsRedirects, let location = answer.location,
        (300..<400).contains(answer.status)
      else {
        return try show(answer, &host)
      }
      if options.showsHead || options.onlyHead, options.output ?? "-" == "-" {
        host.print(answer.head.text, terminator: "")
      }
      url = location.hasPrefix("/") ? parts.origin + location : location
      // Only 307 and 308 repeat the request with the same method.
      if method == "POST", answer.status < 304 { method = "GET" }
      logVerbose("Issue another request to this URL: '\(url)'", &host)
    }
    throw fail(&host, 47, "Maximum (50) redirects followed")
  }

  /// Sends one request and receives its response.
  private mutating func fetch(
    _ parts: Parts, _ method: String, _ host: inout HostSystem
  ) throws(Interruption) -> CurlAnswer {
    guard parts.scheme == "http" || parts.scheme == "https" else {
      host.report(
        NetworkToolLimitations.differences[
          "curl with other protocols", shownAs: "curl \(parts.scheme)://"])
      throw .exited(1)
    }
    var channel = Channel(try connect(parts, &host))
    if parts.scheme == "https" { try secure(&channel, parts, &host) }
    let request = request(parts, method, channel.session, &host)
    if let reason = try channel.send(request, &host) {
      throw fail(&host, 55, "Send failure: \(reason.text)")
    }
    let answer: CurlAnswer = try answer(&channel, parts, &host)
    host.stages.status = answer.status
    return answer
  }

  private mutating func connect(
    _ parts: Parts, _ host: inout HostSystem
  ) throws(Interruption) -> SocketID {
    let preresolved = options.addresses.last {
      $0.name == parts.host.lowercased() && $0.port == parts.port
    }
    if preresolved != nil { logVerbose("Hostname \(parts.host) was found in DNS cache", &host) }
    var found = preresolved?.address
    let limit: Int64? = [options.connectTimeout, options.maxTime].compactMap { $0 }.min()
    let deadline: Int64? = limit.flatMap { $0 > 0 ? start.microseconds +| $0 : nil }
    variables = [("url_effective", parts.origin + parts.path)]
    host.stages = RequestStages(parts.host)
    host.stages.address = found
    if found == nil { found = try host.resolve(parts.host, deadline: deadline) }
    guard let address = found else {
      let now: Int64 = try host.now().microseconds
      if let deadline, now >= deadline {
        let elapsed: Int64 = (now - start.microseconds) / 1000
        throw fail(&host, 28, "Resolving timed out after \(elapsed) milliseconds")
      }
      throw fail(&host, 6, "Could not resolve host: \(parts.host)")
    }
    let socket = try host.socket(.tcp)
    let begin = try host.now()
    logVerbose("  Trying \(address):\(parts.port)...", &host)
    let timeout = limit ?? 300_000_000
    if let reason = try host.connect(socket, address, parts.port, timeoutMicroseconds: timeout) {
      let elapsed = (try host.now().microseconds - begin.microseconds) / 1000
      if reason == .timedOut, options.connectTimeout != nil || options.maxTime != nil {
        throw fail(&host, 28, "Connection timed out after \(elapsed) milliseconds")
      }
      throw fail(
        &host, reason == .timedOut ? 28 : 7,
        "Failed to connect to \(parts.host) port \(parts.port) after \(elapsed) ms: \(reason == .timedOut ? "Connection timed out" : "Couldn't connect to server")"
      )
    }
    let connected = try host.now().microseconds
    logVerbose("Connected to \(parts.host) (\(address)) port \(parts.port) (#0)", &host)
    variables = [
      ("remote_ip", "\(address)"), ("remote_port", "\(parts.port)"),
      ("url_effective", parts.origin + parts.path),
      ("time_namelookup", Self.seconds(begin.microseconds - start.microseconds)),
      ("time_connect", Self.seconds(connected - start.microseconds)),
    ]
    return socket
  }

  // MARK: Requests

  /// Encodes the request in the negotiated HTTP version, and logs it for `-v`.
  private func request(
    _ parts: Parts, _ method: String, _ session: SecureSession?, _ host: inout HostSystem
  ) -> [UInt8] {
    let isHTTP2 = session?.application == "h2"
    let hostHeader = options.headers.first { $0.lowercased().hasPrefix("host:") }
    let name = hostHeader.map { String($0.dropFirst(5)).trimmed } ?? parts.authority
    let body = method == "GET" && options.method == "POST" ? nil : options.body
    var lines = (parts.user.map { [Self.authorization($0)] } ?? [])
    lines += ["User-Agent: " + options.agent, "Accept: */*"]
    lines = HTTPHead.defaults(lines, notIn: options.headers)
    lines += options.headers.filter { !$0.lowercased().hasPrefix("host:") && !$0.hasSuffix(":") }
    if let body {
      lines.append("Content-Length: \(body.bytes.count)")
      lines += HTTPHead.defaults(
        ["Content-Type: application/x-www-form-urlencoded"], notIn: options.headers)
    }
    if isHTTP2 {
      lines = lines.map { $0.prefix { $0 != ":" }.lowercased() + $0.drop { $0 != ":" } }
    }
    lines = ["\(method) \(parts.path) HTTP/\(isHTTP2 ? "2" : "1.1")", "Host: \(name)"] + lines
    guard isHTTP2 else {
      show(lines, &host)
      return (HTTPHead(lines: lines).text + (body ?? "")).bytes
    }
    let head = [
      (":method", method), (":path", parts.path), (":scheme", parts.scheme), (":authority", name),
    ]
    let fields = head + HTTPHead(lines: lines).headers.lines.dropFirst().map { ($0.name, $0.value) }
    logVerbose("using HTTP/2", &host)
    for (name, value) in fields { logVerbose("h2h3 [\(name): \(value)]", &host) }
    logVerbose("Using Stream ID: 1 (easy handle 0x55f7217a82b0)", &host)
    show(lines, &host)
    return HTTP2Message(fields, body: (body ?? "").bytes).bytes
  }

  private func show(_ lines: [String], _ host: inout HostSystem) {
    if options.isVerbose { for line in lines + [""] { host.printError("> \(line)") } }
  }

  // MARK: Messages

  /// Prints an informational line if `-v` is set.
  func logVerbose(_ text: String, _ host: inout HostSystem) {
    if options.isVerbose { host.printError("* \(text)") }
  }

  /// Prints an error unless `-s` hides it, and returns the exit to throw.
  func fail(_ host: inout HostSystem, _ status: Int32, _ text: String) -> Interruption {
    if options.isSilent, !options.showsErrors { return .exited(status) }
    return host.fail("curl: (\(status)) \(text)", status: status)
  }
}

extension Curl {
  /// A URL with the defaults of an HTTP client.
  struct Parts {
    var scheme = "http"
    var host = ""
    var port: UInt16 = 80
    var path = "/"
    /// True if the port is not the scheme's default.
    var hasPort = false
    /// `NAME:PASSWORD` before the host.
    var user: String?

    /// The value of the Host header.
    var authority: String { host + (hasPort ? ":\(port)" : "") }
    var origin: String { "\(scheme)://\(authority)" }
  }

  static func authorization(_ user: String) -> String {
    "Authorization: Basic " + Base64.encoded(user.bytes)
  }

  static func split(_ url: String, keepsDots: Bool = false) -> Parts {
    let parsed = URLParts(url)
    let defaultPort: UInt16 = parsed.scheme == "https" ? 443 : 80
    let port: UInt16 = parsed.port.flatMap { UInt16($0) } ?? defaultPort
    return Parts(
      scheme: parsed.scheme ?? "http", host: parsed.host, port: port,
      path: keepsDots && !parsed.path.isEmpty ? parsed.target : parsed.requestTarget,
      hasPort: port != defaultPort, user: parsed.user)
  }
}
