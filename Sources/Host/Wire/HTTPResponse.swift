/// An HTTP/1 response (RFC 9112).
package struct HTTPResponse: Hashable, Sendable {
  package var status: Int
  package var reason: String
  package var headers: HTTPHeaders
  package var body: [UInt8]
  package var version = "HTTP/1.1"
  /// True when the server closes the connection after this response.
  package var closes = false

  package init(
    _ status: Int, reason: String? = nil, headers: HTTPHeaders = HTTPHeaders(), body: [UInt8] = []
  ) {
    self.status = status
    self.reason = reason ?? HTTPStatus.reason(of: status)
    self.headers = headers
    self.body = body
  }

  /// Parses a response; nil while it is incomplete.
  ///
  /// - Parameter isClosed: true if the connection has closed, which ends a body that is not
  ///   chunked.
  /// - Parameter isHead: true if the request was HEAD, so that no body follows.
  package init?(_ bytes: [UInt8], isClosed: Bool, isHead: Bool = false) {
    let head = HTTPHead(bytes)
    guard let end = head.length, let line = head.status else { return nil }
    self.init(line.code, reason: line.reason, headers: head.headers)
    version = line.version
    if isHead || status == 204 || status == 304 || status / 100 == 1 { return }
    if headers.isChunked {
      guard let (data, _) = HTTPRequest.chunks(bytes[end...]) else { return nil }
      body = data
    } else if let length = headers.contentLength {
      guard bytes.count - end >= length || isClosed else { return nil }
      body = Array(bytes[end...].prefix(length))
    } else {
      guard isClosed else { return nil }
      body = Array(bytes[end...])
    }
  }

  /// The wire encoding. A response to HEAD has no body.
  package func bytes(toHead: Bool = false) -> [UInt8] {
    Array(headers.head(after: "\(version) \(status) \(reason)").text.utf8)
      + (toHead ? [] : body)
  }
}

/// The reason phrases of status codes, in nginx's wording.
package enum HTTPStatus {
  package static func reason(of status: Int) -> String {
    switch status {
    case 100: "Continue"
    case 200: "OK"
    case 201: "Created"
    case 202: "Accepted"
    case 204: "No Content"
    case 206: "Partial Content"
    case 301: "Moved Permanently"
    case 302: "Moved Temporarily"
    case 303: "See Other"
    case 304: "Not Modified"
    case 307: "Temporary Redirect"
    case 308: "Permanent Redirect"
    case 400: "Bad Request"
    case 401: "Unauthorized"
    case 402: "Payment Required"
    case 403: "Forbidden"
    case 404: "Not Found"
    case 405: "Not Allowed"
    case 406: "Not Acceptable"
    case 408: "Request Time-out"
    case 409: "Conflict"
    case 410: "Gone"
    case 411: "Length Required"
    case 412: "Precondition Failed"
    case 413: "Request Entity Too Large"
    case 414: "Request-URI Too Large"
    case 415: "Unsupported Media Type"
    case 416: "Requested Range Not Satisfiable"
    case 421: "Misdirected Request"
    case 429: "Too Many Requests"
    case 500: "Internal Server Error"
    case 501: "Not Implemented"
    case 502: "Bad Gateway"
    case 503: "Service Temporarily Unavailable"
    case 504: "Gateway Time-out"
    case 505: "HTTP Version Not Supported"
    case 507: "Insufficient Storage"
    default: ""
    }
  }
}
