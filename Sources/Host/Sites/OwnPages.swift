import Tree
import Wire

/// Extra files that a world serves at its own URLs, in addition to those of `Sites`.
///
/// Lookups ignore a URL's scheme, its query and a leading `www.`.
package struct OwnPages: Sendable {
  private var texts: [String: String] = [:]

  package init() {}

  /// In byte order of their URLs.
  package var all: [(url: String, text: String)] {
    texts.keys.sortedByBytes().map { ("https://" + $0, texts[$0] ?? "") }
  }

  package var hosts: [String] { Set(texts.keys.map { URLParts($0).host }).sortedByBytes() }

  package subscript(url: String) -> String? {
    get { texts.isEmpty ? nil : texts[Self.key(url)] }
    set { texts[Self.key(url)] = newValue }
  }

  /// The files below a URL, which `git clone` treats as a repository; nil if there are none.
  package func repository(_ url: String) -> [(path: String, text: String)]? {
    let folder: String = Self.key(url) + "/"
    let files: [(path: String, text: String)] = texts.keys.filter { $0.hasPrefix(folder) }
      .sortedByBytes().map { (String($0.dropFirst(folder.count)), texts[$0] ?? "") }
    return files.isEmpty ? nil : files
  }

  /// Normalizes a URL. `NAME.git` and `NAME` are the same folder.
  private static func key(_ url: String) -> String {
    let parts = URLParts(url)
    let names: [Substring] = parts.path.split(separator: "/").map {
      $0.dropLast($0.hasSuffix(".git") ? 4 : 0)
    }
    return ([parts.host.lowercased().trimmingPrefix("www.")] + names).joined(separator: "/")
  }
}
