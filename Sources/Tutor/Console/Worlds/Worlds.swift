import Cluster
import Resources
import Tree

import enum Machines.FlannelBackend

/// The worlds that can be asked for by name.
package enum Worlds {
  package struct BuiltIn: Sendable {
    package let name: String
    package let summary: Text
    let make: @Sendable () -> WorldSetup
    package var setup: WorldSetup { make() }

    init(name: String, summary: Text, setup: @autoclosure @escaping @Sendable () -> WorldSetup) {
      self.name = name
      self.summary = summary
      make = setup
    }
  }

  package static let all: [BuiltIn] = [
    BuiltIn(
      name: "default",
      summary: Text("three nodes of 4 CPU and 8 GiB, empty", "三个 4 CPU、8 GiB 的节点，没有工作负载"),
      setup: .standard),
    BuiltIn(
      name: "single", summary: Text("one node", "一个节点"), setup: .numbered(1)),
    BuiltIn(
      name: "kubeadm",
      summary: Text(
        "a control plane of static pods, two nodes, flannel as a DaemonSet",
        "控制平面为静态 Pod，另有两个节点，flannel 为 DaemonSet"),
      setup: KubeadmWorld.setup()),
    BuiltIn(
      name: "minikube",
      summary: Text(
        "one node that is control plane and worker at once", "单节点：既是控制平面也是工作节点"),
      setup: .minikube),
    BuiltIn(
      name: "gke",
      summary: Text(
        "a managed cluster: three nodes of a cloud, and a control plane that is not yours to see",
        "托管集群：云上的三个节点，控制平面由云厂商管理，不可见"),
      setup: .managed),
    BuiltIn(
      name: "ha",
      summary: Text(
        "three control planes behind a load balancer, each with a member of etcd, and two nodes",
        "三个控制平面节点位于负载均衡器之后，各有一个 etcd 成员，另有两个工作节点"),
      setup: .highlyAvailable),
    BuiltIn(
      name: "cloud",
      summary: Text(
        "a kubeadm cluster in a cloud, which gives addresses to Services of type LoadBalancer",
        "云上的 kubeadm 集群：会为 LoadBalancer 类型的 Service 分配地址"),
      setup: KubeadmWorld.cloud()),
    BuiltIn(
      name: "canal",
      summary: Text(
        "a kubeadm cluster with Canal: flannel carries packets, and Calico enforces NetworkPolicies",
        "装有 Canal 的 kubeadm 集群：flannel 负责转发，Calico 负责执行 NetworkPolicy"),
      setup: KubeadmWorld.canal()),
    BuiltIn(
      name: "docker",
      summary: Text(
        "three nodes, and three more machines with Docker alone: server-1 to server-3",
        "三个节点，另有三台只装了 Docker 的机器：server-1 到 server-3"),
      setup: .withDockerHosts),
    BuiltIn(
      name: "netlab-udp",
      summary: Text(
        "two machines, four pods, flannel's udp backend", "两台机器、四个 Pod，flannel 的 udp 后端"),
      setup: .laboratory(.udp)),
    BuiltIn(
      name: "netlab-vxlan",
      summary: Text("the same with flannel's vxlan backend", "同上，flannel 的 vxlan 后端"),
      setup: .laboratory(.vxlan)),
    BuiltIn(
      name: "netlab-host-gw",
      summary: Text("the same with flannel's host-gw backend", "同上，flannel 的 host-gw 后端"),
      setup: .laboratory(.hostGateway)),
  ]

  package static func named(_ name: String) -> WorldSetup? { all.first { $0.name == name }?.setup }
}

extension WorldSetup {
  /// The usual nodes, and machines on which people run Docker without them.
  static var withDockerHosts: WorldSetup {
    var setup = WorldSetup.standard
    setup.name = "docker"
    setup.dockerHosts = ["server-1", "server-2", "server-3"]
    return setup
  }

  /// The laboratory whose frames a real kernel has recorded: machines alone, without a cluster.
  static func laboratory(_ backend: FlannelBackend) -> WorldSetup {
    var setup = WorldSetup()
    setup.name = "netlab-" + backend.rawValue
    setup.laboratory = backend
    setup.age = 0
    return setup
  }

  /// The world as a file: what `worlds NAME` prints, to copy and edit.
  package var tree: Value {
    var tree: Value = ["format": 1, "name": .string(name), "seed": .int(Int64(bitPattern: seed))]
    if let laboratory {
      tree["network"] = ["laboratory": .string(laboratory.rawValue)]
      return tree
    }
    var cluster: Value = ["podCIDR": .string(podRange), "serviceCIDR": .string(serviceRange)]
    if !controlPlane.isEmpty { cluster["controlPlane"] = .string(controlPlane) }
    if storeMembers > 1 { cluster["etcdMembers"] = .int(Int64(storeMembers)) }
    if hasCloud { cluster["cloud"] = true }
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
