/// A handler's response to a request.
package enum ServerResponse: Sendable {
  /// - Parameter policy: the content security policy; by default it allows nothing.
  case content(String, type: String, policy: String? = nil)
  /// A stream of server-sent events. The function runs at once and after each `HTTPServer.notify`.
  /// It advances the stream's cursor and returns one line of data, or nil if nothing is new.
  /// When the server stops, the stream gets an event named `end`.
  case events(@Sendable (_ cursor: inout Int?) -> String?)
  case json(String, status: Int32)
  /// A response that another thread prepares. The function runs after each `HTTPServer.notify`,
  /// until it returns one.
  case later(@Sendable () -> ServerResponse?)
  /// A redirect to a URL that is relative to the request's URL.
  case redirect(String)
  case notFound
}

/// A request that has passed the access checks.
package struct ServerRequest: Sendable {
  /// The percent-decoded path segments after the token. The root is `[""]`.
  package let path: [String]
  /// Nil unless the method is POST.
  package let body: [UInt8]?
}
