import Files
import Messages

/// A request that nginx proxies to a backend.
package struct NginxForward: Hashable, Sendable {
  /// A name or an address.
  package let host: String
  package let port: Int
  package let isSecure: Bool
  package let request: HTTPRequest
}

/// The result of a proxied request.
package enum NginxBackendAnswer: Hashable, Sendable {
  case response(HTTPResponse)
  /// `111: Connection refused`, `113: No route to host`.
  case unreachable(String)
  case timeout(whileConnecting: Bool)
  /// The connection closed before a response.
  case closed
  /// The host name does not resolve.
  case unknownHost
  /// The backend does not support TLS.
  case notSecure
  /// All `worker_connections` are in use, because nginx proxies requests to itself.
  case noConnection
}

// Proxying: selects a backend, builds its request and converts its response.
extension NginxExchange {
  mutating func forward(to pass: String) -> Verdict {
    guard let url = NginxURL(text(pass)) else {
      logError("error", "invalid URL prefix in \"\(text(pass))\"")
      return .status(500)
    }
    target = url
    if let upstream = configuration.upstreams.first(where: { $0.name == url.host }) {
      candidates = balance.order(
        of: upstream, client: connection.client, key: text(upstream.hashKey ?? ""))
    } else {
      candidates = [url.authority]
    }
    return next(url, isFixed: !pass.contains("$"))
  }

  /// Forwards to the next untried backend. `isFixed` is false if `proxy_pass` contains variables.
  private mutating func next(_ url: NginxURL, isFixed: Bool = true) -> Verdict {
    guard !candidates.isEmpty else {
      if tried.isEmpty { logError("error", "no live upstreams while connecting to upstream") }
      return .status(502)
    }
    let address = candidates.removeFirst()
    if address.hasPrefix("unix:") { return ask(socket: address, url, isFixed) }
    guard let backendURL = NginxURL("http://" + address) else { return .status(502) }
    tried.append(address)
    let forward = NginxForward(
      host: backendURL.host, port: backendURL.port ?? (url.isSecure ? 443 : 80),
      isSecure: url.isSecure,
      request: backendRequest(url, isFixed))
    forwarded = forward
    return .forward(forward)
  }

  /// Proxies to a server block of the same configuration that listens on a Unix socket.
  private mutating func ask(socket: String, _ url: NginxURL, _ isFixed: Bool) -> Verdict {
    guard sockets < Self.socketLimit.count else {
      logError("alert", Self.socketLimit.text.english)
      return noConnection("upstream: \"\(socket)\"")
    }
    tried.append(socket)
    var inner = NginxExchange(
      backendRequest(url, isFixed), on: NginxConnection(client: "unix:", address: socket),
      configuration,
      now: now, machineName: machineName, version: version)
    inner.sockets = sockets + 1
    guard configuration.servers.contains(where: { $0.listens.contains { $0.address == socket } }),
      case .answer(let response) = inner.begin(ProgramFiles())
    else {
      logError("crit", "connect() to \(socket) failed (2: No such file or directory)")
      return .status(502)
    }
    return received(response, url)
  }

  private mutating func noConnection(_ upstreamField: String) -> Verdict {
    let text = "1024 worker_connections are not enough while connecting to upstream"
    logError("alert", text + "\u{0}" + upstreamField)
    return .status(500)
  }

  /// The limit on nested proxying through Unix sockets of the same nginx.
  private static let socketLimit = Limit(20, "Unix sockets in a row", "个连续的 Unix 套接字")

