import Resources
import Tree

/// The ingress-nginx annotations of one Ingress
/// (docs/user-guide/nginx-configuration/annotations.md).
struct IngressAnnotations: Sendable {
  static let prefix: String = "nginx.ingress.kubernetes.io/"
  /// The annotations whose default is the ConfigMap key of the same name.
  static let inherited: [String] = [
    "ssl-redirect", "force-ssl-redirect", "proxy-body-size", "whitelist-source-range",
    "denylist-source-range",
  ]

  let ingress: Object<Ingress>
  /// The data of the controller's ConfigMap.
  var defaults = StringMap()

  /// An annotation's trimmed value, by its name after `prefix`; nil if it is missing or empty.
  subscript(name: String) -> String? {
    let value =
      ingress.metadata.annotations[Self.prefix + name]
      ?? (Self.inherited.contains(name) ? defaults[name] : nil)
    return value.map(\.trimmed).flatMap { $0.isEmpty ? nil : $0 }
  }

  /// A value as Go's `strconv.ParseBool` reads it.
  func flag(_ name: String) -> Bool? {
    let value = self[name]?.lowercased() ?? ""
    if ["true", "t", "1"].contains(value) { return true }
    if ["false", "f", "0"].contains(value) { return false }
    return nil
  }

  func list(_ name: String) -> [String] { (self[name] ?? "").split(separator: ",").map(\.trimmed) }

  var isCanary: Bool { flag("canary") == true }

  /// The Secret that holds the passwords for basic authentication.
  var authSecret: ObjectKey? {
    guard self["auth-type"] == "basic", let name = self["auth-secret"] else { return nil }
    return ObjectKey(ingress.namespace, String(name.split(separator: "/").last ?? ""))
  }

  var authFile: String { "\(IngressFiles.authFolder)/\(ingress.namespace)-\(ingress.name).passwd" }

  var cookieName: String? {
    self["affinity"] == "cookie" ? self["session-cookie-name"] ?? "INGRESSCOOKIE" : nil
  }

  /// The key that is hashed to choose a backend pod; nil for round robin.
  var hashKey: String? { cookieName != nil ? "$affinity" : self["upstream-hash-by"] }

  /// Writes the directives that refuse or redirect a request, or add headers to the response.
  func writePolicies(_ text: inout NginxText, hasTLS: Bool) {
    let allowed = list("allowlist-source-range") + list("whitelist-source-range")
    for range in list("denylist-source-range") { text.line("deny \(range.nginxQuoted);") }
    for range in allowed { text.line("allow \(range.nginxQuoted);") }
    if !allowed.isEmpty { text.line("deny all;") }
    if authSecret != nil {
      text.line("auth_basic \((self["auth-realm"] ?? "").nginxQuoted);")
      text.line("auth_basic_user_file \(authFile);")
      if self["satisfy"] == "any", !allowed.isEmpty { text.line("satisfy any;") }
    }
    if let size = self["proxy-body-size"], Int(size.prefix(while: \.isNumber)) != nil,
      ["", "k", "m", "g"].contains(size.drop(while: \.isNumber).lowercased())
    {
      text.line("client_max_body_size \(size);")
    }
    // A location's add_header replaces those of its server.
    if hasTLS, cookieName != nil || flag("enable-cors") == true {
      text.line("add_header Strict-Transport-Security $hsts always;")
    }
    if flag("enable-cors") == true { writeCORS(&text) }
    for (name, defaultCode) in [("temporal-redirect", 302), ("permanent-redirect", 301)] {
      guard let url = self[name] else { continue }
      let code = self[name + "-code"].flatMap { Int($0) }.flatMap { 300...308 ~= $0 ? $0 : nil }
      text.line("return \(code ?? defaultCode) \(url.nginxQuoted);")
    }
    if let cookieName { writeAffinity(cookieName, &text) }
  }

