import Resources
import Servers

/// The nginx configuration that ingress-nginx generates from Ingresses.
///
/// A Prefix becomes two locations, `= /foo` and `/foo/`, so that `/foobar` is no match; an Exact one wins over both.
package struct IngressConfiguration: Sendable {
  /// A backend as nginx knows it: its addresses, by `NAMESPACE-SERVICE-PORT`.
  package struct Backend: Hashable, Sendable {
    package let name: String
    package let addresses: [String]

    package init(name: String, addresses: [String]) {
      self.name = name
      self.addresses = addresses
    }
  }

  private struct Location {
    /// `/foo/`, `= /foo`, `~* "^/foo"`.
    let place: String
    let path: String
    let ingress: String
    let backend: String
    var rewrite = ""
    /// True when the rule matches the path exactly, not as a prefix.
    var isExact = false
  }

  private struct Server {
    let host: String
    var locations: [Location] = []
    var certificate: IngressCertificate?
    /// True when every path is a regular expression; one rewrite or `use-regex` turns this on for the whole host.
    var usesExpressions = false
    var redirectsToTLS = false
  }

  private var servers: [Server] = [Server(host: "_")]
  private var backends: [Backend] = []
  private let find: @Sendable (IngressService, String) -> Backend
  private let certificate: CertificateChoice

  /// The certificate of a host; nil where its Ingress speaks of none.
  package typealias CertificateChoice =
    @Sendable (_ host: String, Object<Ingress>) -> IngressCertificate?

  /// - Parameter find: the backend of a Service in a namespace; one without addresses answers 503.
  package init(
    _ ingresses: [Object<Ingress>],
    certificate: @escaping CertificateChoice = { $1.spec.tls.isEmpty ? nil : IngressCertificate() },
    find: @escaping @Sendable (IngressService, _ namespace: String) -> Backend
  ) {
    (self.find, self.certificate) = (find, certificate)
    // The oldest has the say where two name the same path.
    for ingress in ingresses { add(ingress) }
  }

  private static let prefix = "nginx.ingress.kubernetes.io/"

  /// True when an Ingress names one of the controller's classes, by field or by the older annotation.
  package static func selects(_ ingress: Object<Ingress>, classes: [String]) -> Bool {
    let old = ingress.metadata.annotations["kubernetes.io/ingress.class"]
    return (ingress.spec.ingressClassName ?? old).map(classes.contains) ?? false
  }

  private mutating func add(_ ingress: Object<Ingress>) {
    func annotation(_ name: String) -> String? { ingress.metadata.annotations[Self.prefix + name] }
    let (spec, namespace) = (ingress.spec, ingress.namespace)
    let rewrite = annotation("rewrite-target") ?? ""
    let usesExpressions = !rewrite.isEmpty || annotation("use-regex") == "true"
    if let service = spec.defaultBackend?.service {
      let name = keep(find(service, namespace))
      // The default backend serves requests that match no host and no path of any Ingress.
      put(Location(place: "/", path: "/", ingress: ingress.name, backend: name), on: "_")
    }
    for rule in spec.rules {
      let host = rule.host.isEmpty ? "_" : rule.host
      let place = self.place(of: host)
      if usesExpressions { servers[place].usesExpressions = true }
      // The oldest Ingress that has one decides for the host.
      if !rule.host.isEmpty, servers[place].certificate == nil,
        let chosen = certificate(rule.host, ingress)
      {
        servers[place].certificate = chosen
        servers[place].redirectsToTLS = annotation("ssl-redirect") != "false"
      }
      if annotation("force-ssl-redirect") == "true" { servers[place].redirectsToTLS = true }
      for path in rule.http?.paths ?? [] {
        guard let service = path.backend.service else { continue }
        let name = keep(find(service, namespace))
        let text = path.path.isEmpty ? "/" : path.path
        for place in Self.places(text, path.pathType ?? "ImplementationSpecific") {
          put(
            Location(
              place: place, path: text, ingress: ingress.name, backend: name, rewrite: rewrite,
              isExact: path.pathType == "Exact"),
            on: host)
        }
      }
    }
  }

  private static func places(_ path: String, _ type: String) -> [String] {
    switch type {
    case "Exact": return ["= " + path]
    case "Prefix" where path != "/":
      let bare = path.hasSuffix("/") ? String(path.dropLast()) : path
      return [bare + "/", "= " + bare]
    default: return [path]
    }
  }

  private mutating func place(of host: String) -> Int {
    if let place = servers.firstIndex(where: { $0.host == host }) { return place }
    servers.append(Server(host: host))
    return servers.count - 1
  }

  private mutating func put(_ location: Location, on host: String) {
    let server = place(of: host)
    guard let old = servers[server].locations.firstIndex(where: { $0.place == location.place })
    else { return servers[server].locations.append(location) }
    // An exact match replaces a prefix match of the same path.
    if location.isExact, !servers[server].locations[old].isExact {
      servers[server].locations[old] = location
    }
  }

  private mutating func keep(_ backend: Backend) -> String {
    if !backends.contains(where: { $0.name == backend.name }) { backends.append(backend) }
    return backend.name
  }

  // MARK: Text

  /// The file `/etc/nginx/nginx.conf`.
  package var text: String {
    var text = NginxText(indent: "\t")
    for line in [
      "# Configuration checksum: none", "daemon off;", "worker_processes 4;",
      "pid /tmp/nginx/nginx.pid;", "error_log /var/log/nginx/error.log notice;",
      "events { worker_connections 16384; }",
    ] { text.line(line) }
    text.block("http") { text in
      for line in [
        "server_tokens off;", "default_type text/html;", "access_log /var/log/nginx/access.log;",
        "proxy_http_version 1.1;", "http2 on;",
      ] { text.line(line) }
      text.block("map $scheme $hsts") {
        $0.line("https \"max-age=31536000; includeSubDomains\";")
        $0.line("default \"\";")
      }
      for backend in backends where !backend.addresses.isEmpty {
        text.upstream(backend.name, backend.addresses)
      }
      for server in servers { write(server, &text) }
    }
    return text.text
  }

  private func write(_ server: Server, _ text: inout NginxText) {
    let isDefault = server.host == "_"
    text.line("## start server \(server.host)")
    text.block("server") { text in
      text.line("server_name \(Self.name(of: server.host));")
      text.line("listen 80\(isDefault ? " default_server" : "");")
      text.line("listen 443\(isDefault ? " default_server" : "") ssl;")
      for line in server.certificate?.warnings ?? [] { text.line(IngressNginx.warning + line) }
      for name in ["ssl_certificate", "ssl_certificate_key"] {
        text.line("\(name) \(server.certificate?.path ?? IngressFiles.fake);")
      }
      if server.certificate != nil {
        text.line("add_header Strict-Transport-Security $hsts always;")
      }
      if server.redirectsToTLS {
        text.line("if ($scheme = http) { return 308 https://$host$request_uri; }")
      }
      writeLocations(of: server, &text)
    }
    text.line("## end server \(server.host)")
  }

  private func writeLocations(of server: Server, _ text: inout NginxText) {
    // Expressions are tried in order: the longest path has to come first.
    let locations =
      server.usesExpressions
      ? server.locations.enumerated().sorted { one, other in
        let (left, right) = (one.element.path.utf8.count, other.element.path.utf8.count)
        return left == right ? one.offset < other.offset : left > right
      }.map(\.element) : server.locations
    var seen: [String] = []
    for location in locations {
      let place = server.usesExpressions ? "~* \"^\(location.path)\"" : location.place
      guard !seen.contains(place) else { continue }
      seen.append(place)
      write(location, at: place, &text)
    }
    if server.locations.contains(where: { $0.place == "/" }) { return }
    // A request that matches no path of the host goes to the default backend, or gets 404 without one.
    let usual = server.host == "_" ? nil : servers[0].locations.first { $0.place == "/" }
    if let usual {
      write(usual, at: "/", &text)
    } else {
      text.line("location / { return 404; }")
    }
  }

  /// A star stands for one label of the name, and not for several.
  private static func name(of host: String) -> String {
    guard host.hasPrefix("*.") else { return host }
    return "~^(?<subdomain>[\\w-]+)" + host.dropFirst().replacing(".", with: "\\.") + "$"
  }

  private func write(_ location: Location, at place: String, _ text: inout NginxText) {
    let isAlive = backends.contains { $0.name == location.backend && !$0.addresses.isEmpty }
    text.block("location " + place) {
      $0.line("set $ingress_name \"\(location.ingress)\";")
      $0.line("set $proxy_upstream_name \"\(location.backend)\";")
      guard isAlive else { return $0.line("return 503;") }
      if !location.rewrite.isEmpty {
        $0.line("rewrite \"(?i)\(location.path)\" \(location.rewrite) break;")
      }
      for (name, value) in Self.headers { $0.line("proxy_set_header \(name) \(value);") }
      $0.line("proxy_pass http://\(location.backend);")
    }
  }

  private static let headers = [
    ("Host", "$http_host"), ("X-Request-ID", "$request_id"), ("X-Real-IP", "$remote_addr"),
    ("X-Forwarded-For", "$remote_addr"), ("X-Forwarded-Host", "$http_host"),
    ("X-Forwarded-Port", "$server_port"), ("X-Forwarded-Proto", "$scheme"),
    ("X-Forwarded-Scheme", "$scheme"), ("X-Scheme", "$scheme"),
  ]
}
