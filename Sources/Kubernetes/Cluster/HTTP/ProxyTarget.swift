/// The target of the API server's proxy: `NAME`, `NAME:PORT` or `SCHEME:NAME:PORT` (`SplitSchemeNamePort`).
struct ProxyTarget {
  let text: String
  let name: String
  /// A number or a name; empty if there is none.
  let port: String
  let isSecure: Bool
  let isValid: Bool

  init(_ text: String) {
    var parts: [Substring] = text.split(separator: ":", omittingEmptySubsequences: false)
    let scheme: Substring = parts.count == 3 ? parts.removeFirst() : ""
    self.text = text
    name = String(parts.first ?? "")
    port = parts.count == 2 ? String(parts[1]) : ""
    isSecure = scheme == "https"
    isValid = parts.count <= 2 && !name.isEmpty && ["", "http", "https"].contains(scheme)
  }
}
