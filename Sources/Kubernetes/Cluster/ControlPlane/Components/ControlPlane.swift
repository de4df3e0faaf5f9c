import Files
import Tree

/// A control plane whose programs are containers of static pods, on one machine or several, and agents that are containers too.
struct ControlPlane: Sendable {
  struct Part: Sendable {
    /// The kubelet's name for the pod.
    var pod: String
    let node: String
    let container: String
    /// Of several API servers, schedulers and controller managers one works: the others are its standbys.
    var component: Component
    var isUp = true
    /// The pod's manifest while it is not in the kubelet's folder.
    var file: (path: String, node: FileNode)?
  }

  /// The machines that it runs on, the first one first.
  let nodes: [String]
  var parts: [Part] = []
  /// The containers of API servers that wait for a store that is not there yet.
  var waiting: [ProcessContext.Place] = []
  /// Those of its machines that nothing reaches.
  var isolated: [String] = []
  /// The nodes whose kube-flannel container runs.
  var flannels: [String] = []
  /// The nodes whose kube-proxy container runs.
  var proxies: [String] = []
  /// The IDs of the containers whose agent rejected its configuration, by `NODE/PROGRAM`.
  var failedAgents: [String: String] = [:]
  /// The settings of each containerd that has restarted.
  var runtimes: [String: ContainerdSettings] = [:]
  /// Each node's CNI files when they were last checked.
  var cniFiles: [String: [FileEntry?]] = [:]

  /// The machine of the API server that everybody speaks to.
  var node: String { part(.apiServer)?.node ?? nodes[0] }

  func part(_ component: Component) -> Part? { parts.first { $0.component == component } }

  func place(of part: Part) -> ProcessContext.Place {
    .container(node: part.node, pod: part.pod, name: part.container)
  }
}

extension ControlPlane {
  /// The components of which only one instance is active.
  static let singletons: [Component] = [.apiServer, .controllerManager, .scheduler]

  private static let components: [(container: String, component: Component)] = [
    ("etcd", .etcd(0)), ("kube-apiserver", .apiServer),
    ("kube-controller-manager", .controllerManager), ("kube-scheduler", .scheduler),
  ]

  /// Finds the components among the static pods of some nodes; nil if there are no nodes.
  init?(nodes: [String], kubelets: Kubelets) {
    guard !nodes.isEmpty else { return nil }
    self.init(nodes: nodes)
    for (place, node) in nodes.enumerated() {
      let pods = (kubelets[node]?.statics.values.map(\.pod) ?? []).sorted {
        $0.name.precedes($1.name)
      }
      for (name, component) in Self.components {
        guard let pod = pods.first(where: { $0.spec.containers.contains { $0.name == name } })
        else { continue }
        let own: Component =
          place == 0 ? component : name == "etcd" ? .etcd(place) : .standby(name, on: node)
        parts.append(
          Part(pod: pod.uid, node: node, container: name, component: own))
      }
    }
  }

  /// The machines on which an API server runs.
  var apiServerHosts: [String] {
    parts.filter { $0.container == "kube-apiserver" && $0.isUp && !isolated.contains($0.node) }
      .map(\.node)
  }

  func runningPart(_ component: Component) -> Part? {
    parts.first { $0.component == component && $0.isUp }
  }

  /// The component of a name on a machine; without a machine, the active one.
  func component(named name: String, on node: String?) -> Component? {
    let named = parts.filter { $0.container == name && (node ?? $0.node) == $0.node }
    return (named.first { Self.singletons.contains($0.component) } ?? named.first)?.component
  }

  /// True when a component can work: it runs, it is reachable, and its dependencies on the same machine respond.
  func isHealthy(_ part: Part, _ faults: Faults) -> Bool {
    guard part.isUp, !faults.isHung(part.component),
      !isolated.contains(part.node)
    else { return false }
    let needed =
      part.container == "kube-apiserver"
      ? "etcd" : part.container == "etcd" ? "" : "kube-apiserver"
    guard
      let other = parts.first(where: { other in
        other.node == part.node && other.container == needed
      })
    else { return true }
    return other.isUp && !faults.isHung(other.component)
  }
}
