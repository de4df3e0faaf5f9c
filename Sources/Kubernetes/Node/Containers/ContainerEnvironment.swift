import Resources
import Tree

/// Computes a container's environment variables from its spec (`makeEnvironmentVariables` in
/// `pkg/kubelet/kubelet_pods.go`).
package enum ContainerEnvironment {
  typealias Reference = (source: PodConfiguration.Source, name: String, isOptional: Bool)

  /// The ConfigMaps and Secrets that a container's variables come from.
  static func references(of spec: Container) -> [Reference] {
    var result: [Reference] = []
    for from in spec.rest["envFrom"]?.array ?? [] {
      if let found = reference(from, "configMapRef", "secretRef") { result.append(found) }
    }
    for variable in spec.env {
      if let found = reference(variable.valueFrom, "configMapKeyRef", "secretKeyRef") {
        result.append(found)
      }
    }
    return result
  }

  /// Reads a reference from whichever of the two fields `tree` has.
  static func reference(_ tree: Value, _ map: String, _ secret: String) -> Reference? {
    for (key, source) in [(map, PodConfiguration.Source.configMap), (secret, .secret)] {
      if let found = tree[key], let name = found["name"]?.string {
        return (source, name, found["optional"]?.bool ?? false)
      }
    }
    return nil
  }

  /// A missing ConfigMap or Secret or, if `key` is set, a missing key in it.
  typealias MissingReference = (item: PodConfiguration.Item, key: String?)

  /// Returns the message for `CreateContainerConfigError`, or nil if all references resolve.
  static func problem(of spec: Container, _ worker: PodWorker) -> String? {
    guard let (item, key) = firstMissingReference(of: spec, worker.configuration) else {
      return nil
    }
    if let key {
      return "couldn't find key \(key) in \(item.source.title) \(worker.pod.namespace)/\(item.name)"
    }
    return item.problem.isEmpty
      ? "\(item.source.resourceName) \(quoted(item.name)) not found" : item.problem
  }

  /// Returns the first required object or key that is missing.
  static func firstMissingReference(of spec: Container, _ configuration: PodConfiguration)
    -> MissingReference?
  {
    for (source, name, isOptional) in references(of: spec) where !isOptional {
      if let item = configuration.item(source, name), item.data == nil { return (item, nil) }
    }
    for variable in spec.env {
      for (field, source) in [
        ("configMapKeyRef", PodConfiguration.Source.configMap), ("secretKeyRef", .secret),
      ] {
        guard let found = variable.valueFrom[field], let name = found["name"]?.string,
          let key = found["key"]?.string, found["optional"]?.bool != true,
          let item = configuration.item(source, name), let data = item.data, data[key] == nil
        else { continue }
        return (item, key)
      }
    }
    return nil
  }

  /// Resolves the spec's `envFrom` and `env`. A value can refer to an earlier variable or to one in
  /// `services`.
  static func variables(of view: ContainerView, services: StringMap) -> StringMap {
    let spec = view.spec
    let worker = view.worker
    var result = StringMap()
    for from in spec.rest["envFrom"]?.array ?? [] {
      guard let (source, name, _) = reference(from, "configMapRef", "secretRef"),
        let data = worker.configuration.data(source, name)
      else { continue }
      let prefix = from["prefix"]?.string ?? ""
      for (key, text) in data { result[prefix + key] = text }
    }
    for variable in spec.env {
      if variable.valueFrom.isNull {
        result[variable.name] = expanded(variable.value) { result[$0] ?? services[$0] }
      } else if let text = value(of: variable.valueFrom, view) {
        result[variable.name] = text
      }
    }
    return result
  }

  private static func value(of tree: Value, _ view: ContainerView) -> String? {
    // Variables are set when the container starts, so later changes to labels or resources do not
    // affect them.
    var worker = view.worker
    if let container = worker[container: view.spec.name], container.isAlive {
      worker.pod = container.podAtStart ?? worker.pod
    }
    if let path = tree["fieldRef"]?["fieldPath"]?.string {
      return DownwardAPI.field(path, worker, node: view.node, nodeAddress: view.nodeAddress)
    }
    if let field = tree["resourceFieldRef"] {
      return DownwardAPI.resource(field, view, of: worker.pod.spec)
    }
    guard let (source, name, _) = reference(tree, "configMapKeyRef", "secretKeyRef") else {
      return nil
    }
    let key = (tree["configMapKeyRef"] ?? tree["secretKeyRef"])?["key"]?.string ?? ""
    return worker.configuration.data(source, name)?[key]
  }

  /// Expands `$(NAME)`, leaving unknown names unchanged. `$$` is an escaped dollar sign
  /// (`third_party/forked/golang/expansion`).
  package static func expanded(_ text: String, _ value: (String) -> String?) -> String {
    var result = ""
    var rest = text[...]
    while let dollar = rest.firstIndex(of: "$") {
      result += rest[..<dollar]
      rest = rest[dollar...].dropFirst()
      if rest.first == "$" {
        result += "$"
        rest.removeFirst()
      } else if rest.first == "(", let end = rest.firstIndex(of: ")") {
        let name = String(rest[rest.index(after: rest.startIndex)..<end])
        result += value(name) ?? "$(\(name))"
        rest = rest[rest.index(after: end)...]
      } else {
        result += "$"
      }
    }
    return result + rest
  }
}
