import Resources

extension Status {
  /// A client's error when nothing listens at the API server's port.
  public static let connectionRefused = Status(
    0, "ConnectionRefused",
    "The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?"
  )

  /// A client's error when no packet comes back from the API server's machine.
  public static func unreachable(_ address: String) -> Status {
    Status(
      0, unreachableReason,
      "Unable to connect to the server: dial tcp \(address):6443: connect: no route to host")
  }
  public static let unreachableReason = "Unreachable"

  /// The error of a client whose own request timeout has expired.
  public static let deadlineExceeded = Status(
    0, unreachableReason, "Unable to connect to the server: context deadline exceeded")
  /// The error of a client that connects to the port but gets no response.
  public static let handshakeTimeout = Status(
    0, unreachableReason, "Unable to connect to the server: net/http: TLS handshake timeout")

  /// The error for a read that exceeds the API server's timeout, as client-go reports it.
  public static func timeout(_ request: Request, _ resource: Resource) -> Status {
    let name = request.name.isEmpty ? "" : " " + request.name
    let verb = request.verb == .list ? "get" : request.verb.rawValue
    return Status(
      504, "Timeout",
      "the server was unable to return a response in the time allotted, but may still be processing the request (\(verb) \(resource.groupResource)\(name))"
    )
  }

  public static let writeTimeout = Status(
    504, "Timeout",
    "Timeout: request did not complete within requested timeout - context deadline exceeded")

  /// True if the connection failed (code 0) or the request timed out.
  public var isNoResponse: Bool { code == 0 || code == 504 }

  /// True when the same request can succeed later: the fault is in the connection or the server.
  public var isTransient: Bool { code == 0 || code >= 500 }
}
