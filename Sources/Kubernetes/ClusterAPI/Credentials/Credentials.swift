/// The credentials that a client presents to the API server.
public enum Credentials: Hashable, Sendable {
  /// An anonymous request.
  case none
  /// `Authorization: Bearer …`
  case token(String)
  /// A client certificate and its private key, both in PEM.
  case certificate(String, key: String)
}

/// The UID and extra attributes of an authenticated user.
public struct UserDetails: Hashable, Sendable {
  public struct Extra: Hashable, Sendable {
    public let name: String
    public let values: [String]

    public init(name: String, values: [String]) {
      self.name = name
      self.values = values
    }
  }

  public var uid = ""
  public var extra: [Extra] = []

  public init(uid: String = "", extra: [Extra] = []) {
    self.uid = uid
    self.extra = extra
  }

  /// The attribute that identifies the token or certificate with which the user authenticated.
  public static func credential(_ text: String) -> Extra {
    Extra(name: "authentication.kubernetes.io/credential-id", values: [text])
  }
}
