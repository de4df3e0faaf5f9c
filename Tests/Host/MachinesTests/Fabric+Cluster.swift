import Simulation
import Wire

@testable import Machines

extension Fabric {
  /// A flannel cluster with idle pods on every node.
  static func cluster(nodes: Int, podsPerNode: Int) -> Fabric {
    var fabric = Fabric(seed: 7)
    var out = FabricOutput()
    fabric.within(.zero, &out) { fabric in
      let network = CIDR(IPv4Address(10, 128, 0, 0), 9)
      let lan = fabric.addUnderlay(CIDR(IPv4Address(172, 16, 0, 1), 12))
      for number in 0..<nodes {
        let subnet = CIDR(IPv4Address(network.address.bits + UInt32(number) << 8), 24)
        let address = IPv4Address(IPv4Address(172, 16, 1, 0).bits + UInt32(number))
        let node = fabric.addNode("node\(number)", address: CIDR(address, 12), on: lan)
        fabric.installPodNetwork(
          PodNetwork(subnet: subnet, network: network, bridge: "cni0", mtu: 1450, hairpin: true),
          on: node, bridgeMAC: MACAddress(0x0A58_0000_0000 | UInt64(subnet.host(1).bits)))
        let vtep = MACAddress(0x0EF1_0000_0000 | UInt64(number))
        fabric.announceLease(subnet, node: address, vtep: vtep)
        fabric.installFlannel(
          FlannelNode(.vxlan, network: network, subnet: subnet, vtep: vtep), on: node)
        for pod in 0..<podsPerNode { _ = fabric.addPod("default/p\(number)-\(pod)", on: node) }
      }
      for number in 0..<nodes { fabric.flanneldSees(on: MachineID(number + 1)) }
    }
    return fabric
  }
}
