import Resources
import Simulation
import Tree

/// The files that NGINX Gateway Fabric gives to the nginx of a Gateway (`internal/controller/nginx/config`).
struct GatewayConfiguration: Sendable {
  static let folder = "/etc/nginx/conf.d/"
  /// The upstream of backends that cannot be used: it answers 500.
  private static let invalid = "invalid-backend-ref"
  /// The address of a server that answers everything with one status: 503 stands in for a backend without a ready pod.
  private static func socket(_ status: Int) -> String {
    "unix:/var/run/nginx/nginx-\(status)-server.sock"
  }

  private let hosts: [GatewayHost]
  private let listeners: [GatewayListener]
  /// The addresses behind a backend; none where no pod is ready.
  private let addresses: @Sendable (GatewayRoute.Backend) -> [String]

  init(
    _ gateway: GatewayGraph.Gateway, _ routes: [GatewayRoute],
    addresses: @escaping @Sendable (GatewayRoute.Backend) -> [String]
  ) {
    hosts = GatewayHost.all(of: gateway, routes)
    listeners = gateway.listeners.filter(\.isValid)
    self.addresses = addresses
  }

  /// The Secrets whose certificates it names.
  var certificates: [ObjectKey] {
    listeners.compactMap(\.certificate).reduce(into: []) { all, key in
      if !all.contains(key) { all.append(key) }
    }
  }

  static func path(ofCertificate key: ObjectKey) -> String {
    "/etc/nginx/secrets/ssl_keypair_\(key.namespace)_\(key.name).pem"
  }

  private var choices: [GatewayHost.Choice] { hosts.flatMap(\.paths).flatMap(\.choices) }

  // MARK: http.conf

  /// `/etc/nginx/conf.d/http.conf`.
  var text: String {
    var text = NginxText()
    text.line("http2 on;")
    text.block("map $http_host $gw_api_compliant_host") {
      $0.line("'' $host;")
      $0.line("default $http_host;")
    }
    text.block("map $http_upgrade $connection_upgrade") {
      $0.line("default upgrade;")
      $0.line("'' close;")
    }
    text.block("server") {
      $0.line("listen 8081;")
      $0.block("location = /readyz") {
        $0.line("access_log off;")
        $0.line("return 200;")
      }
    }
    writeMaps(&text)
    text.line("js_preload_object matches from \(Self.folder)matches.json;")
    for (number, host) in hosts.enumerated() { write(host, number, &text) }
    writeDefaults(&text)
    for status in [503, 500] {
      text.block("server") {
        $0.line("listen \(Self.socket(status));")
        $0.line("access_log off;")
        $0.line("return \(status);")
      }
    }
    writeBackends(&text)
    return text.text
  }

  /// Header values of the client's, to which those of a filter are added.
  private func writeMaps(_ text: inout NginxText) {
    var names: [String] = []
    for choice in choices {
      for header in GatewayFilters(choice.rule.filters).added where !names.contains(header.safeName)
      {
        names.append(header.safeName)
      }
    }
    for name in names {
      text.block("map ${http_\(name)} $\(name)_header_var") {
        $0.line("default '';")
        $0.line("~.* ${http_\(name)},;")
      }
    }
  }

  /// A default server for each port: it answers requests for unknown hosts.
  private func writeDefaults(_ text: inout NginxText) {
    var ports: [Int64] = []
    for listener in listeners where !ports.contains(listener.port) {
      ports.append(listener.port)
      text.block("server") {
        if listener.certificate != nil {
          $0.line("listen \(listener.port) ssl default_server;")
          $0.line("ssl_reject_handshake on;")
        } else {
          $0.line("listen \(listener.port) default_server;")
          $0.line("default_type text/html;")
          $0.line("return 404;")
        }
      }
    }
  }

  private func writeBackends(_ text: inout NginxText) {
    var seen: [String] = []
    for backend in choices.flatMap(\.rule.backends)
    where backend.isValid && !seen.contains(backend.name) {
      seen.append(backend.name)
      let found = addresses(backend)
      text.upstream(
        backend.name, found.isEmpty ? [Self.socket(503)] : found,
        options: ["random two least_conn", "zone \(backend.name) 512k"])
    }
    text.upstream(Self.invalid, [Self.socket(500)])
    for choice in choices where choice.rule.backends.count > 1 && !seen.contains(choice.group) {
      seen.append(choice.group)
      text.block("split_clients $request_id $\(Self.variable(choice.group))") {
        Self.writeShares(of: choice.rule.backends, &$0)
      }
    }
  }

  /// The shares in hundredths of a percent, rounded down; the last one has what is left.
  private static func writeShares(of backends: [GatewayRoute.Backend], _ text: inout NginxText) {
    let total: Int64 = backends.reduce(0) { $0 +| $1.weight }
    guard total > 0 else { return text.line("100% \(invalid);") }
    var left: Int64 = 10_000
    for (place, backend) in backends.enumerated() {
      let share =
        place == backends.count - 1 ? left : backend.weight.multiplied(by: 10_000, dividedBy: total)
      left -= share
      let fraction = String(share % 100 + 100).dropFirst()
      let line = "\(share / 100).\(fraction)% \(backend.isValid ? backend.name : invalid);"
      text.line(share == 0 ? "# " + line : line)
    }
  }

