import ClusterAPI
import Resources
import Sites
import Tree

import enum Machines.Laboratory

/// The initial configuration of a world: machines, ranges, images, objects, a seed and a clock.
package struct WorldSetup: Sendable {
  /// The initial configuration of a node and its machine.
  package struct NodeSetup: Sendable {
    package var name: String
    package var cpu = "4"
    package var memory = "8Gi"
    package var pods = "110"
    package var storage = "100Gi"
    package var address = ""
    package var labels = StringMap()
    package var annotations = StringMap()
    package var taints: [Taint] = []
    /// The manifests in `/etc/kubernetes/manifests`.
    package var staticPods: [Value] = []
    /// The preloaded images; nil means the standard set.
    package var images: [String]?

    package init(_ name: String) { self.name = name }
  }

  package var name = "default"
  package var seed: UInt64 = 1
  /// The release that the cluster was installed with. `use` changes it along with the images.
  package var release: Release = .defaultRelease
  package var nodes: [NodeSetup] = []
  package var podRange = "10.244.0.0/16"
  package var serviceRange = "10.96.0.0/12"
  /// The node whose static pods are the control plane, or empty for an external control plane. The
  /// other nodes join after `objects` have been created.
  package var controlPlane = ""
  /// The number of etcd members.
  package var storeMembers = 1
  /// True if a cloud provider assigns addresses to Services of type LoadBalancer.
  package var hasCloud = false
  /// True if a cluster with an external control plane and no CoreDNS also has external cluster DNS.
  package var hostedDNS: Bool = false
  /// The machines outside the cluster that have Docker. The workstation always has it.
  package var dockerHosts: [String] = []
  /// If set, the world is this network lab and has no cluster.
  package var laboratory: Laboratory?
  /// The manifests to create, in order, before the session starts.
  package var objects: [Value] = []
  /// The catalog with the world's own images; nil if it has none.
  package var registry: ImageRegistry?
  package var pages = OwnPages()
  /// The age of the cluster when the session starts, in seconds.
  package var age: Int64 = 10
  /// False turns `Lookahead` off, so that tests can compare it with plain replay.
  package var looksAhead: Bool = true

  package init() {}

  /// True when the setup's objects include Calico's agent.
  var hasCalico: Bool {
    objects.contains { object in
      let containers = object["spec"]?["template"]?["spec"]?["containers"]?.array ?? []
      return object["kind"]?.string == "DaemonSet"
        && containers.contains { $0["image"]?.string?.contains("calico/node") == true }
    }
  }

  /// True for a cluster whose control plane runs outside its nodes.
  package var hasHiddenControlPlane: Bool { laboratory == nil && controlPlane.isEmpty }

  var usesHostedDNS: Bool {
    hostedDNS && !objects.contains { $0["metadata"]?["name"] == "kube-dns" }
  }

  /// The names of the control plane nodes: `controlPlane`, then the others with a kube-apiserver
  /// static pod.
  package var controlPlanes: [String] {
    guard !controlPlane.isEmpty else { return [] }
    let others = nodes.filter { node in
      node.name != controlPlane
        && node.staticPods.contains { $0["metadata"]?["name"]?.string == "kube-apiserver" }
    }
    return [controlPlane] + others.map(\.name)
  }

  /// The default setup: three nodes, each with 4 CPUs and 8 GiB.
  package static let standard: WorldSetup = .numbered(3)

  /// A setup with the nodes `node-1` to `node-N`. More than 256 nodes get a wider pod range, which
  /// does not overlap the Service range.
  package static func numbered(_ count: Int) -> WorldSetup {
    var setup = WorldSetup()
    setup.nodes = (1...max(1, count)).map { NodeSetup("node-\($0)") }
    setup.hostedDNS = true
    if count > 256 { setup.podRange = "10.128.0.0/9" }
    return setup
  }
}
