import Files

// The output filters: conditional requests, byte ranges and response headers.
extension NginxExchange {
  mutating func filtered(_ answer: HTTPResponse, _ files: ProgramFiles) -> HTTPResponse {
    var answer = answer
    if let errorStatus, errorStatus != answer.status {
      answer.status = errorStatus
      answer.reason = HTTPStatus.reason(of: errorStatus)
    }
    if answer.status == 200, upstreamResponse == nil || answer.headers["Last-Modified"] != nil {
      applyPreconditions(&answer)
    }
    response = answer
    var extra = addedHeaders(answer)
    if answer.status == 200 { applyRange(&answer, &extra) }
    return withFinalHeaders(answer, extra)
  }

  /// Returns the response with its final headers, in the order in which nginx sends them.
  private func withFinalHeaders(_ answer: HTTPResponse, _ extra: HTTPHeaders) -> HTTPResponse {
    var result = answer
    let original = answer.headers
    var headers = HTTPHeaders()
    headers.add("Server", settings.first("server_tokens") == "off" ? "nginx" : "nginx/\(version)")
    headers.add("Date", HTTPDate(now).header)
    let hasBody = answer.status != 204 && answer.status != 304
    if hasBody, let type = original["Content-Type"] {
      let charset = settings.first("charset") ?? "off"
      let isText = type.hasPrefix("text/") || type == "application/javascript"
      headers.add(
        "Content-Type",
        charset != "off" && isText && !type.contains("charset")
          ? "\(type); charset=\(charset)" : type
      )
    }
    let isChunked = original["Transfer-Encoding"] != nil && request.version == "HTTP/1.1"
    if hasBody, original["Transfer-Encoding"] == nil {
      headers.add("Content-Length", original["Content-Length"] ?? "\(answer.body.count)")
    }
    if let date = original["Last-Modified"], [200, 206, 304].contains(answer.status) {
      headers.add("Last-Modified", date)
    }
    let relativeLocation = original["Location"].flatMap {
      ownsRedirection && $0.hasPrefix("/") ? $0 : nil
    }
    if let relativeLocation { headers.add("Location", absolute(relativeLocation)) }
    if hasBody, isChunked {
      headers.add("Transfer-Encoding", "chunked")
      if method != "HEAD" { result.body = Self.chunked(answer.body) }
    }
    let connectionHeader = request.headers["Connection"]?.lowercased() ?? ""
    let clientKeepsAlive: Bool =
      request.version == "HTTP/1.1"
      ? !connectionHeader.contains("close") : connectionHeader.contains("keep-alive")
    let serverKeepsAlive: Bool = !mustClose && settings.first("keepalive_timeout") != "0"
    let isDelimited: Bool = isChunked || original["Transfer-Encoding"] == nil
    let keepsAlive: Bool =
      request.version == "HTTP/2.0" || (clientKeepsAlive && serverKeepsAlive && isDelimited)
    headers.add("Connection", keepsAlive ? "keep-alive" : "close")
    let handled = [
      "server", "date", "content-type", "content-length", "last-modified", "transfer-encoding",
      "connection", "accept-ranges", relativeLocation == nil ? "" : "location",
    ]
    for line in original.lines where !handled.contains(line.name.lowercased()) {
      headers.add(line.name, line.value)
    }
    for line in extra.lines { headers.add(line.name, line.value) }
    if answer.status == 200, let ranges = original["Accept-Ranges"] {
      headers.add("Accept-Ranges", ranges)
    }
    result.headers = headers
    result.closes = !keepsAlive
    return result
  }

  private static func chunked(_ body: [UInt8]) -> [UInt8] {
    if body.isEmpty { return Array("0\r\n\r\n".utf8) }
    return Array("\(String(body.count, radix: 16))\r\n".utf8) + body + Array("\r\n0\r\n\r\n".utf8)
  }

