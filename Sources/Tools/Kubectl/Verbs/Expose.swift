import Cluster
import Flags
import Messages
import Resources
import Tree

/// `kubectl expose`.
struct Expose: Verb {
  let path = ["expose"]
  let flags =
    FlagSpec.files + FlagSpec.writing
    + [
      FlagSpec("port"), FlagSpec("target-port"), FlagSpec("protocol"), FlagSpec("name"),
      FlagSpec("type"), FlagSpec("selector"), FlagSpec("labels", "l"), FlagSpec("cluster-ip"),
      FlagSpec("external-ip"), FlagSpec("load-balancer-ip"), FlagSpec("session-affinity"),
      FlagSpec("overrides"), FlagSpec("override-type", default: "merge"), FlagSpec.saveConfig,
      FlagSpec.record,
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let dryRun = try kubectl.dryRun(flags)
    // Here `--selector` sets the Service's selector, so it must not filter the targets.
    var query = flags
    query.given["selector"] = nil
    let requested = try kubectl.targets(flags.positional, query)
    // Objects from files are not fetched: the manifest is enough.
    let (targets, problems) =
      !flags.hasFiles ? try kubectl.fetch(requested) : (requested, [])
    if let halt = Problem.halt(problems) { throw halt }
    for target in targets {
      guard let tree = target.record?.tree ?? target.tree else { continue }
      let exposed = try ExposedWorkload(tree, target.resource, kubectl)
      var service = try service(for: exposed, target, flags, &kubectl)
      if kubectl.isNamespaceSet {
        service.set("metadata", "namespace", to: .string(kubectl.namespace))
      }
      service = ChangeCause.recorded(service, flags, self)
      if flags.bool("save-config") {
        service = LastApplied.saved(
          kubectl.release.serialized(service), kubectl.kindType(of: service))
      }
      // `reportTyped` prints the result, with JSON fields in Go struct order.
      if dryRun != .client { service = try kubectl.create(service, flags, failure: nil) }
      try kubectl.reportTyped(service, "exposed", flags)
    }
    return 0
  }

  private func service(
    for exposed: ExposedWorkload, _ target: Target, _ flags: ParsedFlags,
    _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var selector = exposed.selector
    if !flags.string("selector").isEmpty {
      selector =
        try kubectl.labelSelector(flags.string("selector"))["matchLabels"]?.object ?? Fields()
    } else if let problem = exposed.problem {
      throw kubectl.fail(
        "couldn't retrieve selectors via --selector flag or introspection: " + problem)
    }
    let isHeadless = flags.string("cluster-ip") == "None"
    var ports = try ports(exposed, flags, kubectl)
    if ports.isEmpty, !isHeadless {
      kubectl.system.explain(
        Reason(
          .command, .missing(.flag("--port")),
          Text(
            "The object declares no containerPort that the Service could use",
            "该对象没有声明可供 Service 使用的 containerPort"),
          fix: Text("Add --port with the port that the program listens on", "用 --port 指定程序监听的端口")))
      throw kubectl.fail("couldn't find port via --port flag or introspection")
    }
    if ports.count > 1 {
      for index in ports.indices { ports[index]["name"] = .string("port-\(index + 1)") }
    }
    let name = flags.string("name")
    var tree = Value.object("v1", "Service", name.isEmpty ? String(target.name.prefix(63)) : name)
    var labels = exposed.labels
    if !flags.string("labels").isEmpty {
      labels = try kubectl.labelSelector(flags.string("labels"))["matchLabels"]?.object ?? Fields()
    }
    if !labels.isEmpty { tree.set("metadata", "labels", to: .object(labels)) }
    var spec: Value = ["selector": .object(selector)]
    if !ports.isEmpty { spec["ports"] = .array(ports) }
    for (flag, member) in [
      ("type", "type"), ("cluster-ip", "clusterIP"), ("session-affinity", "sessionAffinity"),
      ("load-balancer-ip", "loadBalancerIP"),
    ] where !flags.string(flag).isEmpty {
      spec[member] = .string(flags.string(flag))
    }
    if !flags.string("external-ip").isEmpty {
      spec["externalIPs"] = [.string(flags.string("external-ip"))]
    }
    tree["spec"] = spec
    tree["status"] = ["loadBalancer": [:]]
    return try kubectl.overridden(tree, flags)
  }

  private func ports(
    _ exposed: ExposedWorkload, _ flags: ParsedFlags, _ kubectl: KubectlSession
  ) throws(Halt) -> [Value] {
    let text = flags.string("port")
    let numbers =
      text.isEmpty
      ? exposed.ports.map { String($0.number) } : text.split(separator: ",").map(String.init)
    var found: [Value] = []
    for number in numbers {
      guard let port = Int64(number) else {
        throw kubectl.fail("strconv.Atoi: parsing \(goQuoted(number)): invalid syntax")
      }
      let protocolFlag = flags.string("protocol")
      let declaredProtocol = exposed.ports.first { $0.number == port }?.protocolName ?? "TCP"
      let target = flags.string("target-port")
      found.append([
        "port": .int(port),
        "protocol": .string(protocolFlag.isEmpty ? declaredProtocol : protocolFlag),
        "targetPort": target.isEmpty
          ? .int(port) : Int32(target).map { .int(Int64($0)) } ?? .string(target),
      ])
    }
    return found
  }

}

/// The parts of an object that `expose` uses: the selector and ports of its pods, and the object's
/// own labels.
struct ExposedWorkload {
  var selector = Fields()
  var ports: [(number: Int64, protocolName: String)] = []
  var labels = Fields()
  /// The error to report if the object has no usable selector.
  var problem: String?

  init(_ tree: Value, _ resource: Resource, _ kubectl: KubectlSession) throws(Halt) {
    labels = tree["metadata"]?["labels"]?.object ?? Fields()
    var containers: [Value] = []
    switch resource.groupResource {
    case "pods":
      selector = labels
      if selector.isEmpty { problem = "the pod has no labels and cannot be exposed" }
      containers = tree["spec"]?["containers"]?.array ?? []
    case "services":
      selector = tree["spec"]?["selector"]?.object ?? Fields()
      if selector.isEmpty { problem = "the service has no pod selector set" }
      ports = (tree["spec"]?["ports"]?.array ?? []).map {
        ($0["port"]?.int ?? 0, $0["protocol"]?.string ?? "TCP")
      }
    case "replicationcontrollers":
      selector = tree["spec"]?["selector"]?.object ?? Fields()
      containers = tree[["spec", "template", "spec", "containers"]]?.array ?? []
    case "deployments.apps", "replicasets.apps":
      selector = tree["spec"]?["selector"]?["matchLabels"]?.object ?? Fields()
      let expressions = tree["spec"]?["selector"]?["matchExpressions"]?.array ?? []
      if selector.isEmpty {
        problem = "invalid \(resource.singular): no selectors, therefore cannot be exposed"
      } else if !expressions.isEmpty {
        let list = expressions.map(SetSelector.goFields).joined(separator: " ")
        problem = "couldn't convert expressions - \"[\(list)]\" to map-based selector format"
      }
      containers = tree[["spec", "template", "spec", "containers"]]?.array ?? []
    default:
      throw kubectl.fail("cannot expose a \(resource.kindInGroup)")
    }
    for container in containers {
      for port in container["ports"]?.array ?? [] {
        ports.append((port["containerPort"]?.int ?? 0, port["protocol"]?.string ?? "TCP"))
      }
    }
  }
}
