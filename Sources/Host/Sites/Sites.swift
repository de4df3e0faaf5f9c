import Wire

/// The simulated websites, at the URLs that the Kubernetes documentation's tasks use.
package enum Sites {
  /// The response for a URL.
  package enum Answer: Hashable, Sendable {
    case page(String)
    /// The site is known and has no such page.
    case missing
    /// The host is not simulated.
    case unknownSite(String)
  }

  package static func get(_ url: String) -> Answer {
    let address = URLParts(url)
    let host: String = address.authority
    let path: String = address.path
    var parts: [String] = path.split(separator: "/").map(String.init)
    // GitHub also accepts a full ref, as in OWNER/NAME/refs/heads/main/PATH.
    if parts.count > 4, parts[2] == "refs" { parts.removeSubrange(2...3) }
    if let page = release(host, parts) { return page }
    guard let site = sites.first(where: { $0.host == host }) else { return .unknownSite(host) }
    guard path.hasPrefix(site.folder) else { return .missing }
    let name = path.dropFirst(site.folder.utf8.count)
    return EmbeddedFiles.text("examples/\(name)").map { .page($0) } ?? .missing
  }

  /// True if every page of the host is simulated, so that a missing page is a real 404.
  package static func isComplete(_ host: some StringProtocol) -> Bool {
    host == "example.com" || host == "www.example.com"
  }

  /// The hosts and path prefixes that serve the documentation's examples.
  private static let sites: [(host: String, folder: String)] = [
    ("k8s.io", "/examples/"), ("kubernetes.io", "/examples/"),
    ("raw.githubusercontent.com", "/kubernetes/website/main/content/en/examples/"),
  ]

  /// The paths of all examples, in byte order.
  package static let names: [String] = EmbeddedFiles.paths(in: "examples")
}
