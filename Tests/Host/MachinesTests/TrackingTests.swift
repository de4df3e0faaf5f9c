import Testing

@testable import Machines

@Suite struct TrackingTests {
  @Test func aTruncatedTCPHeaderIsNotTracked() {
    var lab = Lab(Netlab.fabric(.vxlan))
    _ = lab.run(
      on: "pod1",
      ["iptables", "-A", "INPUT", "-m", "conntrack", "--ctstate", "NEW", "-j", "ACCEPT"])
    var fabric = lab.fabric
    let tracking = (0..<fabric.namespaceCount).map { NamespaceID($0) }
      .filter { fabric.space($0).netfilter?.isTracking == true }
    #expect(!tracking.isEmpty)
    let ipHeader: [UInt8] = [0x45, 0, 0, 28, 0, 0, 0, 0, 64, 6, 0, 0, 10, 0, 0, 1, 10, 0, 0, 2]
    let portsAndSequence: [UInt8] = [128, 0, 0, 80, 0, 0, 0, 1]
    for space in tracking {
      fabric.materialize(space)
      let packet = fabric.track(Packet(ipHeader + portsAndSequence, network: 0, lineage: 0), space)
      #expect(packet.tracked == nil)
    }
  }
}