  /// Applies If-Match, If-None-Match and If-Modified-Since.
  private mutating func applyPreconditions(_ answer: inout HTTPResponse) {
    let tag = answer.headers["ETag"]
    let date = answer.headers["Last-Modified"]
    if let requiredTag = request.headers["If-Match"], requiredTag != "*", requiredTag != tag {
      return replace(&answer, by: 412)
    }
    var isSame: Bool?
    if let cachedTags = request.headers["If-None-Match"] {
      let tags = cachedTags.split(separator: ",").map { String($0).trimmingSpaces.withoutWeakness }
      isSame = cachedTags == "*" || tag.map { tags.contains($0.withoutWeakness) } ?? false
    } else if let since = request.headers["If-Modified-Since"] {
      let before = settings.first("if_modified_since") == "before"
      let isOff = settings.first("if_modified_since") == "off"
      if let date, let sinceDate = HTTPDate.parse(since), let changed = HTTPDate.parse(date), !isOff
      {
        isSame =
          before ? changed.seconds <= sinceDate.seconds : changed.seconds == sinceDate.seconds
      }
    }
    guard isSame == true else { return }
    answer.status = 304
    answer.reason = HTTPStatus.reason(of: 304)
    answer.body = []
    answer.headers["Content-Type"] = nil
    answer.headers["Accept-Ranges"] = nil
  }

  private mutating func replace(_ answer: inout HTTPResponse, by status: Int) {
    hasErrorPage = true
    if case .respond(let page) = specialResponse(status) { answer = page }
  }

  /// The headers from the `add_header` and `expires` directives.
  private func addedHeaders(_ answer: HTTPResponse) -> HTTPHeaders {
    var headers = HTTPHeaders()
    let isGood = [200, 201, 204, 206, 301, 302, 303, 304, 307, 308].contains(answer.status)
    if isGood, let expires = settings["expires"].first?.arguments.last, expires != "off" {
      let seconds = Self.seconds(expires)
      switch expires {
      case "epoch": headers.add("Expires", "Thu, 01 Jan 1970 00:00:01 GMT")
      case "max": headers.add("Expires", "Thu, 31 Dec 2037 23:55:55 GMT")
      default: headers.add("Expires", HTTPDate(now + seconds).header)
      }
      let isPast = expires == "epoch" || seconds < 0
      let age = expires == "max" ? 315_360_000 : seconds
      headers.add("Cache-Control", isPast ? "no-cache" : "max-age=\(age)")
    }
    for directive in settings["add_header"] {
      guard isGood || directive.arguments.last == "always", directive.arguments.count > 1 else {
        continue
      }
      let value = text(directive.arguments[1])
      if !value.isEmpty { headers.add(directive.arguments[0], value) }
    }
    return headers
  }

  /// Converts an nginx time such as `30d`, `1h30m` or `-1` to seconds.
  static func seconds(_ text: String) -> Int64 {
    let units: [Character: Int64] = [
      "s": 1, "m": 60, "h": 3600, "d": 86_400, "w": 604_800, "M": 2_592_000, "y": 31_536_000,
    ]
    var sum: Int64 = 0
    var number: Int64 = 0
    for letter in text {
      if let digit = letter.wholeNumberValue {
        number = min(number * 10 + Int64(digit), 1 << 32)
      } else if let unit = units[letter] {
        sum = min(sum + number * unit, 1 << 40)
        number = 0
      }
    }
    return (sum + number) * (text.hasPrefix("-") ? -1 : 1)
  }

  /// Applies a Range header. A request for several ranges gets the whole file.
  private mutating func applyRange(_ answer: inout HTTPResponse, _ extra: inout HTTPHeaders) {
    guard answer.headers["Accept-Ranges"] != nil,
      let range = request.headers["Range"]?.after("bytes="), !range.contains(",")
    else { return }
    let size = answer.body.count
    let ends = range.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
    guard ends.count == 2 else { return }
    let start = ends[0] ?? max(0, size - (ends[1] ?? 0))
    let end = ends[0] == nil ? size - 1 : min(ends[1] ?? size - 1, size - 1)
    guard start < size, start <= end else {
      replace(&answer, by: 416)
      extra.add("Content-Range", "bytes */\(size)")
      return
    }
    answer.status = 206
    answer.reason = HTTPStatus.reason(of: 206)
    answer.body = Array(answer.body[start...end])
    extra.add("Content-Range", "bytes \(start)-\(end)/\(size)")
  }
}

extension String {
  /// An entity tag without its weak-validator prefix.
  fileprivate var withoutWeakness: String { after("W/") ?? self }
}
