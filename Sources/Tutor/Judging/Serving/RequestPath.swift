import Cluster
import Console
import Narration
import Pictures
import Resources
import Tree

/// The application's objects and machines that served some requests, including those that a server
/// called on the way. Each list is sorted by name.
package struct RequestPath: Sendable {
  package let pods: [Object<Pod>]
  /// The topmost controller of each pod, or the pod itself if it has none.
  package let workloads: [any Record]
  package let services: [any Record]
  package let ingresses: [any Record]
  /// The nodes of all pods of the workloads.
  package let nodes: [String]

  package init(of replies: [Reply], in console: Console) {
    let servers: [Object<Pod>] = replies.flatMap(\.request.hops).compactMap { hop in
      hop.server.flatMap { console.world.container(at: $0.place)?.pod }
    }
    var seen: Set<String> = []
    workloads = servers.filter { $0.isApplication }.map { console.workload(of: $0) }
      .filter { seen.insert($0.uid).inserted }.sorted { $0.key.text < $1.key.text }
    let pods: [Object<Pod>] = workloads.flatMap(console.pods(of:))
    let services: [any Record] = console.records(ofKind: "services").filter { service in
      guard let selector = service.tree[["spec", "selector"]]?.object, !selector.isEmpty else {
        return false
      }
      return pods.contains { pod in
        pod.namespace == service.namespace
          && selector.allSatisfy { pod.metadata.labels[$0.key] == $0.value.string }
      }
    }
    ingresses = console.records(ofKind: "ingresses").filter { ingress in
      ingress.backends.contains { backend in services.contains { $0.key == backend.service } }
    }
    nodes = Set(pods.map { $0.spec.nodeName }).subtracting([""]).sorted()
    self.pods = pods
    self.services = services
  }
}
