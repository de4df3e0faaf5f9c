import Resources
import Tree

/// A parsed and validated HTTPRoute or GRPCRoute.
struct GatewayRoute: Sendable {
  /// A route rule, with its matches, filters and backends.
  struct Rule: Sendable {
    let matches: [Match]
    let filters: [Value]
    let backends: [Backend]
    /// True when the rule's backends speak gRPC.
    var isGRPC = false
  }

  /// The conditions that a request must meet, apart from its host.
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

  /// A Service that receives a weighted share of the requests. An invalid backend's share gets a
  /// 500 response.
  struct Backend: Sendable {
    let service: ObjectKey
    let port: Int64
    let weight: Int64
    var isValid = true

    var name: String { "\(service.namespace)_\(service.name)_\(port)" }
  }

  /// A Gateway in `parentRefs`, with the result of attaching the route to it.
  struct Parent: Sendable {
    let gateway: ObjectKey
    var listener: String?
    var failure: [StandardCondition] = []
    /// The hostnames that each listener routes here.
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
      let fieldPath = "spec.rules[\(number)]"
      let matches = (tree["matches"]?.array ?? [.emptyObject]).map(Match.init)
      let found = Self.problems(matches, tree["filters"]?.array ?? [], fieldPath)
      if !found.isEmpty {
        problems += found
        // Keep an empty rule, because the later rules' indexes appear in generated names.
        rules.append(Rule(matches: [], filters: [], backends: []))
        continue
      }
      let backends = (tree["backendRefs"]?.array ?? []).enumerated().map { index, reference in
        backend(reference, "\(fieldPath).backendRefs[\(index)]", references)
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

  /// A validation error for each path or filter that would be unsafe in nginx's configuration.
  private static func problems(
    _ matches: [Match], _ filters: [Value], _ fieldPath: String
  ) -> [String] {
    var problems: [String] = []
    for (number, match) in matches.enumerated() {
      if !match.path.hasPrefix("/") || match.path.contains(where: { " \t\r\n{};".contains($0) }) {
        problems.append(
          "\(fieldPath).matches[\(number)].path.value: Invalid value: \(quoted(match.path)): must start with / and must not include any whitespace character, `{`, `}` or `;` (e.g. '/',  or '/path',  or '/path/subpath-123', regex used for validation is '/[^\\s{};]*')"
        )
      }
    }
    for (number, filter) in filters.enumerated() {
      let type = filter["type"]?.string ?? ""
      let member =
        type == "URLRewrite" ? "urlRewrite" : type.prefix(1).lowercased() + type.dropFirst()
      if filter[member] == nil {
        problems.append("\(fieldPath).filters[\(number)].\(member): Required value: cannot be nil")
      } else if !isSafe(filter) {
        problems.append(
          "\(fieldPath).filters[\(number)].\(member): Invalid value: a valid value must have all '\"' escaped and must not contain any '$' or end with an unescaped '\\'"
        )
      }
    }
    return problems
  }

  /// True if every string in a filter is safe to put in nginx's configuration.
  private static func isSafe(_ value: Value, named name: String = "") -> Bool {
    switch value {
    case .object(let members):
      return members.allSatisfy { key, member in isSafe(member, named: key) }
    case .array(let elements): return elements.allSatisfy { isSafe($0, named: name) }
    case .string(let text):
      // These fields are written without quotes.
      let isUnquoted = ["name", "remove", "replaceFullPath", "replacePrefixMatch"].contains(name)
      let forbidden = isUnquoted ? "\"\\$\r\n \t;{}" : "\"\\$\r\n"
      return !text.contains { forbidden.contains($0) }
    default: return true
    }
  }

  /// Resolves a backend reference. If it is invalid, adds a condition for its first problem.
  private mutating func backend(
    _ tree: Value, _ fieldPath: String, _ references: GatewayReferences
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
        "\(fieldPath).group: Unsupported value: \(quoted(group)): supported values: \(supported)"
      )
    } else if kind != "Service" {
      refusal = (
        "InvalidKind",
        "\(fieldPath).kind: Unsupported value: \(quoted(kind)): supported values: \"Service\""
      )
    } else if key.namespace != object.namespace,
      !references.allow("Service", key, from: object.resource.kind, in: object.namespace)
    {
      refusal = (
        "RefNotPermitted",
        "\(fieldPath).namespace: Forbidden: Backend ref to Service \(key.text) not permitted by any ReferenceGrant"
      )
    } else if port == 0 {
      refusal = ("UnsupportedValue", "\(fieldPath).port: Required value: port cannot be nil")
    } else if let service = references.service(key) {
      refusal =
        service.spec.ports.contains { Int64($0.port) == port }
        ? nil
        : ("BackendNotFound", "no matching port for Service \(key.name) and port \(port)")
    } else {
      refusal = ("BackendNotFound", "\(fieldPath).name: Not found: \(quoted(key.name))")
    }
    if let refusal {
      conditions.add(GatewayConditions.backendRefused(refusal.reason, refusal.message))
      backend.isValid = false
    }
    return backend
  }

  /// The route's status, with an entry for each of this controller's parents. Other controllers'
  /// entries are preserved.
  func status(_ time: Time, controller: String) -> Value {
    let others = (object.content[path: ["status", "parents"]]?.array ?? [])
      .filter { $0["controllerName"]?.string != controller }
    let ownEntries = parents.map { parent -> Value in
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
    return ["parents": .array(others + ownEntries)]
  }
}
