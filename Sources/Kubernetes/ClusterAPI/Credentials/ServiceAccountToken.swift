import Hashing
import Resources
import Simulation
import Tree

/// A ServiceAccount token: a JWT (RFC 7519) with an account, an expiry time and audiences.
public struct ServiceAccountToken: Hashable, Sendable {
  /// The object that a token is bound to. Deleting that object invalidates the token.
  public struct Bound: Hashable, Sendable {
    public let kind: String
    public let name: String
    public let uid: String

    public init(kind: String, name: String, uid: String) {
      self.kind = kind
      self.name = name
      self.uid = uid
    }
  }

  /// The kinds of objects that a token can be bound to.
  public static let bindable = [
    "Node": Catalog.nodes, "Pod": Catalog.pods, "Secret": Catalog.secrets,
  ]

  /// The API server's audience, which is also the issuer of all tokens.
  public static let audience = "https://kubernetes.default.svc.cluster.local"

  public var namespace: String
  public var account: String
  /// Empty in the tokens that are mounted into pods.
  public var accountUID = ""
  public var bound: Bound?
  public var audiences = [ServiceAccountToken.audience]
  /// Seconds since 1970.
  public var issuedAt: Int64
  public var expiresAt: Int64
  /// The token's unique ID (`jti`).
  public var identifier: String

  public init(
    _ namespace: String, _ account: String, from issuedAt: Int64, seconds: Int64, identifier: String
  ) {
    self.namespace = namespace
    self.account = account
    self.issuedAt = issuedAt
    expiresAt = issuedAt +| seconds
    self.identifier = identifier
  }

  /// The token that is mounted into a pod. It is valid for one year.
  public static func text(for pod: Object<Pod>) -> String {
    let account = pod.spec.serviceAccountName.isEmpty ? "default" : pod.spec.serviceAccountName
    var token = ServiceAccountToken(
      pod.namespace, account, from: pod.metadata.creationTimestamp?.unixSeconds ?? 0,
      seconds: 31_536_000, identifier: identifier(from: "token " + pod.uid))
    token.bound = Bound(kind: "Pod", name: pod.name, uid: pod.uid)
    return token.text
  }

  /// Derives a UUID-shaped identifier from a string's hash.
  public static func identifier(from text: String) -> String {
    let digits = SHA256.hex(of: text)
    var parts: [Substring] = []
    var rest: Substring = digits[...]
    for length in [8, 4, 4, 4, 12] {
      parts.append(rest.prefix(length))
      rest = rest.dropFirst(length)
    }
    return parts.joined(separator: "-")
  }

  // MARK: Text

  private static let header: Value = [
    "alg": "RS256", "kid": "Tq3x8yPzqUuX0n0iTqXQmJcFhXWJ0f0m7rW1bC5sV2k",
  ]

  /// The encoded JWT.
  public var text: String {
    var kubernetes: Value = [
      "namespace": .string(namespace), "serviceaccount": ["name": .string(account)],
    ]
    if !accountUID.isEmpty { kubernetes.set("serviceaccount", "uid", to: .string(accountUID)) }
    if let bound {
      kubernetes[bound.kind.lowercased()] = [
        "name": .string(bound.name), "uid": .string(bound.uid),
      ]
    }
    let body: Value = [
      "aud": .array(audiences.map(Value.string)), "exp": .int(expiresAt), "iat": .int(issuedAt),
      "iss": .string(Self.audience), "jti": .string(identifier), "kubernetes.io": kubernetes,
      "nbf": .int(issuedAt), "sub": .string("system:serviceaccount:\(namespace):\(account)"),
    ]
    let signed = [Self.header, body].map { Base64.urlEncoded($0.json(escapingHTML: false).utf8) }
      .joined(separator: ".")
    return signed + "." + Self.signature(of: signed)
  }

  /// Parses a token. Fails if it is malformed or its signature does not match.
  public init?(_ text: String) {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 3, parts[2] == Self.signature(of: parts[0] + "." + parts[1]),
      let bytes = Self.decoded(parts[1])
    else { return nil }
    var reader = JSONReader(bytes)
    guard let body = try? reader.document(), let claims = body["kubernetes.io"],
      let namespace = claims["namespace"]?.string,
      let account = claims["serviceaccount"]?["name"]?.string
    else { return nil }
    let issuedAt = body["iat"]?.int ?? 0
    self.init(
      namespace, account, from: issuedAt, seconds: (body["exp"]?.int ?? 0) -| issuedAt,
      identifier: body["jti"]?.string ?? "")
    audiences = body["aud"]?.array?.compactMap(\.string) ?? []
    accountUID = claims["serviceaccount"]?["uid"]?.string ?? ""
    for kind in ["Node", "Pod", "Secret"] {
      guard let object = claims[kind.lowercased()], let name = object["name"]?.string else {
        continue
      }
      bound = Bound(kind: kind, name: name, uid: object["uid"]?.string ?? "")
    }
  }

  /// A stand-in for an RSA signature: 256 bytes derived from the text with SHA-256.
  private static func signature(of text: String) -> String {
    Base64.urlEncoded(
      (0..<8).flatMap { SHA256.bytes(of: Array("service account key \($0) \(text)".utf8)) })
  }

  private static func decoded(_ text: String) -> [UInt8]? {
    let plain = text.replacing("-", with: "+").replacing("_", with: "/")
    return Base64.decoded(plain.paddedForBase64)
  }
}
