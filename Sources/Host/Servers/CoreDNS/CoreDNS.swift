import Files
import Messages
import Tree

/// The CoreDNS process: it loads and reloads its Corefile and serves its HTTP endpoints. The world answers DNS queries
/// from `corefile`, because they depend on the cluster's Services.
package struct CoreDNS: Server {
  package private(set) var corefile: Corefile
  /// The responses in the `cache` plugin, oldest first.
  package var cached: [CachedResponse] = []
  private let path: String
  private var text: String
  private var checkedAt: Int64

  package struct CachedResponse: Sendable {
    package let name: String
    package let type: UInt16
    package let bytes: [UInt8]
    /// In seconds since 1970.
    package let expires: Int64

    package init(name: String, type: UInt16, bytes: [UInt8], expires: Int64) {
      self.name = name
      self.type = type
      self.bytes = bytes
      self.expires = expires
    }
  }

  package static var isStateful: Bool { true }
  package func opensFiles(at seconds: Int64) -> Bool { isReloadDue(at: seconds) }

  /// The Corefile for a pod that has none, so that a lesson can add cluster DNS with one
  /// Deployment.
  private static let clusterDefault: String = """
    .:53 {
      health
      ready
      prometheus
      kubernetes cluster.local in-addr.arpa {
        pods insecure
        fallthrough in-addr.arpa
        ttl 30
      }
      forward . 8.8.8.8
      loadbalance
    }
    """

  package init(_ host: inout ServerHost) throws(ServerHalt) {
    let words = host.arguments.dropFirst().flatMap { $0.split(separator: "=", maxSplits: 1) }
      .map { $0.hasPrefix("--") ? String($0.dropFirst()) : String($0) }
    let release = host.release.hasPrefix("v") ? host.release.dropFirst() : "1.11.3"
    let version = "CoreDNS-\(release)\nlinux/amd64, go1.21.11, a6338e9"
    if words.contains("-version") {
      host.print(version)
      throw .exit(0)
    }
    let configuredPath = words.drop { $0 != "-conf" }.dropFirst().first
    path = configuredPath ?? "Corefile"
    checkedAt = host.time.seconds
    if let found = try? host.read(FilePath.absolute(path, in: host.folder)) {
      text = found
    } else if configuredPath == nil {
      let isInCluster = host.variables["KUBERNETES_SERVICE_HOST"] != nil
      text = isInCluster ? Self.clusterDefault : ".:53 {\nwhoami\nlog\n}"
    } else {
      host.print(
        "loading Caddyfile via flag: open \(path): no such file or directory", isError: true)
      host.failToOpen(FilePath.absolute(path, in: host.folder))
      throw .exit(1)
    }
    do throws(CorefileError) { corefile = try Self.load(text, path, &host) } catch {
      host.print(error.text, isError: true)
      host.reject(file: path, error.text)
      throw .exit(1)
    }
    for port in corefile.servers.map(\.port) + corefile.httpEndpoints.map(\.port) {
      _ = host.listen(port)
    }
    for server in corefile.servers { host.print("\(server.zone).:\(server.port)") }
    host.print(version)
    try detectLoop(&host)
  }

  private static func load(
    _ text: String, _ path: String, _ host: inout ServerHost
  ) throws(CorefileError) -> Corefile {
    let corefile = try Corefile(text, path: path) {
      try? host.read(FilePath.absolute($0, in: host.folder))
    }
    for limitation in corefile.limitations { host.report(limitation) }
    return corefile
  }

  /// The `loop` plugin exits when its own probe query comes back.
  private func detectLoop(_ host: inout ServerHost) throws(ServerHalt) {
    for server in corefile.servers where server.detectsLoops {
      let forward = server.forwards.first {
        Corefile.zone(of: server.zone, among: [$0.zone]) != nil
      }
      let selfUpstream = forward?.upstreams.first { address, port in
        port == server.port
          && (address.hasPrefix("127.") || [host.address, Self.serviceAddress].contains(address))
      }
      guard let selfUpstream else { continue }
      let source = selfUpstream.address.hasPrefix("127.") ? "127.0.0.1" : host.address
      let suffix = server.zone.isEmpty ? "" : server.zone + "."
      host.print(
        "[FATAL] plugin/loop: Loop (\(source):55953 -> :\(server.port)) detected for zone \"\(server.zone).\", see https://coredns.io/plugins/loop#troubleshooting. Query: \"HINFO 4547991504243258144.3688648895315093531.\(suffix)\""
      )
      host.failure = .setting(
        .file("/etc/coredns/Corefile"),
        Text(
          "forwards DNS queries to itself, so the loop plugin stops it",
          "把 DNS 查询转发给了自己，因此被 loop 插件终止"),
        fix: Text(
          "Point forward in the Corefile, or the resolv.conf that it names, at an upstream server",
          "让 Corefile 中的 forward（或它引用的 resolv.conf）指向上游服务器"))
      throw .exit(1)
    }
  }

  /// The ClusterIP of the kube-dns Service.
  package static let serviceAddress: String = "10.96.0.10"

  /// True if the `reload` plugin is due to check the file. The check runs on the next request.
  package func isReloadDue(at seconds: Int64) -> Bool {
    corefile.reloadSeconds.map { seconds - checkedAt >= $0 } ?? false
  }

  private mutating func reload(_ host: inout ServerHost) throws(ServerHalt) {
    checkedAt = host.time.seconds
    guard let new = try? host.read(FilePath.absolute(path, in: host.folder)), new != text else {
      return
    }
    text = new
    host.print("[INFO] Reloading")
    do throws(CorefileError) { corefile = try Self.load(new, path, &host) } catch {
      host.print("[ERROR] Restart failed: \(error.text)")
      return host.print("[ERROR] plugin/reload: Corefile changed but reload failed: \(error.text)")
    }
    cached = []
    host.print("[INFO] Reloading complete")
    try detectLoop(&host)
  }

  package mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    if signal == "USR1" { try reload(&host) }
    if ["TERM", "INT", "QUIT"].contains(signal) { throw .exit(0) }
  }

  package mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    if isReloadDue(at: host.time.seconds) { try reload(&host) }
    guard let page = corefile.httpEndpoints.first(where: { $0.port == request.port }) else {
      return .bytes([], closes: true)
    }
    var endpoint = Endpoint(path: page.path)
    return try endpoint.answer(request, &host)
  }

  package func passes(_ probe: HealthProbe, at seconds: Int64) -> Bool {
    guard !probe.isSecure, !isReloadDue(at: seconds) else { return false }
    let page = corefile.httpEndpoints.first { $0.port == probe.port }
    return page?.path == probe.path && CorefileLimitations.endpoints[probe.path] == nil
  }

  private struct Endpoint: HTTPHandler {
    let path: String

    init(path: String) { self.path = path }
    init(_ host: inout ServerHost) throws(ServerHalt) { throw .exit(127) }

    mutating func answer(
      to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
    ) throws(ServerHalt) -> HTTPResponse {
      guard request.path == path else { return HTTPResponse(404, "404 page not found\n") }
      host.report(CorefileLimitations.endpoints[path])
      return HTTPResponse(200, path == "/metrics" ? "" : "OK")
    }
  }
}
