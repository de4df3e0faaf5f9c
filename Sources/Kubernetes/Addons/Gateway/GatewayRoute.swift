import Resources
import Tree

/// An HTTPRoute or a GRPCRoute, as far as a Gateway's controller has understood it.
struct GatewayRoute: Sendable {
  /// A rule: the requests that it is for, what is done to them, and who answers.
  struct Rule: Sendable {
    let matches: [Match]
    let filters: [Value]
    let backends: [Backend]
    /// True when the rule's backends speak gRPC.
    var isGRPC = false
  }

  /// Conditions that a request must meet, beside its host.
  struct Match: Sendable {
    /// `Exact`, `PathPrefix`, `RegularExpression`.
    let type: String
    let path: String
    let method: String?
    let headers: [Value]
    let parameters: [Value]

    init(_ tree: Value) {
      if let call = tree["method"]?.object {
        // gRPC calls a method by the path /SERVICE/METHOD.
        let service = call["service"]?.string
        let name = call["method"]?.string
        type = name == nil ? "PathPrefix" : call["type"]?.string ?? "Exact"
        path = "/" + [service, name].compactMap { $0 }.joined(separator: "/")
      } else {
        type = tree["path"]?["type"]?.string ?? "PathPrefix"
        path = tree["path"]?["value"]?.string ?? "/"
      }
      method = tree["method"]?.string
      headers = tree["headers"]?.array ?? []
      parameters = tree["queryParams"]?.array ?? []
    }

    var isPathOnly: Bool { method == nil && headers.isEmpty && parameters.isEmpty }
  }

  /// A Service to which a share of the requests goes; one that cannot be used answers 500.
  struct Backend: Sendable {
    let service: ObjectKey
    let port: Int64
    let weight: Int64
    var isValid = true

    var name: String { "\(service.namespace)_\(service.name)_\(port)" }
  }

  /// A Gateway that it names as its parent, and what came of that.
  struct Parent: Sendable {
    let gateway: ObjectKey
    var listener: String?
    var failure: [StandardCondition] = []
    /// By the listener's name: the hosts for which it sends requests here.
    var hosts: [(listener: String, hosts: [String])] = []
  }

  let object: CustomObject
  let hosts: [String]
  private(set) var rules: [Rule] = []
  private(set) var conditions = GatewayConditions()
  private(set) var isValid = true
  var parents: [Parent] = []

  init(_ object: CustomObject, _ references: GatewayReferences) {
    self.object = object
    let spec = object.content["spec"] ?? .emptyObject
    hosts = spec["hostnames"]?.array?.compactMap(\.string) ?? []
    var problems: [String] = []
    for (number, tree) in (spec["rules"]?.array ?? []).enumerated() {
      let place = "spec.rules[\(number)]"
      let matches = (tree["matches"]?.array ?? [.emptyObject]).map(Match.init)
      let found = Self.problems(matches, tree["filters"]?.array ?? [], place)
      if !found.isEmpty {
        problems += found
        // Its number counts in names, though it does nothing.
        rules.append(Rule(matches: [], filters: [], backends: []))
        continue
      }
      let backends = (tree["backendRefs"]?.array ?? []).enumerated().map { index, reference in
        backend(reference, "\(place).backendRefs[\(index)]", references)
      }
      rules.append(
        Rule(
          matches: matches, filters: tree["filters"]?.array ?? [], backends: backends,
          isGRPC: object.resource.kind == "GRPCRoute"))
    }
    guard !problems.isEmpty else { return }
    let text = problems.count == 1 ? problems[0] : "[" + problems.joined(separator: ", ") + "]"
    isValid = rules.contains { !$0.matches.isEmpty }
    conditions.add(
      isValid
        ? GatewayConditions.someRulesRefused(text)
        : GatewayConditions.rulesRefused("All rules are invalid: " + text))
  }

