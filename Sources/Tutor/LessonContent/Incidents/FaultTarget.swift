import Console
import Containers
import Judging
import Narration
import Resources
import Tree

/// Something on a request's path that a fault can break, with the values of the fault's variables.
///
/// Each value is safe in a command line: it is quoted, or the API server has validated it as a name.
struct FaultTarget {
  enum Kind: String, CaseIterable, Sendable {
    case workload, service, ingress

    private var variables: [String] {
      switch self {
      case .workload:
        [
          "selector", "labels", "container", "repository", "replicas", "replacePods", "resumePods",
          "staleSetting", "nodes",
        ]
      case .service: ["selectorKey"]
      case .ingress: []
      }
    }

    func hasVariable(_ name: String) -> Bool {
      name.hasPrefix(FaultTarget.restore)
        || (variables + ["kubectl", "namespace", "name", "object"]).contains(name)
    }
  }

  /// `{{restore /spec/ports}}` is the JSON patch that gives a field its present value again.
  private static let restore: String = "restore /"

  private let tree: Value
  private var values: [String: String]

  static func all(_ kind: Kind, on path: RequestPath) -> [FaultTarget] {
    switch kind {
    case .workload: path.workloads.map { FaultTarget(workload: $0, on: path) }
    case .service: path.services.map(FaultTarget.init(service:))
    case .ingress: path.ingresses.map(FaultTarget.init(object:))
    }
  }

  /// Nil if this target has no such thing.
  func value(of name: String) -> String? {
    guard name.hasPrefix(Self.restore) else { return values[name] }
    let keys: [Substring] = name.dropFirst(Self.restore.count).split(separator: "/")
    let field: Value? = keys.reduce(tree) { (parent: Value?, key) in
      Int(key).map { parent?[$0] } ?? parent?[String(key)]
    }
    guard let field else { return nil }
    let pointer: String = keys.map { "/" + $0 }.joined()
    let patch: Value = [["op": "add", "path": .string(pointer), "value": field]]
    return shellQuoted(patch.json(escapingHTML: false))
  }

  private init(object: any Record) {
    tree = object.tree
    values = [
      "kubectl": object.namespace == "default" ? "kubectl" : "kubectl -n " + object.namespace,
      "namespace": object.namespace, "name": object.name,
      "object": object.resource.kind.lowercased() + "/" + object.name,
    ]
  }

  private init(service: any Record) {
    self.init(object: service)
    values["selectorKey"] = tree[["spec", "selector"]]?.object?.names.last
  }

  private init(workload: any Record, on path: RequestPath) {
    self.init(object: workload)
    values["nodes"] = path.nodes.joined(separator: " ")
    let labels: Value? = tree[["spec", "selector", "matchLabels"]] ?? tree[["metadata", "labels"]]
    let selector: String? = labels?.object?.map { "\($0.key)=\($0.value.brief)" }
      .joined(separator: ",")
    values["selector"] = selector
    values["labels"] = labels?.json()
    // A pod without a controller has no template to change, and cannot be replaced.
    guard let container = tree[["spec", "template", "spec", "containers"]]?[0], let selector,
      let kubectl = values["kubectl"], let object = values["object"]
    else { return }
    values["container"] = container.text(at: ".name")
    values["repository"] = Self.repository(of: container.text(at: ".image"))
    values["replicas"] = tree[["spec", "replicas"]]?.brief
    values["staleSetting"] = Self.staleSetting(of: container, services: path.services)
    let deletion: String = "\(kubectl) delete pods -l \(selector) --now --wait=false"
    // A Deployment would bring its old ReplicaSet's pods back.
    values["replacePods"] =
      workload.resource.plural == "deployments"
      ? "\(kubectl) scale \(object) --replicas=0; sleep 1; \(deletion); "
        + "\(kubectl) scale \(object) --replicas=\(values["replicas"] ?? "1")"
      : deletion
    // After a repair, a StatefulSet's rollout still waits for the broken pod, so delete that pod.
    values["resumePods"] = workload.resource.plural == "statefulsets" ? deletion : ""
  }

  /// An image's name without its tag and digest.
  private static func repository(of image: String) -> String {
    let name: Substring = image.prefix { $0 != "@" }
    let lastPart: Substring = name.split(separator: "/").last ?? name
    return String(name.dropLast(lastPart.drop { $0 != ":" }.count))
  }

  /// `NAME=VALUE` for a variable that names a Service of the path, with another name in its place.
  private static func staleSetting(of container: Value, services: [any Record]) -> String? {
    for variable in container.list(at: ".env") {
      let value: String = variable.text(at: ".value")
      let words: [Substring] = value.split { ":/@.".contains($0) }
      guard let word = words.last(where: { word in services.contains { $0.name == word } }) else {
        continue
      }
      return shellQuoted(
        variable.text(at: ".name") + "=" + value[..<word.endIndex] + "-old"
          + value[word.endIndex...])
    }
    return nil
  }
}
