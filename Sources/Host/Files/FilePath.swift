/// Lexical operations on paths. They do not resolve symbolic links.
package enum FilePath {
  /// An absolute path without `.`, `..` and doubled slashes.
  package static func absolute(_ path: String, in folder: String) -> String {
    if isClean(path) { return path }
    var parts: [Substring] = []
    for part in (path.hasPrefix("/") ? path : folder + "/" + path).split(separator: "/") {
      switch part {
      case ".": continue
      case "..": if !parts.isEmpty { parts.removeLast() }
      default: parts.append(part)
      }
    }
    return "/" + parts.joined(separator: "/")
  }

  /// True for an absolute path with no empty name and no name that starts with a dot.
  private static func isClean(_ path: String) -> Bool {
    let slash = UInt8(ascii: "/")
    let dot = UInt8(ascii: ".")
    var previous: UInt8 = 0
    for byte in path.utf8 {
      if previous == slash, byte == slash || byte == dot { return false }
      previous = byte
    }
    return path.utf8.first == slash && previous != slash
  }

  /// Splits a path into its folder and last component. The folder is empty for `name` and `/name`.
  package static func split(_ path: String) -> (folder: String, name: String) {
    guard let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")) else { return ("", path) }
    return (String(path[..<slash]), String(path[path.utf8.index(after: slash)...]))
  }

  /// True when `path` is `folder` or lies below it; both are absolute.
  package static func isWithin(_ path: String, _ folder: String) -> Bool {
    let length: Int = folder.utf8.count
    guard path.utf8.count > length else { return folder == "/" || path == folder }
    return folder == "/"
      || path.utf8.dropFirst(length).first == UInt8(ascii: "/")
        && path.utf8.starts(with: folder.utf8)
  }
}
