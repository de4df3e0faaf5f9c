import Wire

/// The pages of the outside world that the model has: the documentation's examples, under the addresses that its tasks name.
package enum Sites {
  /// The response for a URL.
  package enum Answer: Hashable, Sendable {
    case page(String)
    /// The site is known and has no such page.
    case missing
    /// The model knows no such site.
    case unknownSite(String)
  }

  package static func get(_ url: String) -> Answer {
    let address = URLParts(url)
    let host: String = address.authority
    let path: String = address.path
    var parts: [String] = path.split(separator: "/").map(String.init)
    // GitHub also takes a branch or a tag in full: OWNER/NAME/refs/heads/main/….
    if parts.count > 4, parts[2] == "refs" { parts.removeSubrange(2...3) }
    if let page = release(host, parts) { return page }
    guard let site = sites.first(where: { $0.host == host }) else { return .unknownSite(host) }
    guard path.hasPrefix(site.folder) else { return .missing }
    let name = path.dropFirst(site.folder.utf8.count)
    return EmbeddedFiles.text("examples/\(name)").map { .page($0) } ?? .missing
  }

  /// True for a host of which the model has every page, so that any other is a real 404.
  package static func isComplete(_ host: some StringProtocol) -> Bool {
    host == "example.com" || host == "www.example.com"
  }

  /// Where the examples lie.
  private static let sites: [(host: String, folder: String)] = [
    ("k8s.io", "/examples/"), ("kubernetes.io", "/examples/"),
    ("raw.githubusercontent.com", "/kubernetes/website/main/content/en/examples/"),
  ]

  /// The paths of all examples, in byte order.
  package static let names: [String] = EmbeddedFiles.paths(in: "examples")
}