  /// Builds the request for the backend.
  private func backendRequest(_ url: NginxURL, _ isFixed: Bool) -> HTTPRequest {
    let tail = query.isEmpty ? "" : "?" + query
    var line = request.target
    if !url.path.isEmpty, !isFixed {
      line = url.path
    } else if !url.path.isEmpty {
      let rest = path.dropFirst(location?.name.count ?? 0)
      line = url.path + URLPath.encoded(String(rest)) + tail
    } else if isInternal || URLPath.parse(request.target)?.0 != path {
      line = URLPath.encoded(path) + tail
    }
    let version = settings.first("proxy_http_version") ?? "1.0"
    var result = HTTPRequest(method, line, version: "HTTP/\(version)", body: request.body)
    let overrides = settings["proxy_set_header"]
    let names = overrides.compactMap { $0.arguments.first?.lowercased() }
    if !names.contains("host") { result.headers.add("Host", url.authority) }
    if !names.contains("connection") { result.headers.add("Connection", "close") }
    for directive in overrides where directive.arguments.count > 1 {
      let value = text(directive.arguments[1])
      if !value.isEmpty { result.headers.add(directive.arguments[0], value) }
    }
    if !request.body.isEmpty { result.headers.add("Content-Length", "\(request.body.count)") }
    let dropped = [
      "host", "connection", "keep-alive", "transfer-encoding", "te", "expect", "upgrade",
      "content-length",
    ]
    for line in request.headers.lines {
      let name = line.name.lowercased()
      if !dropped.contains(name), !names.contains(name) {
        result.headers.add(line.name, line.value)
      }
    }
    return result
  }

  /// Handles a backend's response or failure, which may lead to the next backend.
  mutating func handleBackendResult(_ answer: NginxBackendAnswer) -> Verdict {
    guard let url = target, let forwarded else { return .status(502) }
    let scheme = url.isSecure ? "https" : "http"
    let upstreamField =
      "upstream: \"\(scheme)://\(forwarded.host):\(forwarded.port)\(forwarded.request.target)\""
    let problem: (text: String, status: Int)
    switch answer {
    case .response(let response): return received(response, url)
    case .unreachable(let reason):
      problem = ("connect() failed (\(reason)) while connecting to upstream", 502)
    case .timeout(let whileConnecting):
      let moment = whileConnecting ? "connecting to" : "reading response header from"
      problem = ("upstream timed out (110: Connection timed out) while \(moment) upstream", 504)
    case .closed:
      problem = (
        "upstream prematurely closed connection while reading response header from upstream", 502
      )
    case .notSecure:
      problem = (
        "SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream",
        502
      )
    case .unknownHost:
      logError("error", "\(forwarded.host) could not be resolved (3: Host not found)")
      return .status(502)
    case .noConnection: return noConnection(upstreamField)
    }
    logError("error", problem.text + "\u{0}" + upstreamField)
    if !candidates.isEmpty { return next(url) }
    return .status(problem.status)
  }

  private mutating func received(_ response: HTTPResponse, _ url: NginxURL) -> Verdict {
    upstreamResponse = response
    let retried = settings["proxy_next_upstream"].flatMap(\.arguments)
    if retried.contains("http_\(response.status)"), !candidates.isEmpty { return next(url) }
    if settings.isOn("proxy_intercept_errors"), response.status >= 300,
      settings["error_page"].contains(where: { $0.arguments.contains("\(response.status)") })
    {
      return .status(response.status)
    }
    var answer = response
    answer.version = "HTTP/1.1"
    answer.closes = false
    for name in ["Date", "Server", "X-Pad", "Connection", "Keep-Alive"] {
      answer.headers[name] = nil
    }
    for hidden in settings["proxy_hide_header"].flatMap(\.arguments) {
      answer.headers[hidden] = nil
    }
    if answer.headers["Content-Length"] == nil, response.status != 304, response.status != 204 {
      answer.headers["Transfer-Encoding"] = "chunked"
    } else {
      answer.headers["Transfer-Encoding"] = nil
    }
    if let redirectURL = answer.headers["Location"] {
      let new = redirected(redirectURL, url)
      ownsRedirection = new != redirectURL
      answer.headers["Location"] = new
    }
    return .respond(answer)
  }

  /// `proxy_redirect`: rewrites the backend's redirect target to a URL that the client can reach.
  private func redirected(_ redirectURL: String, _ url: NginxURL) -> String {
    let rules = settings["proxy_redirect"].map(\.arguments)
    if rules.contains(["off"]) { return redirectURL }
    for rule in rules where rule.count == 2 {
      if let rest = redirectURL.after(text(rule[0])) { return text(rule[1]) + rest }
    }
    // By default, the location's name replaces the URL of `proxy_pass`.
    guard rules.isEmpty || rules.contains(["default"]), !url.path.isEmpty, let location else {
      return redirectURL
    }
    let base = "\(url.isSecure ? "https" : "http")://\(url.authority)\(url.path)"
    return redirectURL.after(base).map { location.name + $0 } ?? redirectURL
  }
}
