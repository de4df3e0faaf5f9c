import Wire

/// Why a host sent a packet.
package enum SendReason: Sendable, CustomStringConvertible {
  case packet(program: String)
  case frame(program: String)
  case arpReply(address: IPv4Address)
  case reply(program: String)
  case tcpSegment(flags: String)
  case tcpReset
  case bridgeBroadcast
  case gratuitousARP(address: IPv4Address, mac: MACAddress)
  case tunWrite(device: String)
  case icmpError(source: IPv4Address, destination: IPv4Address)
  case flanneldEncapsulation
  case flanneldICMPError

  package var description: String {
    switch self {
    case .packet(let program): "\(program) sends it"
    case .frame(let program): "\(program) sends a frame"
    case .arpReply(let address): "\(address) is a local address, so the kernel replies"
    case .reply(let program): "\(program) replies"
    case .tcpSegment(let flags): "TCP \(flags)"
    case .tcpReset: "TCP reset"
    case .bridgeBroadcast: "the bridge itself also receives the broadcast"
    case .gratuitousARP(let address, let mac):
      "a gratuitous ARP announces that \(address) is at \(mac)"
    case .tunWrite(let device): "written into \(device)"
    case .icmpError(let source, let destination): "ICMP error about \(source) > \(destination)"
    case .flanneldEncapsulation: "flanneld encapsulates it in UDP"
    case .flanneldICMPError: "flanneld writes an ICMP error about it"
    }
  }
}
