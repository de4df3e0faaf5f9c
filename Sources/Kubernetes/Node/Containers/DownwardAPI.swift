import Resources
import Simulation
import Tree

/// The values that a pod can read about itself (`fieldRef`, `resourceFieldRef`).
enum DownwardAPI {
  static func field(
    _ path: String, _ worker: PodWorker, node: String, nodeAddress: String
  ) -> String? {
    let pod = worker.pod
    switch path {
    case "metadata.name": return pod.name
    case "metadata.namespace": return pod.namespace
    case "metadata.uid": return pod.uid
    case "metadata.labels": return lines(pod.metadata.labels)
    case "metadata.annotations": return lines(pod.metadata.annotations)
    case "spec.nodeName": return node
    case "spec.serviceAccountName": return pod.spec.serviceAccountName
    case "status.podIP", "status.podIPs": return worker.address
    case "status.hostIP", "status.hostIPs": return nodeAddress
    default: break
    }
    for (prefix, map) in [
      ("metadata.labels['", pod.metadata.labels),
      ("metadata.annotations['", pod.metadata.annotations),
    ] where path.hasPrefix(prefix) && path.hasSuffix("']") {
      return map[String(path.dropFirst(prefix.count).dropLast(2))] ?? ""
    }
    return nil
  }

  private static func lines(_ map: StringMap) -> String {
    map.map { "\($0.key)=\(quoted($0.value))" }.joined(separator: "\n")
  }

  /// An amount in the divisor's unit, rounded up. A missing or zero limit is the node's allocatable amount.
  static func resource(_ field: Value, _ view: ContainerView, of pod: PodSpec) -> String? {
    guard let name = field["resource"]?.string else { return nil }
    guard let container = pod.container(field["containerName"]?.string ?? view.spec.name)
    else { return nil }
    let parts = name.split(separator: ".", maxSplits: 1).map(String.init)
    guard parts.count == 2 else { return nil }
    let amounts = parts[0] == "limits" ? container.resources.limits : container.resources.requests
    let fallback = parts[0] == "limits" ? view.nodeObject?.status.allocatable[parts[1]] : nil
    let quantity: Quantity = amounts[parts[1]].flatMap { $0.isZero ? nil : $0 } ?? fallback ?? .zero
    return String(quantity.units(of: parts[1], divisor: field["divisor"]))
  }
}
