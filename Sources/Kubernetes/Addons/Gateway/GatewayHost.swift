import Resources

/// A virtual server in a Gateway's nginx: a hostname and port, with the route rules for each path
/// in order of precedence.
struct GatewayHost: Sendable {
  /// The rules of one path.
  struct Path: Sendable {
    let path: String
    let type: String
    var choices: [Choice] = []

    /// True if the path alone selects the rule, without conditions on the method, headers or query.
    var isPlain: Bool { choices.count == 1 && choices[0].match.isPathOnly }
  }

  /// One match of a route rule, which is a candidate for the requests to a path.
  struct Choice: Sendable {
    let match: GatewayRoute.Match
    let rule: GatewayRoute.Rule
    /// The name of the rule's traffic split among its backends: `group_NAMESPACE__ROUTE_ruleN`.
    let group: String
    private let created: Int64
    private let key: ObjectKey

    init(
      _ match: GatewayRoute.Match, _ rule: GatewayRoute.Rule, _ number: Int, of route: GatewayRoute
    ) {
      self.match = match
      self.rule = rule
      key = route.object.key
      created = route.object.metadata.creationTimestamp?.unixSeconds ?? 0
      group = "group_\(key.namespace)__\(key.name)_rule\(number)"
    }

    /// The Gateway API's precedence for the same host and path: a method match, the most header
    /// matches, the most query matches, the oldest route, and then the route's namespace and name.
    func precedes(_ other: Choice) -> Bool {
      if (match.method == nil) != (other.match.method == nil) { return match.method != nil }
      if match.headers.count != other.match.headers.count {
        return match.headers.count > other.match.headers.count
      }
      if match.parameters.count != other.match.parameters.count {
        return match.parameters.count > other.match.parameters.count
      }
      return created == other.created ? key < other.key : created < other.created
    }
  }

  let name: String
  let port: Int64
  /// The Secret with the server's TLS certificate.
  let certificate: ObjectKey?
  private(set) var paths: [Path] = []

  /// A Gateway's virtual servers, sorted by port and name.
  static func all(of gateway: GatewayGraph.Gateway, _ routes: [GatewayRoute]) -> [GatewayHost] {
    var hosts: [GatewayHost] = []
    for listener in gateway.listeners where listener.isValid {
      for route in routes where route.isValid {
        let names = route.parents.filter { $0.gateway == gateway.object.key }
          .flatMap(\.hosts).filter { $0.listener == listener.name }.flatMap(\.hosts)
        for name in names {
          let existingIndex = hosts.firstIndex { $0.name == name && $0.port == listener.port }
          let index = existingIndex ?? hosts.count
          if existingIndex == nil {
            hosts.append(
              GatewayHost(name: name, port: listener.port, certificate: listener.certificate))
          }
          hosts[index].add(route)
        }
      }
    }
    for index in hosts.indices { hosts[index].sort() }
    return hosts.sorted { left, right in
      left.port == right.port ? left.name.precedes(right.name) : left.port < right.port
    }
  }

  private mutating func add(_ route: GatewayRoute) {
    for (number, rule) in route.rules.enumerated() {
      for match in rule.matches {
        let existingIndex = paths.firstIndex { $0.path == match.path && $0.type == match.type }
        let index = existingIndex ?? paths.count
        if existingIndex == nil { paths.append(Path(path: match.path, type: match.type)) }
        paths[index].choices.append(Choice(match, rule, number, of: route))
      }
    }
  }

  private mutating func sort() {
    for index in paths.indices {
      paths[index].choices.sort { $0.precedes($1) }
    }
    paths.sort { left, right in
      left.path == right.path ? left.type.precedes(right.type) : left.path.precedes(right.path)
    }
  }

  func has(_ path: String, _ type: String) -> Bool {
    paths.contains { $0.path == path && $0.type == type }
  }
}
