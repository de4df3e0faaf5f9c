/// Patterns of COPY and `.dockerignore`: `*` and `?` stay within a name, `**` goes over folders (Go's `filepath.Match`).
enum FilePattern {
  static func matches(_ pattern: String, _ path: String) -> Bool {
    matches(Array(pattern.utf8)[...], Array(path.utf8)[...])
  }

  private static func matches(_ pattern: ArraySlice<UInt8>, _ path: ArraySlice<UInt8>) -> Bool {
    guard let first = pattern.first else { return path.isEmpty }
    let rest = pattern.dropFirst()
    switch first {
    case UInt8(ascii: "*"):
      let isWide = rest.first == UInt8(ascii: "*")
      let behind = isWide ? rest.dropFirst() : rest
      // `**/x` fits x itself, too.
      if isWide, behind.first == UInt8(ascii: "/"), matches(behind.dropFirst(), path) {
        return true
      }
      var left = path
      while true {
        if matches(behind, left) { return true }
        guard let next = left.first, isWide || next != UInt8(ascii: "/") else { return false }
        left.removeFirst()
      }
    case UInt8(ascii: "?"):
      guard let next = path.first, next != UInt8(ascii: "/") else { return false }
      return matches(rest, path.dropFirst())
    default: return path.first == first && matches(rest, path.dropFirst())
    }
  }
}
