import Simulation
import Wire

/// The kubelet's HTTP and TCP probes (`pkg/probe/http`, `pkg/probe/tcp`). A successful probe prints
/// nothing.
package enum KubeletProbe {
  /// The arguments are `kubelet ADDRESS PORT MICROSECONDS [PATH [HEADER...]]`.
  package static let tool = HostTool("kubelet") { host throws(Interruption) in
    let words = host.arguments
    guard words.count >= 4, let address = IPv4Address(parsing: words[1]),
      let port = UInt16(words[2]), let timeout = Int64(words[3])
    else { return 2 }
    let deadline = try host.now().microseconds + timeout
    let headers = Array(words.dropFirst(5))
    var path = words.count > 4 ? words[4] : nil
    for _ in 0..<redirectLimit {
      let remaining = max(0, deadline - (try host.now().microseconds))
      guard let next = try check(address, port, remaining, path, headers, &host) else { return 0 }
      path = next
    }
    throw host.fail(tooManyRedirects(path ?? ""))
  }

  /// How a probe failed, which the kubelet decodes from the exit status: 1 to 5 for the plain
  /// cases, or 1000 plus the HTTP status.
  package enum Failure: Hashable, Sendable {
    case other, unreachable, late, notTLS, notHTTP
    case response(Int)

    private static let plain: [Failure] = [.other, .unreachable, .late, .notTLS, .notHTTP]
    private static let firstResponse: Int = 1_000

    package init(status: Int32) {
      self = Self.plain.first { $0.status == status } ?? .response(Int(status) - Self.firstResponse)
    }

    package var status: Int32 {
      if case .response(let code) = self {
        return Int32(clamping: Self.firstResponse + min(code, 999))
      }
      return Int32(1 + (Self.plain.firstIndex(of: self) ?? 0))
    }
  }

  /// What an HTTP response means to the kubelet.
  package enum Verdict {
    case passed
    case failed(Failure, String)
    /// The probe must follow a redirect to this path on the same server.
    case redirected(String)
  }

  package static let redirectLimit: Int = 10

  package static func tooManyRedirects(_ path: String) -> String {
    "Get \"\(path)\": stopped after \(redirectLimit) redirects"
  }

  /// Each header is `Name: value`. It replaces the default of the same name, and an empty one
  /// removes it.
  package static func request(_ path: String, to authority: String, headers: [String]) -> [UInt8] {
    let defaults = HTTPHead.defaults(
      ["Host: \(authority)", "User-Agent: kube-probe/1.32", "Accept: */*"], notIn: headers)
    let lines = ["GET \(path) HTTP/1.1"] + defaults + headers.filter { !$0.hasSuffix(": ") }
    return HTTPHead(lines: lines + ["Connection: close"]).text.bytes
  }

  /// - Parameter origin: The scheme, host and port of the request, as in a URL.
  package static func verdict(on response: [UInt8], origin: String, path: String) -> Verdict {
    let prefix = "Get \"\(origin)\(path)\": "
    if response.isEmpty { return .failed(.other, prefix + "EOF") }
    let head = HTTPHead(response)
    guard let status = head.status?.code else {
      return .failed(
        .notHTTP, prefix + "net/http: HTTP/1.x transport connection broken: malformed HTTP response"
      )
    }
    guard (200..<400).contains(status) else {
      return .failed(.response(status), "HTTP probe failed with statuscode: \(status)")
    }
    guard [301, 302, 303, 307, 308].contains(status),
      var target = head.headers["Location"]?[...]
    else { return .passed }
    for start in [origin, origin.hasSuffix(":80") ? String(origin.dropLast(3)) : origin]
    where target.hasPrefix(start + "/") {
      target = target.dropFirst(start.count)
    }
    return target.hasPrefix("/") && !target.hasPrefix("//") ? .redirected(String(target)) : .passed
  }

  /// Runs one probe, and returns the path that it is redirected to, if any. A nil `path` means a
  /// TCP probe.
  private static func check(
    _ address: IPv4Address, _ port: UInt16, _ timeout: Int64, _ path: String?, _ headers: [String],
    _ host: inout HostSystem
  ) throws(Interruption) -> String? {
    let start = try host.now().microseconds
    let authority = "\(address):\(port)"
    let socket = try host.socket(.tcp)
    let prefix = path.map { "Get \"http://\(authority)\($0)\": " } ?? ""
    if let reason = try host.connect(socket, address, port, timeoutMicroseconds: timeout) {
      try host.close(socket)
      if reason == .timedOut {
        throw host.fail(
          prefix + (path == nil ? "dial tcp \(authority): i/o timeout" : late),
          status: (path == nil ? Failure.unreachable : .late).status)
      }
      let detail = reason.text.prefix(1).lowercased() + reason.text.dropFirst()
      throw host.fail(
        prefix + "dial tcp \(authority): connect: \(detail)", status: Failure.unreachable.status)
    }
    guard let path else {
      try host.close(socket)
      return nil
    }
    _ = try host.send(socket, request(path, to: authority, headers: headers))
    let answer = try host.receive(
      socket, timeoutMicroseconds: max(0, timeout - (try host.now().microseconds - start)))
    try host.close(socket)
    switch answer {
    case .bytes(let bytes):
      switch verdict(on: bytes, origin: "http://" + authority, path: path) {
      case .passed: return nil
      case .failed(let failure, let message): throw host.fail(message, status: failure.status)
      case .redirected(let next): return next
      }
    case .failure(let reason, _):
      let detail = reason.text.prefix(1).lowercased() + reason.text.dropFirst()
      throw host.fail(prefix + "read: \(detail)")
    default: throw host.fail(prefix + late, status: Failure.late.status)
    }
  }

  package static let late =
    "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
}
