import Tree

extension Sites {
  /// The signing key of a package repository. It is a placeholder, because apt checks no signatures
  /// here.
  static func signingKey(of host: String) -> Answer {
    let body: String = Base64.encoded("A placeholder for the key of \(host)\n".utf8)
    return .page(
      "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n\(body)\n-----END PGP PUBLIC KEY BLOCK-----\n")
  }
}
