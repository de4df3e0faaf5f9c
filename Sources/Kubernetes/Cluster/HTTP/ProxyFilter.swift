import Patterns

/// The requests that `kubectl proxy` lets through, by regular expressions (`kubectl/pkg/proxy.FilterServer`).
package struct ProxyFilter: Hashable, Sendable {
  package var acceptedHosts: [String]
  package var acceptedPaths: [String]
  package var rejectedPaths: [String]
  package var rejectedMethods: [String]

  package init(hosts: [String], paths: [String], without: [String], withoutMethods: [String]) {
    acceptedHosts = hosts
    acceptedPaths = paths
    rejectedPaths = without
    rejectedMethods = withoutMethods
  }

  /// The error for the first invalid regular expression, if any.
  package var problem: String? {
    for text in acceptedPaths + rejectedPaths + acceptedHosts + rejectedMethods {
      do throws(Expression.Failure) { _ = try Regex(text, .perl) } catch {
        return "\(text): \(error.message)"
      }
    }
    return nil
  }

  /// True if a request may pass to the API server. `host` may include a port.
  func accepts(_ method: String, _ target: String, host: String) -> Bool {
    let path = String(target.prefix { $0 != "?" })
    var name = host
    if !name.hasSuffix("]"), let colon = name.lastIndex(of: ":") { name = String(name[..<colon]) }
    return !Self.matches(path, rejectedPaths) && !Self.matches(method, rejectedMethods)
      && Self.matches(path, acceptedPaths) && Self.matches(name, acceptedHosts)
  }

  private static func matches(_ text: String, _ expressions: [String]) -> Bool {
    expressions.contains { (try? Regex($0, .perl))?.captures(in: text) != nil }
  }
}
