/// A parsed image reference, normalized as container runtimes do.
public struct ImageName: Hashable, Sendable {
  /// The repository with its registry, such as `docker.io/library/nginx`.
  public let repository: String
  public let tag: String
  public let digest: String

  public init(_ reference: String) {
    var text = reference
    (repository, tag, digest) = text.withUTF8 {
      Self.parts(of: UnsafeBufferPointer(rebasing: $0[...]))
    }
  }

  private static func parts(
    of bytes: UnsafeBufferPointer<UInt8>
  ) -> (repository: String, tag: String, digest: String) {
    func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }
    let atSign = bytes.firstIndex(of: UInt8(ascii: "@")) ?? bytes.count
    let digest = atSign < bytes.count ? text(atSign + 1..<bytes.count) : ""
    let lastSlash = bytes[..<atSign].lastIndex(of: UInt8(ascii: "/")) ?? -1
    // A colon before the last slash is a registry's port.
    let colon = bytes[(lastSlash + 1)..<atSign].lastIndex(of: UInt8(ascii: ":")) ?? atSign
    let tag = colon < atSign ? text(colon + 1..<atSign) : ""
    let name = text(0..<colon)
    let isDefault = tag.isEmpty && digest.isEmpty
    let firstSlash = bytes[..<colon].firstIndex(of: UInt8(ascii: "/")) ?? colon
    if firstSlash < colon, isRegistry(bytes[..<firstSlash]) {
      // Docker Hub's official images are in `library`, even if the registry is explicit.
      if bytes[..<firstSlash].elementsEqual("docker.io".utf8),
        !bytes[(firstSlash + 1)..<colon].contains(UInt8(ascii: "/"))
      {
        return (
          "docker.io/library/" + text(firstSlash + 1..<colon), isDefault ? "latest" : tag, digest
        )
      }
      return (name, isDefault ? "latest" : tag, digest)
    }
    let repository = (firstSlash < colon ? "docker.io/" : "docker.io/library/") + name
    return (repository, isDefault ? "latest" : tag, digest)
  }

  /// True when the first part of a reference names a registry: it has a dot or a port, or is `localhost`.
  private static func isRegistry(_ part: Slice<UnsafeBufferPointer<UInt8>>) -> Bool {
    part.contains(UInt8(ascii: ".")) || part.contains(UInt8(ascii: ":"))
      || part.elementsEqual("localhost".utf8)
  }

  public var isLatest: Bool { tag == "latest" }
  /// As the runtime reports it: `docker.io/library/nginx:1.27`.
  public var normalized: String {
    repository + (tag.isEmpty ? "" : ":" + tag) + (digest.isEmpty ? "" : "@" + digest)
  }
  /// The last part of the repository: `nginx`.
  public var shortName: String { String(repository.split(separator: "/").last ?? "") }
}
