/// The proof that a client shows of who it is.
public enum Credentials: Hashable, Sendable {
  /// Nothing.
  case none
  /// `Authorization: Bearer …`
  case token(String)
  /// A certificate and its key, as files have them.
  case certificate(String, key: String)
}

/// Details that authentication finds out besides a name and groups.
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

  /// The token or the certificate by which somebody is known.
  public static func credential(_ text: String) -> Extra {
    Extra(name: "authentication.kubernetes.io/credential-id", values: [text])
  }
}