  private static func variable(_ name: String) -> String { name.replacing("-", with: "_") }

  // MARK: Locations

  private func write(_ host: GatewayHost, _ number: Int, _ text: inout NginxText) {
    text.block("server") { text in
      if let certificate = host.certificate {
        let path = Self.path(ofCertificate: certificate)
        text.line("listen \(host.port) ssl;")
        text.line("ssl_certificate \(path);")
        text.line("ssl_certificate_key \(path);")
        text.block("if ($ssl_server_name != $host)") { $0.line("return 421;") }
      } else {
        text.line("listen \(host.port);")
      }
      text.line("server_name \(host.name);")
      for (index, path) in host.paths.enumerated() {
        for place in Self.places(of: path, host) {
          text.block("location " + place) { text in
            if path.isPlain {
              write(path.choices[0], path, host.port, isInternal: false, &text)
            } else {
              text.line("set $match_key \(number)_\(index);")
              text.line("js_content httpmatches.redirect;")
            }
          }
        }
        for (place, choice) in path.choices.enumerated() where !path.isPlain {
          text.block("location \(Self.inner(index, place))") { text in
            text.line("internal;")
            write(choice, path, host.port, isInternal: true, &text)
          }
        }
      }
      if !host.paths.contains(where: { $0.path == "/" }) {
        text.block("location = /") { $0.line("return 404;") }
      }
    }
  }

  private static func inner(_ path: Int, _ choice: Int) -> String {
    "/_ngf-internal-rule\(path)-route\(choice)"
  }

  /// A beginning that does not end in a slash covers itself and what is below, and not `/coffeehouse`.
  private static func places(of path: GatewayHost.Path, _ host: GatewayHost) -> [String] {
    switch path.type {
    case "Exact": return ["= " + path.path]
    case "RegularExpression": return ["~ " + path.path]
    default:
      guard !path.path.hasSuffix("/") else { return ["^~ " + path.path] }
      return (host.has(path.path + "/", "PathPrefix") ? [] : ["^~ \(path.path)/"])
        + (host.has(path.path, "Exact") ? [] : ["= " + path.path])
    }
  }

  private func write(
    _ choice: GatewayHost.Choice, _ path: GatewayHost.Path, _ port: Int64, isInternal: Bool,
    _ text: inout NginxText
  ) {
    let filters = GatewayFilters(choice.rule.filters)
    if let redirect = filters.redirect {
      for line in GatewayFilters.lines(of: redirect, path, port) { text.line(line) }
      return
    }
    let rewrite = filters.rewrite?["path"].flatMap { GatewayFilters.rewrite($0, path) }
    if let rewrite {
      if isInternal { text.line("rewrite ^ $request_uri;") }
      text.line("rewrite \(rewrite) break;")
    }
    text.line("proxy_http_version 1.1;")
    for header in filters.requestHeaders {
      text.line("proxy_set_header \(header.name) \"\(header.value)\";")
    }
    let backends = choice.rule.backends
    let target =
      backends.count > 1
      ? "$" + Self.variable(choice.group)
      : backends.first.flatMap { $0.isValid && $0.weight > 0 ? $0.name : nil } ?? Self.invalid
    text.line(
      choice.rule.isGRPC
        ? "grpc_pass grpc://\(target);"
        : "proxy_pass http://\(target)\(rewrite == nil ? "$request_uri" : "");")
    for line in filters.responseLines { text.line(line) }
  }

  // MARK: matches.json

  /// `/etc/nginx/conf.d/matches.json`: what the script `httpmatches` compares requests with.
  var matches: String {
    var lists = Fields()
    for (number, host) in hosts.enumerated() {
      for (index, path) in host.paths.enumerated() where !path.isPlain {
        lists["\(number)_\(index)"] = .array(
          path.choices.enumerated().map { place, choice in
            Self.tree(of: choice.match, to: Self.inner(index, place))
          })
      }
    }
    return Value.object(lists).json()
  }

  private static func tree(of match: GatewayRoute.Match, to path: String) -> Value {
    if match.isPathOnly { return ["redirectPath": .string(path), "any": true] }
    func texts(_ items: [Value], _ mark: String) -> Value {
      .array(
        items.map { item in
          let words = ["name", "type", "value"].map { item[$0]?.string ?? "" }
          return .string(words.joined(separator: mark))
        })
    }
    var tree: Value = .emptyObject
    if let method = match.method { tree["method"] = .string(method) }
    tree["redirectPath"] = .string(path)
    if !match.headers.isEmpty { tree["headers"] = texts(match.headers, ":") }
    if !match.parameters.isEmpty { tree["params"] = texts(match.parameters, "=") }
    return tree
  }
}