  /// The values that nginx's configuration could not hold, each with the reason.
  private static func problems(
    _ matches: [Match], _ filters: [Value], _ place: String
  ) -> [String] {
    var problems: [String] = []
    for (number, match) in matches.enumerated() {
      if !match.path.hasPrefix("/") || match.path.contains(where: { " \t\r\n{};".contains($0) }) {
        problems.append(
          "\(place).matches[\(number)].path.value: Invalid value: \(quoted(match.path)): must start with / and must not include any whitespace character, `{`, `}` or `;` (e.g. '/',  or '/path',  or '/path/subpath-123', regex used for validation is '/[^\\s{};]*')"
        )
      }
    }
    for (number, filter) in filters.enumerated() {
      let type = filter["type"]?.string ?? ""
      let member =
        type == "URLRewrite" ? "urlRewrite" : type.prefix(1).lowercased() + type.dropFirst()
      if filter[member] == nil {
        problems.append("\(place).filters[\(number)].\(member): Required value: cannot be nil")
      } else if !isSafe(filter) {
        problems.append(
          "\(place).filters[\(number)].\(member): Invalid value: a valid value must have all '\"' escaped and must not contain any '$' or end with an unescaped '\\'"
        )
      }
    }
    return problems
  }

  /// True where nginx's configuration can hold every text of a filter.
  private static func isSafe(_ value: Value, named name: String = "") -> Bool {
    switch value {
    case .object(let members):
      return members.allSatisfy { key, member in isSafe(member, named: key) }
    case .array(let elements): return elements.allSatisfy { isSafe($0, named: name) }
    case .string(let text):
      // These stand there without quotes.
      let isBare = ["name", "remove", "replaceFullPath", "replacePrefixMatch"].contains(name)
      let signs = isBare ? "\"\\$\r\n \t;{}" : "\"\\$\r\n"
      return !text.contains { signs.contains($0) }
    default: return true
    }
  }

  /// Finds a Service; the first thing that is wrong with the reference becomes a condition.
  private mutating func backend(
    _ tree: Value, _ place: String, _ references: GatewayReferences
  ) -> Backend {
    let key = ObjectKey(
      tree["namespace"]?.string ?? object.namespace, tree["name"]?.string ?? "")
    let port = tree["port"]?.int ?? 0
    var backend = Backend(service: key, port: port, weight: max(0, tree["weight"]?.int ?? 1))
    let kind = tree["kind"]?.string ?? "Service"
    let refusal: (reason: String, message: String)?
    if let group = tree["group"]?.string, !["core", ""].contains(group) {
      let supported: String =
        "\"core\", \"\""
        + (object.resource.kind == "HTTPRoute" ? ", \"inference.networking.k8s.io\"" : "")
      refusal = (
        "InvalidKind",
        "\(place).group: Unsupported value: \(quoted(group)): supported values: \(supported)"
      )
    } else if kind != "Service" {
      refusal = (
        "InvalidKind",
        "\(place).kind: Unsupported value: \(quoted(kind)): supported values: \"Service\""
      )
    } else if key.namespace != object.namespace,
      !references.allow("Service", key, from: object.resource.kind, in: object.namespace)
    {
      refusal = (
        "RefNotPermitted",
        "\(place).namespace: Forbidden: Backend ref to Service \(key.text) not permitted by any ReferenceGrant"
      )
    } else if port == 0 {
      refusal = ("UnsupportedValue", "\(place).port: Required value: port cannot be nil")
    } else if let service = references.service(key) {
      refusal =
        service.spec.ports.contains { Int64($0.port) == port }
        ? nil
        : ("BackendNotFound", "no matching port for Service \(key.name) and port \(port)")
    } else {
      refusal = ("BackendNotFound", "\(place).name: Not found: \(quoted(key.name))")
    }
    if let refusal {
      conditions.add(GatewayConditions.backendRefused(refusal.reason, refusal.message))
      backend.isValid = false
    }
    return backend
  }

  /// Its status: one entry for each parent of this controller's, and those of others as they are.
  func status(_ time: Time, controller: String) -> Value {
    let others = (object.content[path: ["status", "parents"]]?.array ?? [])
      .filter { $0["controllerName"]?.string != controller }
    let own = parents.map { parent -> Value in
      var all = GatewayConditions(GatewayConditions.routeAccepted)
      all.add(conditions.all)
      all.add(parent.failure)
      var reference: Value = [
        "group": .string(GatewayGraph.group), "kind": "Gateway",
        "name": .string(parent.gateway.name), "namespace": .string(parent.gateway.namespace),
      ]
      if let listener = parent.listener { reference["sectionName"] = .string(listener) }
      return [
        "conditions": all.tree(time, object.metadata.generation),
        "controllerName": .string(controller), "parentRef": reference,
      ]
    }
    return ["parents": .array(others + own)]
  }
}
