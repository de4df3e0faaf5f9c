import Wire

/// Why the network dropped a packet.
package enum DropReason: Sendable, CustomStringConvertible {
  case linkDown
  case exceedsPeerMTU(mtu: Int)
  case exceedsPlannedPeerMTU
  case peerDown
  case cableUnplugged
  case tunQueueFull
  case noFDBEntry(mac: MACAddress)
  case unsupportedARP
  case bridgeDown
  case ingressPortNotForwarding
  case noEthernetHeader
  case multicastSource
  case hairpinDisabled(port: String)
  case partition
  case egressPortNotForwarding(port: String)
  case exceedsPortMTU(port: String)
  case bridgeAddress(mac: MACAddress)
  case interfaceDown
  case truncatedFrame
  case otherHost(mac: MACAddress)
  case unknownEtherType
  case dummyDevice
  case egressInterfaceDown
  case arpTimeout(address: IPv4Address)
  case badChecksum
  case martianSource(address: IPv4Address)
  case martianDestination(address: IPv4Address)
  case forwardingDisabled(destination: IPv4Address)
  case ttlExceededInFlanneld
  case ttlExceeded
  case fragmentationNeeded(length: Int, mtu: Int)
  case noRoute(destination: IPv4Address)
  case unknownProtocol(number: UInt8)
  case malformedTCP
  case noTCPListener(port: UInt16)
  case noLease(destination: IPv4Address)
  case invalidFragmentSize
  case overlappingFragments
  case missingFragments
  case malformedVXLAN
  case noVXLANDevice(vni: UInt32)
  case ownFrame
  case malformedICMP
  case echoIgnored
  case broadcastEcho
  case truncatedICMPError
  case malformedUDP
  case noUDPListener(port: UInt16)
  case chainPolicy(table: String, chain: String)
  case ingressDenied(policies: String, table: String, chain: String)
  case egressDenied(policies: String, table: String, chain: String)
  case rule(table: String, chain: String)
  case rejected(reply: String)
  case malformedIPv4(detail: String)

  package var description: String {
    switch self {
    case .linkDown: "the link is down"
    case .exceedsPeerMTU(let mtu): "longer than the other end's MTU \(mtu)"
    case .exceedsPlannedPeerMTU: "longer than the other end's MTU"
    case .peerDown: "the other end is down"
    case .cableUnplugged: "the cable is unplugged"
    case .tunQueueFull: "the queue of the TUN device is full"
    case .noFDBEntry(let mac): "\(mac) is in no fdb entry"
    case .unsupportedARP: "not ARP for IPv4 over Ethernet"
    case .bridgeDown: "the bridge is down"
    case .ingressPortNotForwarding: "the bridge port is not forwarding"
    case .noEthernetHeader: "no Ethernet header"
    case .multicastSource: "source address is a group"
    case .hairpinDisabled(let port): "\(port) is where it came from, and hairpin is off"
    case .partition: "a partition"
    case .egressPortNotForwarding(let port): "port \(port) is not forwarding"
    case .exceedsPortMTU(let port): "longer than the MTU of port \(port)"
    case .bridgeAddress(let mac): "\(mac) is the bridge's own address"
    case .interfaceDown: "the interface is down"
    case .truncatedFrame: "shorter than an Ethernet header"
    case .otherHost(let mac): "\(mac) is another host's address"
    case .unknownEtherType: "no such protocol here"
    case .dummyDevice: "a dummy device sends nowhere"
    case .egressInterfaceDown: "the outgoing interface is down"
    case .arpTimeout(let address): "\(address) did not answer ARP"
    case .badChecksum: "wrong header checksum"
    case .martianSource(let address): "martian source \(address)"
    case .martianDestination(let address): "martian destination \(address)"
    case .forwardingDisabled(let destination): "\(destination) is not here, and ip_forward is 0"
    case .ttlExceededInFlanneld: "the TTL is used up in flanneld"
    case .ttlExceeded: "the TTL is used up"
    case .fragmentationNeeded(let length, let mtu): "\(length) bytes, MTU \(mtu), and DF is set"
    case .noRoute(let destination): "no route to \(destination)"
    case .unknownProtocol(let number): "protocol \(number) is not known here"
    case .malformedTCP: "a malformed TCP segment"
    case .noTCPListener(let port): "nobody listens on TCP port \(port)"
    case .noLease(let destination): "no lease covers \(destination)"
    case .invalidFragmentSize: "a fragment of impossible size"
    case .overlappingFragments: "fragments overlap"
    case .missingFragments: "fragments are missing"
    case .malformedVXLAN: "a malformed VXLAN packet"
    case .noVXLANDevice(let vni): "no VXLAN device for VNI \(vni)"
    case .ownFrame: "a frame of this host's own"
    case .malformedICMP: "a malformed ICMP message"
    case .echoIgnored: "icmp_echo_ignore_all is 1"
    case .broadcastEcho: "an echo request to everybody"
    case .truncatedICMPError: "an ICMP error that quotes too little"
    case .malformedUDP: "a malformed UDP datagram"
    case .noUDPListener(let port): "nobody listens on UDP port \(port)"
    case .chainPolicy(let table, let chain): "policy DROP of \(table) \(chain)"
    case .ingressDenied(let policies, let table, let chain):
      "NetworkPolicy \(policies) does not allow this ingress traffic (\(table) \(chain))"
    case .egressDenied(let policies, let table, let chain):
      "NetworkPolicy \(policies) does not allow this egress traffic (\(table) \(chain))"
    case .rule(let table, let chain): "a rule of \(table) \(chain) drops it"
    case .rejected(let reply): "REJECT with \(reply)"
    case .malformedIPv4(let detail): detail
    }
  }
}
