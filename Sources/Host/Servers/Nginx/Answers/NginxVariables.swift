/// The names of nginx's built-in variables.
enum NginxVariables {
  static func isKnown(_ name: String, _ defined: Set<String>) -> Bool {
    if name.utf8.count == 1, let digit = name.utf8.first, (48...57).contains(digit) { return true }
    return names.contains(name) || defined.contains(name)
      || prefixes.contains { name.hasPrefix($0) }
  }

  private static let prefixes = [
    "http_", "arg_", "cookie_", "sent_http_", "sent_trailer_", "upstream_http_", "upstream_cookie_",
    "upstream_trailer_", "ssl_",
  ]

  private static let names = Set<String>(
    EmbeddedFiles["nginx-variables.txt"].split(separator: "\n").map(String.init))
}

extension NginxExchange {
  /// Expands the variables in a template for this request.
  func text(_ template: String) -> String {
    guard template.utf8.contains(UInt8(ascii: "$")) else { return template }
    return NginxTemplate(template).parts.map { part in
      switch part {
      case .text(let text): text
      case .variable(let name): value(name)
      }
    }.joined()
  }

  /// A variable's value; empty if it is not set.
  func value(_ name: String) -> String {
    if let digit = Int(name), name.utf8.count == 1 {
      return captures.indices.contains(digit) ? captures[digit] : ""
    }
    if let defined = variables[name] { return defined }
    if let map = configuration.maps[name] {
      // Set the variable to empty first, so that a map that refers to itself terminates.
      var inside = self
      inside.variables[name] = ""
      let (template, found) = map.value(of: inside.text(map.source))
      if !found.isEmpty { inside.captures = found }
      return inside.text(template)
    }
    if let header = name.after("http_") {
      let values = request.headers.all(header.replacing("_", with: "-"))
      return values.joined(separator: header == "cookie" ? "; " : ", ")
    }
    if let argument = name.after("arg_") { return Self.argument(argument, in: query) }
    if let cookie = name.after("cookie_") {
      for pair in (request.headers["Cookie"] ?? "").split(separator: ";") {
        let text = String(pair).trimmingSpaces
        if text.hasPrefix(cookie + "=") { return String(text.dropFirst(cookie.utf8.count + 1)) }
      }
      return ""
    }
    if let header = name.after("sent_http_") {
      return response?.headers[header.replacing("_", with: "-")] ?? ""
    }
    if let header = name.after("upstream_http_") {
      return upstreamResponse?.headers[header.replacing("_", with: "-")] ?? ""
    }
    return builtin(name)
  }

  private static func argument(_ name: String, in query: String) -> String {
    for pair in query.split(separator: "&") {
      let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      if parts.first?.lowercased() == name.lowercased() {
        return parts.count > 1 ? String(parts[1]) : ""
      }
    }
    return ""
  }

  private func builtin(_ name: String) -> String {
    switch name {
    case "uri", "document_uri": path
    case "request_uri": request.target
    case "args", "query_string": query
    case "is_args": query.isEmpty ? "" : "?"
    case "host": host.isEmpty ? server?.name ?? "" : host
    case "hostname": machineName
    case "scheme": connection.isSecure ? "https" : "http"
    case "https": connection.isSecure ? "on" : ""
    case "remote_addr", "realip_remote_addr": connection.client
    case "remote_port": "\(connection.clientPort)"
    case "remote_user": user
    case "server_addr": connection.address
    case "server_port": "\(connection.port)"
    case "server_name": server?.name ?? ""
    case "server_protocol": request.version
    case "request": "\(request.method) \(request.target) \(request.version)"
    case "request_method": request.method
    case "request_length": "\(request.bytes.count)"
    case "request_body": request.body.text
    case "request_time": "0.000"
    case "request_id": requestID
    case "request_filename": filePath(of: path)
    case "document_root": text(settings.first("root") ?? "html")
    case "content_length": request.headers["Content-Length"] ?? ""
    case "content_type": request.headers["Content-Type"] ?? ""
    case "status": response.map { "\($0.status)" } ?? "000"
    case "body_bytes_sent":
      request.method == "HEAD" ? "0" : "\(response?.body.count ?? 0)"
    case "bytes_sent": "\(response?.bytes(toHead: request.method == "HEAD").count ?? 0)"
    case "connection": "\(connection.number)"
    case "connection_requests": "\(connection.requests)"
    case "time_local": HTTPDate(now).log
    case "time_iso8601": HTTPDate(now).dashed.replacing(" ", with: "T") + "+00:00"
    case "msec": "\(now).000"
    case "nginx_version": version
    case "pid": "29"
    case "pipe": "."
    case "proxy_add_x_forwarded_for":
      (request.headers["X-Forwarded-For"].map { $0 + ", " } ?? "") + connection.client
    case "proxy_host": target?.authority ?? ""
    case "proxy_port": target.map { "\($0.port ?? ($0.isSecure ? 443 : 80))" } ?? ""
    case "ssl_server_name": connection.serverName
    case "ssl_protocol": connection.version
    case "upstream_addr": tried.joined(separator: ", ")
    case "upstream_status": upstreamResponse.map { "\($0.status)" } ?? ""
    case "upstream_response_time": tried.isEmpty ? "" : "0.000"
    case "upstream_response_length": upstreamResponse.map { "\($0.body.count)" } ?? ""
    default: ""
    }
  }
}

extension String {
  /// The text after a prefix; nil if the text lacks that prefix.
  func after(_ prefix: String) -> String? {
    hasPrefix(prefix) ? String(dropFirst(prefix.count)) : nil
  }
}
