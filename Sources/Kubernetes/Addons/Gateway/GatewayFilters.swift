import Tree

/// The filters of a rule, which change requests and answers, as directives of nginx.
struct GatewayFilters: Sendable {
  struct Header: Hashable, Sendable {
    let name: String
    let value: String

    /// The name as nginx's variables have it.
    var safeName: String { name.lowercased().replacing("-", with: "_") }
  }

  private let all: [Value]

  init(_ all: [Value]) { self.all = all }

  /// The settings of the first filter of a type; the documentation allows one of each.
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

  var added: [Header] {
    Self.headers(first("RequestHeaderModifier", "requestHeaderModifier")?["add"])
  }

  /// The headers that a backend gets; one without a value is left out.
  var requestHeaders: [Header] {
    let change = first("RequestHeaderModifier", "requestHeaderModifier")
    var headers = added.map {
      Header(name: $0.name, value: "${\($0.safeName)_header_var}" + $0.value)
    }
    headers += Self.headers(change?["set"])
    headers += (change?["remove"]?.array ?? []).map { Header(name: $0.string ?? "", value: "") }
    let host = rewrite?["hostname"]?.string
    for header in Self.usual where !headers.contains(where: { $0.name == header.name }) {
      headers.append(
        header.name == "Host" ? Header(name: "Host", value: host ?? header.value) : header)
    }
    return headers
  }

  private static let usual = [
    Header(name: "Host", value: "$gw_api_compliant_host"),
    Header(name: "X-Forwarded-For", value: "$proxy_add_x_forwarded_for"),
    Header(name: "X-Real-IP", value: "$remote_addr"),
    Header(name: "X-Forwarded-Proto", value: "$scheme"),
    Header(name: "X-Forwarded-Host", value: "$host"),
    Header(name: "X-Forwarded-Port", value: "$server_port"),
    Header(name: "Upgrade", value: "$http_upgrade"),
    Header(name: "Connection", value: "$connection_upgrade"),
  ]

  /// The directives that change an answer's headers.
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
  static func lines(of redirect: Value, _ path: GatewayHost.Path, _ listener: Int64) -> [String] {
    let host = redirect["hostname"]?.string ?? "$host"
    let port = redirect["port"]?.int
    let scheme = redirect["scheme"]?.string
    // The usual port of a scheme that is named goes without saying.
    let isUsual = port == nil || port == (scheme == "https" ? 443 : 80)
    let place = scheme != nil && isUsual ? host : "\(host):\(port ?? listener)"
    let status = redirect["statusCode"]?.int ?? 302
    let start = "return \(status) \"\(scheme ?? "$scheme")://\(place)"
    guard let change = redirect["path"].flatMap({ rewrite($0, path) }) else {
      return [start + "$request_uri\";"]
    }
    return ["rewrite \(change);", start + "$uri$is_args$args\";"]
  }

  /// An expression and what takes its place; nil where a prefix is to be replaced and none was asked for.
  static func rewrite(_ change: Value, _ path: GatewayHost.Path) -> String? {
    if change["type"]?.string == "ReplaceFullPath" {
      return "^ \(change["replaceFullPath"]?.string ?? "/")"
    }
    guard path.type == "PathPrefix" else { return nil }
    let given = change["replacePrefixMatch"]?.string ?? ""
    let new = given.isEmpty ? "/" : given
    let endsOld = path.path.hasSuffix("/")
    let endsNew = new.hasSuffix("/")
    // Between the new beginning and the rest stands one slash.
    let rest = endsNew && !endsOld ? "(?:/([^?]*))?" : "([^?]*)?"
    return "^\(path.path)\(rest) \(new)\(endsOld && !endsNew ? "/" : "")$1?$args?"
  }
}
