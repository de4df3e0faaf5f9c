/// How nginx handled a request, for the `why` command. Each fact is derived from the saved exchange
/// on demand.
package final class ProxyDecision: Sendable {
  package enum Match: Sendable { case exact, prefix, expression }

  private let run: NginxExchange
  private let configuredAt: Int64

  init(_ run: NginxExchange, configuredAt: Int64) {
    self.run = run
    self.configuredAt = configuredAt
  }

  /// 0 while it waits for a backend.
  package var status: Int { run.response?.status ?? 0 }
  /// nginx's own error or redirect, such as 497; nil if it passed on a response.
  package var ownStatus: Int? { run.ownStatus }
  package var host: String { run.host }
  package var path: String { run.request.path }
  package var headers: HTTPHeaders { run.request.headers }
  package var client: String { run.connection.client }
  package var variables: [String: String] { run.variables }
  package var backend: String? { run.backend }
  package var forwarded: NginxForward? { run.forwarded }
  package var redirection: String? { run.response?.headers["Location"] }
  /// The last message in the error log.
  package var error: String? { run.errors.last?.text.prefixed(upTo: "\u{0}") }
  package var pass: ConfigurationLine? { run.proxyPass?.source }
  package var rewrite: ConfigurationLine? { run.rewriter?.source }
  package var root: ConfigurationLine? { run.root?.source }
  /// The number of groups in the last regular expression that matched.
  package var groupCount: Int { max(0, run.captures.count - 1) }

  package var server: NginxServer? { run.server }
  package var isServerNamed: Bool { run.isServerNamed }
  /// The server blocks that listen on the request's port.
  package var servers: [NginxServer] {
    run.configuration.servers.filter { $0.listens.contains { $0.port == run.connection.port } }
  }

  /// Another server block that has a longer prefix for the path, or proxies it.
  package var serverWithLocation: NginxServer? {
    servers.first { other in
      (other.file, other.line) != (server?.file ?? "", server?.line ?? 0)
        && other.locations.contains {
          path.hasPrefix($0.name)
            && ($0.name.count > location?.name.count ?? 1
              || !isServerNamed && !$0.settings["proxy_pass"].isEmpty)
        }
    }
  }

  package var location: NginxLocation? { run.location }
  package var match: Match? {
    switch run.location?.kind {
    case .exact?: .exact
    case .prefix?, .priorityPrefix?: .prefix
    case .expression?: .expression
    case .named?, nil: nil
    }
  }
  /// The other locations that also match the path.
  package var otherLocations: [NginxLocation] {
    (run.server?.locations ?? []).filter {
      guard $0.text != run.location?.text else { return false }
      return switch $0.kind {
      case .prefix, .priorityPrefix: path.hasPrefix($0.name)
      case .expression(let regex): regex.captures(in: path) != nil
      case .exact, .named: false
      }
    }
  }

  package var upstream: NginxUpstream? { run.configuration.upstreams.first { $0.name == backend } }
  /// The addresses that it tried, in order.
  package var tried: [String] { run.tried }

  /// The port that the client requested and nginx's listening port, if a redirect wrongly uses the
  /// latter.
  package var replacedPort: (asked: Int, own: Int)? {
    guard let relative = run.redirection, let redirection, redirection != relative,
      let asked = headers["Host"]?.split(separator: ":").dropFirst().last.flatMap({ Int($0) }),
      asked != run.connection.port
    else { return nil }
    return (asked, run.connection.port)
  }

  /// True if `server` is an nginx that has reloaded its configuration since this request.
  package func isOutdated(by server: any Server) -> Bool {
    (server as? Nginx).map { $0.configuredAt != configuredAt } ?? false
  }
}
