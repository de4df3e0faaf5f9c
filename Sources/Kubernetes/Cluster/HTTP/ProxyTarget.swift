/// The target of the API server's proxy: `NAME`, `NAME:PORT` or `SCHEME:NAME:PORT` (`SplitSchemeNamePort`).
struct ProxyTarget {
  let text: String
  let name: String
  /// A number or a name; empty where there is none.
  let port: String
  let isSecure: Bool
  let isValid: Bool

  init(_ text: String) {
    var words: [Substring] = text.split(separator: ":", omittingEmptySubsequences: false)
    let scheme: Substring = words.count == 3 ? words.removeFirst() : ""
    self.text = text
    name = String(words.first ?? "")
    port = words.count == 2 ? String(words[1]) : ""
    isSecure = scheme == "https"
    isValid = words.count <= 2 && !name.isEmpty && ["", "http", "https"].contains(scheme)
  }
}
