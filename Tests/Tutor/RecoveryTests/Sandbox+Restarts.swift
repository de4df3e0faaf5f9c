import Cluster
import Resources
import Store
import Tree

/// A controller that reacts to every change has nothing left to do when it lists the cluster again.
extension Sandbox {
  /// Checks that restarting the controller managers, the scheduler, a kubelet and the add-ons' controllers changes nothing.
  ///
  /// A restart also skips back-offs, so a difference counts only if it outlasts the longest one, 1,000 seconds.
  mutating func checkRestarts(kubelet node: String) throws(Violation) {
    for pause in [60, 300, 1_000, nil] {
      var restarted = self
      let programs = world.controllerPrograms + ["kubelet@" + node]
      for verb in ["stop", "start"] {
        for program in programs { try restarted.expect("\(verb) \(program)") }
      }
      // Leader election takes 15 seconds, and ingress-nginx writes a status once a minute.
      try restarted.type("sleep 90")
      let view = RestartView(of: world, after: lines)
      guard let difference = view.difference(from: restarted.world) else { return }
      guard let pause else {
        self = restarted
        throw Violation(rule: "a restart changes nothing", detail: difference)
      }
      try type("sleep \(pause)")
    }
  }
}

extension World {
  /// The containers of the add-ons' controllers and provisioners.
  fileprivate var controllerContainers: [(pod: Object<Pod>, name: String)] {
    let places = podControllers.map(\.home.place) + provisioners.compactMap(\.place)
    return places.compactMap { place in
      guard case .container(_, let uid, let name) = place else { return nil }
      return all(Pod.self).first { $0.runtimeUID == uid }.map { ($0, name) }
    }
  }

  /// The control plane's and the add-ons' controllers, as `stop` names them.
  fileprivate var controllerPrograms: [String] {
    let addOns = controllerContainers.map { "\($0.name)@\($0.pod.key.text)" }
    guard !isManaged else { return addOns }
    let hosts = controlPlaneNodes.isEmpty ? [""] : controlPlaneNodes.map { "@" + $0 }
    return hosts.flatMap { ["kube-controller-manager" + $0, "kube-scheduler" + $0] }
      + (hasCloud ? ["cloud-controller-manager"] : []) + addOns
  }
}

/// The objects of a cluster, without what a restart changes on a real cluster too.
private struct RestartView {
  /// Changes that the real controllers do not react to: the text of the edit, and the field that a restart then corrects.
  private static let exceptions = [
    // The Endpoints controller watches only for deletions (`NewEndpointController`).
    (edit: "endpoints app", field: "Endpoints"), (edit: "endpoints/manual", field: "Endpoints"),
    // The EndpointSlice controller reads a node's zone only for topology-aware routing (`updateNode`).
    (edit: "topology.kubernetes.io/zone", field: "zone"),
  ]

  private let world: World
  /// Fields and kinds that are not compared.
  private let ignored: Set<String>
  private let restartedPods: Set<ObjectKey>

  init(of world: World, after lines: [String]) {
    self.world = world
    let excepted = Self.exceptions.filter { exception in
      lines.contains { $0.contains(exception.edit) }
    }
    ignored = Set(
      [
        "Event", "Lease", "resourceVersion", "generation", "managedFields", "lastHeartbeatTime",
        "lastTransitionTime", "lastUpdateTime", "endpoints.kubernetes.io/last-change-trigger-time",
      ] + excepted.map(\.field))
    restartedPods = Set(
      world.controllerContainers.map(\.pod.key)
        + world.all(Pod.self).filter { $0.metadata.labels["tier"] == "control-plane" }.map(\.key))
  }

  /// The first field that differs; nil if there is none.
  func difference(from other: World) -> String? {
    let before = fields(of: world)
    let after = fields(of: other)
    let changed = Set(before.keys).union(after.keys).filter { before[$0] != after[$0] }
    return changed.min().map { "\($0): \(before[$0] ?? "none") became \(after[$0] ?? "none")" }
  }

  private func fields(of world: World) -> [String: String] {
    var fields: [String: String] = [:]
    func add(_ value: Value, at path: String) {
      switch value {
      case .object(let members):
        for (name, member) in members where !ignored.contains(name) {
          add(member, at: path + "." + name)
        }
      case .array(let items):
        // A condition that changes and changes back can move in its list.
        for (index, item) in items.enumerated() {
          let type = path.hasSuffix(".conditions") ? item["type"]?.string : nil
          add(item, at: "\(path)[\(type ?? String(index))]")
        }
      default: fields[path] = value.json()
      }
    }
    for record in world.api.store.tables.flatMap(\.records)
    where !ignored.contains(record.resource.kind) {
      let isRestarted = record is Object<Pod> && restartedPods.contains(record.key)
      add(isRestarted ? "exists" : record.tree, at: "\(record.resource.kind) \(record.key.text) ")
    }
    return fields
  }
}
