import CEvent
import Platform

/// A client's connection. evhttp 2.1 neither counts connections nor limits how long a slow client
/// keeps one, so the event loop holds a reference of its own to each connection's bufferevent.
final class Connection {
  /// A stream gets no new events while this many bytes wait for its client.
  private static let outputLimit: Int = 256 << 10

  /// The connection's libevent `bufferevent`.
  let buffers: OpaquePointer
  /// The most bytes that a client may send ahead of what has been parsed.
  private let inputLimit: Int
  private var inputCallback: OpaquePointer?
  /// When the connection is closed, unless an authorized request or a drained stream extends it.
  var deadline: ContinuousClock.Instant
  /// True once the client has sent an authorized request.
  var isAuthorized: Bool = false
  /// The open stream of server-sent events, if any. See `ServerResponse.events`.
  var stream: (request: OpaquePointer, next: (inout Int?) -> String?)?
  /// A request whose response is not ready yet.
  var waiting: (request: OpaquePointer, poll: () -> ServerResponse?)?
  /// The stream's position, which only its `next` function interprets.
  private var cursor: Int?

  /// The caller must call `close()` before releasing the connection, because the input callback
  /// holds an unretained pointer to it.
  init?(_ base: OpaquePointer, deadline: ContinuousClock.Instant, bodyLimit: Int) {
    guard let buffers = bufferevent_socket_new(base, -1, Int32(BEV_OPT_CLOSE_ON_FREE.rawValue))
    else { return nil }
    self.buffers = buffers
    self.deadline = deadline
    inputLimit = bodyLimit + (64 << 10)
    bufferevent_incref(buffers)
    inputCallback = evbuffer_add_cb(
      bufferevent_get_input(buffers),
      { input, _, context in
        guard let context else { return }
        let connection: Connection = Unmanaged.fromOpaque(context).takeUnretainedValue()
        guard evbuffer_get_length(input) > connection.inputLimit else { return }
        Sockets.shutdown(bufferevent_getfd(connection.buffers))
      }, Unmanaged.passUnretained(self).toOpaque())
  }

  /// True when evhttp has freed its side, which clears the callbacks.
  var isFinished: Bool {
    var callback: bufferevent_event_cb?
    bufferevent_getcb(buffers, nil, nil, &callback, nil)
    return callback == nil
  }

  var pendingBytes: Int { evbuffer_get_length(bufferevent_get_output(buffers)) }

  /// Sends the stream's next event, if there is one and the client keeps up.
  func push() {
    guard let stream, evhttp_request_get_connection(stream.request) != nil,
      pendingBytes < Self.outputLimit, let data = stream.next(&cursor)
    else { return }
    Self.withBuffer("data: \(data)\n\n") { evhttp_send_reply_chunk(stream.request, $0) }
  }

  /// Ends the stream, if there is one. evhttp frees a streamed request only when its reply is
  /// ended.
  ///
  /// - Parameter isFinal: true to first send the `end` event, which means that the server is
  ///   stopping.
  func endStream(isFinal: Bool) {
    guard let request = stream?.request else { return }
    stream = nil
    if isFinal { Self.withBuffer("event: end\ndata:\n\n") { evhttp_send_reply_chunk(request, $0) } }
    evhttp_send_reply_end(request)
  }

  /// Shuts down the socket and releases the `bufferevent`. evhttp then sees the end of the input
  /// and frees its side, unless it already has.
  func close() {
    endStream(isFinal: false)
    // evhttp frees a request only when it is answered, even if the client has gone.
    if let request = waiting.take()?.request {
      evhttp_send_reply(request, HTTP_SERVUNAVAIL, nil, nil)
    }
    evbuffer_remove_cb_entry(bufferevent_get_input(buffers), inputCallback)
    Sockets.shutdown(bufferevent_getfd(buffers))
    bufferevent_decref(buffers)
  }

  static func withBuffer(_ text: String, _ use: (OpaquePointer) -> Void) {
    guard let buffer = evbuffer_new() else { return }
    defer { evbuffer_free(buffer) }
    evbuffer_add(buffer, text, text.utf8.count)
    use(buffer)
  }
}
