import Resources

/// A host and port that a Gateway's nginx serves: its paths, and for each the rules that may answer, best first.
struct GatewayHost: Sendable {
  /// The rules of one path.
  struct Path: Sendable {
    let path: String
    let type: String
    var choices: [Choice] = []

    /// True where the path alone decides.
    var isPlain: Bool { choices.count == 1 && choices[0].match.isPathOnly }
  }

  /// A rule that answers where its match fits.
  struct Choice: Sendable {
    let match: GatewayRoute.Match
    let rule: GatewayRoute.Rule
    /// The name of its share among several backends: `group_NAMESPACE__ROUTE_ruleN`.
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

    /// The documentation's order behind host and path: a method, the most headers, the most parameters, the oldest
    /// route, its name.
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
  /// The Secret with the certificate that it shows.
  let certificate: ObjectKey?
  private(set) var paths: [Path] = []

  /// The hosts of a Gateway, by port and name.
  static func all(of gateway: GatewayGraph.Gateway, _ routes: [GatewayRoute]) -> [GatewayHost] {
    var hosts: [GatewayHost] = []
    for listener in gateway.listeners where listener.isValid {
      for route in routes where route.isValid {
        let names = route.parents.filter { $0.gateway == gateway.object.key }
          .flatMap(\.hosts).filter { $0.listener == listener.name }.flatMap(\.hosts)
        for name in names {
          let known = hosts.firstIndex { $0.name == name && $0.port == listener.port }
          let place = known ?? hosts.count
          if known == nil {
            hosts.append(
              GatewayHost(name: name, port: listener.port, certificate: listener.certificate))
          }
          hosts[place].add(route)
        }
      }
    }
    for place in hosts.indices { hosts[place].sort() }
    return hosts.sorted { left, right in
      left.port == right.port ? left.name.precedes(right.name) : left.port < right.port
    }
  }

  private mutating func add(_ route: GatewayRoute) {
    for (number, rule) in route.rules.enumerated() {
      for match in rule.matches {
        let known = paths.firstIndex { $0.path == match.path && $0.type == match.type }
        let place = known ?? paths.count
        if known == nil { paths.append(Path(path: match.path, type: match.type)) }
        paths[place].choices.append(Choice(match, rule, number, of: route))
      }
    }
  }

  private mutating func sort() {
    for place in paths.indices {
      paths[place].choices.sort { $0.precedes($1) }
    }
    paths.sort { left, right in
      left.path == right.path ? left.type.precedes(right.type) : left.path.precedes(right.path)
    }
  }

  func has(_ path: String, _ type: String) -> Bool {
    paths.contains { $0.path == path && $0.type == type }
  }
}
