/// The front end's files, which are embedded from `Data`.
package enum WebAssets {
  /// The parts that a page with a `Viewer` needs.
  package static let viewer: [String] = [
    "scene", "focus", "cluster", "objects", "packet", "viewer",
  ]

  package static func text(_ path: String) -> String? { EmbeddedFiles.text(path) }

  /// Joins the files `TYPE/PART*.TYPE`: part by part, and by name within a part.
  static func joined(_ type: String, parts: [String]) -> String {
    let suffix = "." + type
    let names = EmbeddedFiles.paths.filter { $0.hasSuffix(suffix) }
      .map { String($0.dropLast(suffix.count)) }.sorted()
    var chosen: [String] = []
    for part in parts {
      chosen += names.filter { $0.hasPrefix("\(type)/\(part)") && !chosen.contains($0) }
    }
    return chosen.compactMap { text($0 + suffix) }.joined(separator: "\n")
  }
}
