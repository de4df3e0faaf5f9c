import Files
import Resources
import Simulation
import Store
import Tree

/// The agents that run in a container on every node: flanneld and kube-proxy.
enum NodeAgents {
  /// Finds the running container of an agent in `kube-system` or `kube-flannel`, by container name
  /// or program name. Of several pods, the one with the lowest UID wins.
  static func container(
    running program: String, on kubelet: Kubelet, registry: ImageRegistry
  ) -> (pod: String, container: String)? {
    // This runs after every change to a node, so the cheap tests come first.
    var found: (pod: String, container: String)?
    for worker in kubelet.workers.values
    where worker.pod.namespace == "kube-system" || worker.pod.namespace == "kube-flannel" {
      if let found, !worker.pod.uid.precedes(found.pod) { continue }
      let specs: [Container] = worker.pod.body.sharedSpec.wrappedValue.containers
      for index in worker.containers.indices where worker.containers[index].isRunning {
        if specs[index].name != program {
          let line = specs[index].command.first ?? registry.find(specs[index].image)?.program ?? ""
          guard line.hasSuffix(program), FilePath.split(line).name == program else { continue }
        }
        found = (worker.pod.uid, worker.containers[index].name)
        break
      }
    }
    return found
  }

  /// The update of its own Node that flanneld makes at startup (AcquireLease, setNodeNetworkUnavailableFalse).
  static func flannelPatch(of node: String, address: String, vtep: String, at now: Instant)
    -> Request
  {
    let data: Value = ["VNI": 1, "VtepMAC": .string(vtep)]
    let annotations: Value = .object([
      FlannelAnnotation.backendData: .string(data.json()),
      FlannelAnnotation.backendType: "vxlan", FlannelAnnotation.isManaged: "true",
      FlannelAnnotation.publicAddress: .string(address),
    ])
    let time = Time(now).tree
    let condition: Value = [
      "type": "NetworkUnavailable", "status": "False", "reason": "FlannelIsUp",
      "message": "Flannel is running on this node", "lastHeartbeatTime": time,
      "lastTransitionTime": time,
    ]
    var request = Request(.patch, Catalog.nodes, name: node)
    request.subresource = "status"
    request.manager = "flanneld"
    request.client = .flanneld(node)
    request.user = .component("flannel")
    request.body = .tree([
      "metadata": ["annotations": annotations], "status": ["conditions": [condition]],
    ])
    return request
  }
}
