import Resources

extension ImageRegistry {
  /// Returns the error message that containerd 1.7 reports when it cannot pull an image.
  package func pullError(of reference: String) -> String {
    let name = ImageName(reference)
    let quotedName = quoted(name.normalized)
    let beginning =
      "failed to pull and unpack image \(quotedName): failed to resolve reference \(quotedName): "
    let slash = name.repository.firstIndex(of: "/") ?? name.repository.endIndex
    let registry = String(name.repository[..<slash])
    let path = String(name.repository[slash...].dropFirst())
    let tag = name.digest.isEmpty ? name.tag : name.digest
    if hasRepository(reference) || Self.reportsNotFound.contains(registry)
      || registry.hasSuffix(".pkg.dev")
    {
      return "rpc error: code = NotFound desc = \(beginning)\(name.normalized): not found"
    }
    switch registry {
    case "docker.io":
      return beginning
        + "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
    case "ghcr.io":
      return beginning
        + "failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://ghcr.io/token?scope=repository%3A\(path.replacing("/", with: "%2F"))%3Apull&service=ghcr.io: 403 Forbidden"
    case "quay.io":
      return beginning
        + "unexpected status from HEAD request to https://quay.io/v2/\(path)/manifests/\(tag): 401 UNAUTHORIZED"
    default:
      let host = registry.split(separator: ":").first.map(String.init) ?? registry
      let isLocal = host == "localhost" || host == "127.0.0.1"
      let request = "\(isLocal ? "http" : "https")://\(registry)/v2/\(path)/manifests/\(tag)"
      let port = registry.split(separator: ":").dropFirst().first.map(String.init)
      return beginning + "failed to do request: Head \(quoted(request)): dial tcp"
        + (isLocal
          ? " 127.0.0.1:\(port ?? "80"): connect: connection refused"
          : ": lookup \(host): no such host")
    }
  }

  /// Registries that report a missing repository as not found, rather than as unauthorized.
  private static let reportsNotFound = [
    "registry.k8s.io", "k8s.gcr.io", "gcr.io", "mcr.microsoft.com",
  ]

  /// Returns the kubelet's error message for a malformed image reference, or nil if the reference
  /// is well formed.
  package static func referenceError(of reference: String) -> String? {
    let parts = reference.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    let path = (parts.first ?? "").split(separator: "/", omittingEmptySubsequences: false)
    let last = (path.last ?? "").split(separator: ":", omittingEmptySubsequences: false)
    let name = path.dropLast().dropFirst(path.count > 1 ? 1 : 0) + [last.first ?? ""]
    let isLower = name.allSatisfy { !$0.utf8.contains { (65...90).contains($0) } }
    let isValid =
      last.count <= 2 && last.last?.isEmpty == false
      && name.allSatisfy { part in
        !part.isEmpty
          && part.utf8.allSatisfy {
            (97...122).contains($0) || (48...57).contains($0) || "-._".utf8.contains($0)
          }
      }
    if isValid { return nil }
    let reason =
      "invalid reference format"
      + (isLower ? "" : ": repository name (\(name.joined(separator: "/"))) must be lowercase")
    return
      "Failed to apply default image tag \(quoted(reference)): couldn't parse image name \(quoted(reference)): \(reason)"
  }
}
