// Error and redirect pages (`ngx_http_special_response.c`).
extension NginxExchange {
  /// Follows a matching `error_page` directive, or else builds nginx's default page for a status.
  mutating func specialResponse(_ status: Int) -> Verdict {
    errorStatus = status
    ownStatus = ownStatus ?? status
    if [400, 413, 414, 494, 495, 496, 497, 500, 501].contains(status) { mustClose = true }
    if !hasErrorPage, changesLeft >= 0 {
      for page in settings["error_page"] {
        var codes = page.arguments.dropLast()
        var replacement: Int? = status
        if let sign = codes.last, sign.hasPrefix("=") {
          replacement = sign == "=" ? nil : Int(sign.dropFirst())
          codes = codes.dropLast()
        }
        guard codes.contains(String(status)), let destination = page.arguments.last else {
          continue
        }
        if !settings.isOn("recursive_error_pages") { hasErrorPage = true }
        return redirectToErrorPage(
          text(destination), replacement, hasOverride: codes.count < page.arguments.count - 1)
      }
      if !settings.isOn("recursive_error_pages") { hasErrorPage = true }
    }
    var page = HTTPResponse(Self.visible(status))
    if let title = Self.title(of: status) {
      let isBare = status == 201 || status == 204
      if !isBare {
        page.body = pageText(title).bytes
        page.headers.add("Content-Type", "text/html")
      }
    }
    if let redirection, (301...308).contains(status) {
      page.headers.add("Location", redirection)
      ownsRedirection = true
    }
    if status == 401, let realm = settings.first("auth_basic") {
      page.headers.add("WWW-Authenticate", "Basic realm=\"\(text(realm))\"")
    }
    errorStatus = Self.visible(status)
    return .respond(page)
  }

  /// Redirects to the target of an `error_page` directive.
  /// - Parameter replacement: The response's status; nil to use the status of the target page.
  /// - Parameter hasOverride: True if the directive has an `=` argument.
  private mutating func redirectToErrorPage(
    _ destination: String, _ replacement: Int?, hasOverride: Bool
  ) -> Verdict {
    errorStatus = replacement
    if destination.hasPrefix("@") { return .named(destination) }
    if destination.hasPrefix("/") {
      if method != "HEAD" { method = "GET" }
      let parts = destination.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
      return .redirect(path: String(parts[0]), query: parts.count > 1 ? String(parts[1]) : "")
    }
    let redirects = [301, 302, 303, 307, 308]
    let status = hasOverride && redirects.contains(replacement ?? 0) ? replacement ?? 302 : 302
    redirection = destination
    hasErrorPage = true
    return .status(status)
  }

  private func pageText(_ title: String) -> String {
    let signature = settings.first("server_tokens") == "off" ? "nginx" : "nginx/\(version)"
    return
      "<html>\r\n<head><title>\(title)</title></head>\r\n<body>\r\n<center><h1>\(Self.heading[title] ?? title)</h1></center>\r\n\(Self.explanation[title] ?? "")<hr><center>\(signature)</center>\r\n</body>\r\n</html>\r\n"
  }

  /// The status that the client sees. nginx's internal codes 494 to 497 become 400.
  private static func visible(_ status: Int) -> Int { (494...497).contains(status) ? 400 : status }

  private static let heading = [
    "400 The plain HTTP request was sent to HTTPS port": "400 Bad Request"
  ]
  private static let explanation = [
    "400 The plain HTTP request was sent to HTTPS port":
      "<center>The plain HTTP request was sent to HTTPS port</center>\r\n"
  ]

  static func title(of status: Int) -> String? {
    switch status {
    case 302: "302 Found"
    case 401: "401 Authorization Required"
    case 494: "400 Request Header Or Cookie Too Large"
    case 497: "400 The plain HTTP request was sent to HTTPS port"
    case 201, 204: ""
    case 301...308, 400...429, 500...507:
      HTTPStatus.reason(of: status).isEmpty
        ? nil : "\(status) \(HTTPStatus.reason(of: status))"
    default: nil
    }
  }

  /// A redirect's target as an absolute URL, unless configured otherwise.
  func absolute(_ url: String) -> String {
    guard url.hasPrefix("/"), settings.isOn("absolute_redirect", byDefault: true) else {
      return url
    }
    let scheme = connection.isSecure ? "https" : "http"
    let defaultPort = connection.isSecure ? 443 : 80
    let usesName = settings.isOn("server_name_in_redirect") || host.isEmpty
    let name = usesName ? server?.name ?? "" : host
    let port =
      connection.port == defaultPort || !settings.isOn("port_in_redirect", byDefault: true)
      ? "" : ":\(connection.port)"
    return "\(scheme)://\(name)\(port)\(url)"
  }
}
