import Cluster
import Resources
import Tree

extension WorldSetup {
  /// A cluster as kubeadm makes it with three control planes, each with a member of the store of its own (`kubeadm join
  /// --control-plane`), behind a load balancer.
  static var highlyAvailable: WorldSetup {
    var setup = KubeadmWorld.setup()
    let first = setup.nodes[0]
    let workers = setup.nodes.dropFirst().enumerated().map { number, node in
      var node = node
      node.address = "192.168.56.\(21 + number)"
      return node
    }
    setup.name = "ha"
    setup.controlPlane = "cp-1"
    setup.nodes = (1...3).map { controlPlane($0, like: first) } + workers
    setup.objects = setup.objects.map { $0.replacing("192.168.56.10", with: balancer) }
    return setup
  }

  /// The load balancer's address, which kubeadm calls the control plane's endpoint.
  private static let balancer = "192.168.56.5"

  private static func controlPlane(_ number: Int, like first: NodeSetup) -> NodeSetup {
    func address(_ number: Int) -> String { "192.168.56.\(10 + number)" }
    var node = first
    node.name = "cp-\(number)"
    node.address = address(number)
    // Each member is told of those that were there before it.
    let members = (1...number).map { "cp-\($0)=https://\(address($0)):2380" }
    node.staticPods = first.staticPods.map { pod in
      pod.replacing(
        "control-plane=https://192.168.56.10:2380", with: members.joined(separator: ",")
      ).replacing("--name=control-plane", with: "--name=" + node.name)
        .replacing("192.168.56.10", with: node.address)
    }
    return node
  }
}
