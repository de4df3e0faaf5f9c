import Machines
import Messages
import Wire

// The sentences that `why` prints during a packet trace. A `Hop` is one forwarding decision, such
// as a route lookup, and `frame` is the packet as seen on one interface.
extension HopText {
  /// A decision as a whole sentence, for `why`.
  static func cause(_ hop: Hop, of frame: FrameObservation, _ language: Language) -> String {
    let host = frame.host
    let brief = sentence(hop, language)
    let text: Text =
      switch hop {
      case .wire(let other, let device):
        Text(
          "It was sent from \(other)/\(device), and \(frame.interfaceLabel) is the other end of that veth pair: whatever enters one end comes out of the other.",
          "数据包从 \(other)/\(device) 发出，而 \(frame.interfaceLabel) 是这对 veth 的另一端：从一端发出的帧，总是到达另一端。")
      case .route(let decision, let device):
        Text(
          "The longest matching route on \(host) is \(decision.route.text(device: device)).",
          "\(host) 的路由表中，与目的地址最匹配的是 \(decision.route.text(device: device))。")
      case .neighbour(let address, let mac, _):
        Text(
          "The neighbor table of \(host) maps \(address) to \(mac).",
          "\(host) 的邻居表记录了 \(address) 的 MAC 地址是 \(mac)。")
      case .resolving(let address, let device):
        Text(
          "\(host) has no MAC address for \(address), so it sends an ARP request on \(device).",
          "\(host) 不知道 \(address) 的 MAC 地址，所以从 \(device) 发出 ARP 请求。")
      case .forwarding(let mac, let port):
        Text(
          "The bridge on \(host) has learned that \(mac) is behind its port \(port).",
          "\(host) 的网桥已经学到 \(mac) 在端口 \(port) 上。")
      case .flooded(let mac) where mac.isMulticast:
        Text(
          "\(mac) is a broadcast or multicast address, so the bridge on \(host) floods the frame to its other ports.",
          "\(mac) 是广播或组播地址，所以 \(host) 的网桥把帧发往其他所有端口。")
      case .flooded(let mac):
        Text(
          "The bridge on \(host) has not learned \(mac), so it floods the frame to its other ports.",
          "\(host) 的网桥转发表中没有 \(mac)，所以把帧发往其他所有端口。")
      case .toBridge(let name):
        Text(
          "The frame is addressed to the bridge \(name) itself, so it goes up to the IP stack of \(host).",
          "帧是发给网桥 \(name) 自己的，所以交给 \(host) 的 IP 层。")
      case .timeToLive(let from, let to, let by):
        Text(
          "On \(host), \(by.rawValue) forwards it and decrements its TTL from \(from) to \(to).",
          "\(host) 转发了数据包，\(brief)。")
      case .encapsulated(let mac, let remote):
        Text(
          "The VXLAN FDB of \(host) maps \(mac) to \(remote), so the frame is encapsulated and sent there.",
          "\(host) 的 VXLAN 转发表记录了 \(mac) 在 \(remote)，所以把帧封装后发往那里。")
      case .lease(let subnet, let node):
        Text(
          "flanneld on \(host) knows that \(subnet) is leased to node \(node).",
          "\(host) 的 flanneld 从租约得知 \(subnet) 属于节点 \(node)。")
      case .netfilter(let table, let chain, let rule):
        Text(
          "On \(host) it matches this rule of chain \(chain) in table \(table): \(rule).",
          "数据包匹配了 \(host) 上 \(table) 表 \(chain) 链的规则：\(rule)。")
      case .fragmented(let mtu, let pieces):
        Text(
          "It exceeds the MTU of \(mtu), so \(host) splits it into \(pieces) fragments.",
          "数据包超过了 MTU（\(mtu)），所以 \(host) 把它分成 \(pieces) 片。")
      case .reassembled:
        Text("All fragments have arrived, so \(host) reassembles them.", "分片已经到齐，\(host) 完成了重组。")
      case .decapsulated, .delivered, .dropped:
        Text("On \(host) it is \(brief).", "在 \(host) 上，数据包已\(brief)。")
      case .sent, .translated, .relayed: Text("On \(host), \(brief).", "在 \(host) 上，\(brief)。")
      }
    return text[language]
  }
}
