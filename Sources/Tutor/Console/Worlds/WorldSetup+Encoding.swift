import Cluster
import Tree

extension WorldSetup {
  /// The setup in the world file format, which `kubestep worlds NAME` prints.
  package var tree: Value {
    var tree: Value = ["format": 1, "name": .string(name), "seed": .int(Int64(bitPattern: seed))]
    if let laboratory {
      tree["network"] = ["laboratory": .string(laboratory.rawValue)]
      return tree
    }
    if release != .defaultRelease { tree["kubernetes"] = .string(release.name) }
    var cluster: Value = ["podCIDR": .string(podRange), "serviceCIDR": .string(serviceRange)]
    if !controlPlane.isEmpty { cluster["controlPlane"] = .string(controlPlane) }
    if storeMembers > 1 { cluster["etcdMembers"] = .int(Int64(storeMembers)) }
    if hasCloud { cluster["cloud"] = true }
    if hostedDNS { cluster["hostedDNS"] = true }
    tree["cluster"] = cluster
    tree["clock"] = ["age": .int(age)]
    if !dockerHosts.isEmpty { tree["docker"] = .array(dockerHosts.map { .string($0) }) }
    tree["machines"] = .array(
      nodes.map { node in
        var machine: Value = [
          "name": .string(node.name), "cpu": .string(node.cpu), "memory": .string(node.memory),
          "pods": .string(node.pods), "storage": .string(node.storage),
        ]
        if !node.address.isEmpty { machine["address"] = .string(node.address) }
        if !node.labels.isEmpty { machine["labels"] = node.labels.tree }
        if !node.annotations.isEmpty { machine["annotations"] = node.annotations.tree }
        if !node.staticPods.isEmpty { machine["staticPods"] = .array(node.staticPods) }
        if !node.taints.isEmpty { machine["taints"] = .array(node.taints.map(\.tree)) }
        if let images = node.images { machine["images"] = .array(images.map(Value.string)) }
        return machine
      })
    if !objects.isEmpty { tree["objects"] = .array(objects) }
    return tree
  }
}
