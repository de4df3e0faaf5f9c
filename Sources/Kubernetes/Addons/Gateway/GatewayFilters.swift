import Tree

/// Translates a route rule's filters, which modify requests and responses, into nginx directives.
struct GatewayFilters: Sendable {
  struct Header: Hashable, Sendable {
    let name: String
    let value: String

    /// The name as it appears in nginx variables.
    var safeName: String { name.lowercased().replacing("-", with: "_") }
  }

  private let all: [Value]

  init(_ all: [Value]) { self.all = all }

  /// The settings of the first filter of a type. The Gateway API allows one of each.
  private func first(_ type: String, _ member: String) -> Value? {
    all.first { $0["type"]?.string == type }?[member]
  }

  var redirect: Value? { first("RequestRedirect", "requestRedirect") }
  var rewrite: Value? { first("URLRewrite", "urlRewrite") }

  private static func headers(_ list: Value?) -> [Header] {
    (list?.array ?? []).map {
      Header(name: $0["name"]?.string ?? "", value: $0["value"]?.string ?? "")
    }
  }

  // MARK: Headers

  /// The request headers whose values are appended to the client's.
  var added: [Header] {
    Self.headers(first("RequestHeaderModifier", "requestHeaderModifier")?["add"])
  }

  /// The headers to set on the proxied request. nginx removes a header whose value is empty.
  var requestHeaders: [Header] {
    let change = first("RequestHeaderModifier", "requestHeaderModifier")
    var headers = added.map {
      Header(name: $0.name, value: "${\($0.safeName)_header_var}" + $0.value)
    }
    headers += Self.headers(change?["set"])
    headers += (change?["remove"]?.array ?? []).map { Header(name: $0.string ?? "", value: "") }
    let host = rewrite?["hostname"]?.string
    for header in Self.defaultHeaders where !headers.contains(where: { $0.name == header.name }) {
      headers.append(
        header.name == "Host" ? Header(name: "Host", value: host ?? header.value) : header)
    }
    return headers
  }

  private static let defaultHeaders = [
    Header(name: "Host", value: "$gw_api_compliant_host"),
    Header(name: "X-Forwarded-For", value: "$proxy_add_x_forwarded_for"),
    Header(name: "X-Real-IP", value: "$remote_addr"),
    Header(name: "X-Forwarded-Proto", value: "$scheme"),
    Header(name: "X-Forwarded-Host", value: "$host"),
    Header(name: "X-Forwarded-Port", value: "$server_port"),
    Header(name: "Upgrade", value: "$http_upgrade"),
    Header(name: "Connection", value: "$connection_upgrade"),
  ]

  /// The directives that modify response headers.
  var responseLines: [String] {
    let change = first("ResponseHeaderModifier", "responseHeaderModifier")
    func add(_ header: Header) -> String {
      "add_header \(header.name) \"\(header.value)\" always;"
    }
    return Self.headers(change?["add"]).map(add)
      + Self.headers(change?["set"]).flatMap { ["proxy_hide_header \($0.name);", add($0)] }
      + (change?["remove"]?.array ?? []).map { "proxy_hide_header \($0.string ?? "");" }
  }

  // MARK: Paths

  /// The directives of a redirect.
  static func lines(of redirect: Value, _ path: GatewayHost.Path, _ listenerPort: Int64) -> [String]
  {
    let host = redirect["hostname"]?.string ?? "$host"
    let port = redirect["port"]?.int
    let scheme = redirect["scheme"]?.string
    // Omit the port if the redirect names a scheme and uses its default port.
    let isDefaultPort = port == nil || port == (scheme == "https" ? 443 : 80)
    let authority = scheme != nil && isDefaultPort ? host : "\(host):\(port ?? listenerPort)"
    let status = redirect["statusCode"]?.int ?? 302
    let start = "return \(status) \"\(scheme ?? "$scheme")://\(authority)"
    guard let change = redirect["path"].flatMap({ rewrite($0, path) }) else {
      return [start + "$request_uri\";"]
    }
    return ["rewrite \(change);", start + "$uri$is_args$args\";"]
  }

  /// The pattern and replacement for a `rewrite` directive; nil for ReplacePrefixMatch on a path
  /// that is not a prefix.
  static func rewrite(_ change: Value, _ path: GatewayHost.Path) -> String? {
    if change["type"]?.string == "ReplaceFullPath" {
      return "^ \(change["replaceFullPath"]?.string ?? "/")"
    }
    guard path.type == "PathPrefix" else { return nil }
    let replacement = change["replacePrefixMatch"]?.string ?? ""
    let new = replacement.isEmpty ? "/" : replacement
    let oldEndsInSlash = path.path.hasSuffix("/")
    let newEndsInSlash = new.hasSuffix("/")
    // Keep exactly one slash between the new prefix and the rest of the path.
    let rest = newEndsInSlash && !oldEndsInSlash ? "(?:/([^?]*))?" : "([^?]*)?"
    return "^\(path.path)\(rest) \(new)\(oldEndsInSlash && !newEndsInSlash ? "/" : "")$1?$args?"
  }
}
