import Hashing
import Tree

/// Parses image references like github.com/distribution/reference.
enum ImageReference {
  /// Derives the container name that `create deployment` uses for an image.
  static func containerName(_ image: String) -> String {
    var name =
      image.split(separator: "/", omittingEmptySubsequences: false).last.map(String.init)
      ?? image
    for separator in [":", "@"] as [Character] {
      if let index = name.firstIndex(of: separator) { name = String(name[..<index]) }
    }
    guard name.contains(where: { "_.".contains($0) }) || name != name.lowercased() else {
      return name
    }
    let plain = String(name.lowercased().map { "_.".contains($0) ? "-" : $0 })
    return plain + "-" + suffix(of: image)
  }

  /// Returns five characters from an FNV-1a hash of the image. Real kubectl picks them at random.
  private static func suffix(of image: String) -> String {
    let letters = Array("bcdfghjklmnpqrstvwxz2456789")
    var hash: UInt64 = FNV.hash64(image.utf8)
    var text = ""
    for _ in 0..<5 {
      text.append(letters[Int(hash % UInt64(letters.count))])
      hash /= UInt64(letters.count)
    }
    return text
  }

  /// Returns the parse error for an image reference, or nil if it is valid.
  static func problem(_ text: String) -> String? {
    isReference(text) ? nil : "invalid reference format"
  }

  private static func isReference(_ text: String) -> Bool {
    var rest = text[...]
    if let at = rest.firstIndex(of: "@") {
      let digest = rest[rest.index(after: at)...].split(separator: ":")
      guard digest.count == 2, digest[1].count >= 32,
        digest[1].allSatisfy({ $0.isHexDigit })
      else { return false }
      rest = rest[..<at]
    }
    let slash = rest.lastIndex(of: "/") ?? rest.startIndex
    if let colon = rest[slash...].firstIndex(of: ":") {
      let tag = rest[rest.index(after: colon)...]
      guard let first = tag.first, isAlphanumeric(first) || first == "_", tag.count <= 128,
        tag.allSatisfy({ isAlphanumeric($0) || "_.-".contains($0) })
      else { return false }
      rest = rest[..<colon]
    }
    var parts = rest.split(separator: "/", omittingEmptySubsequences: false)
    if parts.count > 1, let host = parts.first,
      host == "localhost" || host.contains(".") || host.contains(":")
        || host != host.lowercased()
    {
      guard host.allSatisfy({ isAlphanumeric($0) || ".-:[]".contains($0) }) else { return false }
      parts.removeFirst()
    }
    return !parts.isEmpty && parts.allSatisfy(isPathComponent)
  }

  private static func isPathComponent(_ part: Substring) -> Bool {
    guard let first = part.first, let last = part.last else { return false }
    func isLower(_ letter: Character) -> Bool { isAlphanumeric(letter) && !letter.isUppercase }
    return isLower(first) && isLower(last)
      && part.allSatisfy { isLower($0) || "._-".contains($0) }
  }

  private static func isAlphanumeric(_ letter: Character) -> Bool {
    letter.isASCII && (letter.isLetter || letter.isNumber)
  }
}