  private func writeCORS(_ text: inout NginxText) {
    let origins = list("cors-allow-origin")
    let isOpen = origins.isEmpty || origins == ["*"]
    let credentials = flag("cors-allow-credentials") == false ? "" : "true"
    let headers = [
      ("Allow-Origin", isOpen ? "*" : "$http_origin"), ("Allow-Credentials", credentials),
      ("Allow-Methods", self["cors-allow-methods"] ?? "GET, PUT, POST, DELETE, PATCH, OPTIONS"),
      (
        "Allow-Headers",
        self["cors-allow-headers"]
          ?? "DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization"
      ),
      ("Expose-Headers", self["cors-expose-headers"] ?? ""),
      ("Max-Age", self["cors-max-age"] ?? "1728000"),
    ].filter { !$0.1.isEmpty }
    let pattern = origins.map { $0.replacing(".", with: "\\.").replacing("*", with: "[a-z0-9-]+") }
    let condition = isOpen ? "^" : "^(\(pattern.joined(separator: "|")))$"
    // nginx omits a header whose value is empty.
    text.block("if ($http_origin ~* \(condition.nginxQuoted))") { text in
      for (index, header) in headers.enumerated() {
        text.line("set $cors_\(index) \(header.1.nginxQuoted);")
      }
    }
    for (index, header) in headers.enumerated() {
      text.line("add_header Access-Control-\(header.0) $cors_\(index) always;")
    }
    text.line("if ($request_method = OPTIONS) { return 204; }")
  }

  private func writeAffinity(_ name: String, _ text: inout NginxText) {
    var cookie = "\(name)=$request_id"
    if let age = self["session-cookie-max-age"] { cookie += "; Max-Age=\(age)" }
    if let domain = self["session-cookie-domain"] { cookie += "; Domain=\(domain)" }
    cookie += "; Path=\(self["session-cookie-path"] ?? "/")"
    if flag("session-cookie-secure") == true { cookie += "; Secure" }
    cookie += "; HttpOnly"
    if let site = self["session-cookie-samesite"] { cookie += "; SameSite=\(site)" }
    text.line("set $affinity $request_id;")
    text.line("set $affinity_cookie \(cookie.nginxQuoted);")
    text.line(
      "if ($http_cookie ~ \("(?:^|; *)\(name)=([^;]+)".nginxQuoted)) { set $affinity $1; set $affinity_cookie \"\"; }"
    )
    text.line("add_header Set-Cookie $affinity_cookie always;")
  }

  /// The canary's share of the requests, in `split_clients` syntax; nil if it gets none.
  var canaryShare: String? {
    let total = max(100, self["canary-weight-total"].flatMap { Int32($0) } ?? 100)
    let weight = min(total, self["canary-weight"].flatMap { Int32($0) } ?? 0)
    let hundredths = Int64(weight) * 10_000 / Int64(total)
    if hundredths <= 0 { return nil }
    return weight == total ? "*" : "\(hundredths / 100).\(hundredths / 10 % 10)\(hundredths % 10)%"
  }

  /// Sets `$canary`. The header takes precedence over the cookie, and the cookie over the weight
  /// (lua/balancer.lua).
  func writeCanaryRules(_ text: inout NginxText) {
    func writeSwitch(_ variable: String) {
      text.line("if (\(variable) = always) { set $canary 1; }")
      text.line("if (\(variable) = never) { set $canary 0; }")
    }
    if let cookie = self["canary-by-cookie"] {
      text.line("set $canary_cookie \"\";")
      let pattern = "(?:^|; *)\(cookie)=([^;]+)"
      text.line("if ($http_cookie ~ \(pattern.nginxQuoted)) { set $canary_cookie $1; }")
      writeSwitch("$canary_cookie")
    }
    guard let header = self["canary-by-header"] else { return }
    let name = header.lowercased().map { $0.isLetter || $0.isNumber ? $0 : "_" }
    let variable = "$http_" + String(name)
    if let value = self["canary-by-header-value"] {
      text.line("if (\(variable) = \(value.nginxQuoted)) { set $canary 1; }")
    } else if let pattern = self["canary-by-header-pattern"] {
      text.line("if (\(variable) ~ \(pattern.nginxQuoted)) { set $canary 1; }")
    } else {
      writeSwitch(variable)
    }
  }
}

extension String {
  /// The string quoted as a single argument of an nginx directive.
  var nginxQuoted: String {
    "\"" + replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
  }
}
