// Selects the server block and the location for a request.
extension NginxExchange {
  /// Validates the request line and the Host header, and selects the server block.
  mutating func receive() -> Verdict {
    let name = request.headers["Host"] ?? ""
    host = Self.hostName(name)
    selectServer()
    if request == .malformed { return .status(400) }
    let isTLSPort = server?.listens.contains { $0.isSecure && $0.port == connection.port } ?? false
    if isTLSPort, !connection.isSecure { return .status(497) }
    if request.version == "HTTP/1.1", request.headers["Host"] == nil {
      logError(
        "info",
        "client sent HTTP/1.1 request without \"Host\" header while reading client request headers")
      return .status(400)
    }
    guard let (path, query) = URLPath.parse(request.target), path.hasPrefix("/") else {
      return .status(400)
    }
    self.path = path
    self.query = query
    return .start
  }

  private static func hostName(_ text: String) -> String {
    if text.hasPrefix("["), let end = text.firstIndex(of: "]") { return String(text[...end]) }
    let name = text.prefixed(upTo: ":").lowercased()
    return name.hasSuffix(".") ? String(name.dropLast()) : name
  }

  private mutating func selectServer() {
    guard
      let (chosen, match) = configuration.server(
        named: host, at: connection.address, connection.port)
    else { return }
    server = chosen
    settings = chosen.settings
    isServerNamed = match != nil
    if let expression = chosen.names.first(where: { $0.text == match?.name })?.expression {
      storeCaptures(expression.captures(in: host) ?? [], expression.names)
    }
  }

  /// Stores a regular expression's capture groups for `$1` and for named variables.
  mutating func storeCaptures(_ found: [String], _ names: [(name: String, group: Int)]) {
    captures = found
    for (name, group) in names where found.indices.contains(group) {
      variables[name] = found[group]
    }
  }

  mutating func findLocation() -> Verdict {
    let locations = server?.locations ?? []
    // A request for a proxied location without its trailing slash is redirected, unless the path has a
    // location of its own.
    if locations.contains(where: { $0.redirects(from: path) }),
      !locations.contains(where: { $0.isExactly(path) })
    {
      redirection = path + "/" + (query.isEmpty ? "" : "?" + query)
      return .status(301)
    }
    guard let found = find(in: locations) else {
      settings = server?.settings ?? configuration.settings
      location = nil
      return .enter
    }
    enter(found)
    if settings["internal"].isEmpty == false, !isInternal {
      refuse(by: settings["internal"].first)
      return .status(404)
    }
    if let limit = Self.size(settings.first("client_max_body_size") ?? "1m"), limit > 0,
      request.body.count > limit
    {
      logError("error", "client intended to send too large body: \(request.body.count) bytes")
      refuse(by: settings["client_max_body_size"].first)
      return .status(413)
    }
    return .enter
  }

  /// Converts an nginx size such as `10m` or `512k` to bytes.
  static func size(_ text: String) -> Int? {
    let factors: [Character: Int] = ["k": 1 << 10, "m": 1 << 20, "g": 1 << 30]
    guard let last = text.lowercased().last else { return nil }
    guard let factor = factors[last] else { return Int(text) }
    return Int(text.dropLast()).map { $0.multipliedReportingOverflow(by: factor).partialValue }
  }

  /// Returns the exact match if there is one. Otherwise, the first matching regular expression wins
  /// over the longest prefix, unless that prefix has the `^~` modifier.
  private mutating func find(in locations: [NginxLocation]) -> NginxLocation? {
    var longest: NginxLocation?
    for location in locations {
      switch location.kind {
      case .exact: if location.name == path { return location }
      case .prefix, .priorityPrefix:
        if path.hasPrefix(location.name),
          location.name.utf8.count >= (longest?.name.utf8.count ?? 0)
        {
          longest = location
        }
      default: break
      }
    }
    var skipsExpressions = false
    if let longest {
      if case .priorityPrefix = longest.kind { skipsExpressions = true }
      if let inner = find(in: longest.children) {
        if case .expression = inner.kind { return inner }
        if skipsExpressions { return inner }
        return expression(in: locations) ?? inner
      }
    }
    if !skipsExpressions, let found = expression(in: locations) { return found }
    return longest
  }

  private mutating func expression(in locations: [NginxLocation]) -> NginxLocation? {
    for location in locations {
      guard case .expression(let regex) = location.kind, let found = regex.captures(in: path)
      else { continue }
      storeCaptures(found, regex.names)
      return find(in: location.children) ?? location
    }
    return nil
  }
}
