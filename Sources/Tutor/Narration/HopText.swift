import Machines
import Messages
import Wire

/// Describes forwarding decisions, such as a route or FDB lookup, in the learner's language. Each
/// `Hop` value is one decision.
package enum HopText {
  /// Returns the comment that a packet capture attaches to a frame.
  package static func comment(_ frame: FrameObservation, _ language: Language) -> String {
    guard language == .chinese else { return frame.comment }
    if frame.hops.isEmpty {
      return frame.direction == .incoming
        ? "从 \(frame.interfaceLabel) 进入" : "从 \(frame.interfaceLabel) 发出"
    }
    return frame.hops.map { sentence($0, language) }.joined(separator: "；")
  }

  /// Formats a decision as `HOST, TABLE: ENTRY`, or as a plain phrase if no table was consulted.
  package static func decision(_ hop: Hop, at host: String, _ language: Language) -> TintedText {
    if case .dropped = hop { return TintedText(sentence(hop, language), .health(.down)) }
    guard let table = table(of: hop)?[language] else {
      return TintedText(sentence(hop, language), nil)
    }
    let entry =
      switch hop {
      case .route(let decision, let device): decision.route.text(device: device)
      case .neighbour(let address, let mac, let state):
        "\(address) lladdr \(mac) \(state.rawValue)"
      case .resolving(let address, let device):
        Text(
          "no entry for \(address): send an ARP request on \(device)",
          "没有 \(address)：在 \(device) 上用 ARP 询问")[
            language]
      case .forwarding(let mac, let port): "\(mac) dev \(port)"
      case .encapsulated(let mac, let remote): "\(mac) dst \(remote)"
      case .timeToLive(let from, let to, let by):
        Text("TTL \(from) to \(to)", "TTL 从 \(from) 减到 \(to)")[language]
          + (by == .flanneld ? Text(" in flanneld", "，在 flanneld 中")[language] : "")
      case .lease(let subnet, let node):
        Text("\(subnet) is at node \(node)", "\(subnet) 在节点 \(node)")[language]
      default: sentence(hop, language)
      }
    let actor = Text(
      "\(host), \(table)", "\(host) 的\(table.first?.isASCII == true ? " " : "")\(table)")
    return "\(actor[language], .actor)\(Text(": ", "：")[language])\(entry)"
  }

  private static func table(of hop: Hop) -> Text? {
    switch hop {
    case .route: Text("route table", "路由表")
    case .neighbour, .resolving: Text("neighbor table", "邻居表")
    case .forwarding, .flooded, .toBridge: Text("bridge FDB", "网桥转发表（FDB）")
    case .encapsulated: Text("VXLAN FDB", "VXLAN 转发表（FDB）")
    case .timeToLive: Text("forwarding", "转发")
    case .lease: Text("flanneld's table", " flanneld 的表")
    case .netfilter: Text("netfilter", " netfilter")
    case .relayed: Text("proxy", "代理")
    default: nil
    }
  }

  package static func sentence(_ hop: Hop, _ language: Language) -> String {
    guard language == .chinese else { return hop.text }
    return switch hop {
    case .sent(let reason): reason.chinese
    case .route(let decision, let device): "路由 \(decision.route.text(device: device))"
    case .neighbour(let address, let mac, let state):
      "邻居 \(address) lladdr \(mac) \(state.rawValue)"
    case .resolving(let address, let device): "\(device) 上没有邻居 \(address)：用 ARP 询问"
    case .forwarding(let mac, let port): "转发表 \(mac) dev \(port)"
    case .flooded(let mac):
      mac.isMulticast ? "\(mac) 发往所有端口" : "转发表中没有 \(mac)：发往所有端口"
    case .toBridge(let name): "发给 \(name) 自己：交给 IP"
    case .timeToLive(let from, let to, let by):
      "\(by == .kernel ? "内核" : by.rawValue + " ")将 TTL 从 \(from) 减到 \(to)"
    case .encapsulated(let mac, let remote): "转发表 \(mac) dst \(remote)：封装成 VXLAN"
    case .decapsulated(let by): "由 \(by) 解封装"
    case .lease(let subnet, let node): "租约 \(subnet) 属于节点 \(node)"
    case .fragmented(let mtu, let pieces): "MTU \(mtu)：分成 \(pieces) 片"
    case .reassembled: "分片已重组"
    case .netfilter(let table, let chain, let rule): "\(table) \(chain)：\(rule)"
    case .translated(let isSource, let from, let to):
      "\(isSource ? "源地址" : "目的地址") \(from) 改为 \(to) (conntrack)"
    case .relayed(let request, let to): "\(request) 转给 \(to)"
    case .delivered(let to): "交给 \(to.chinese)"
    case .wire(let host, let device): "\(host)/\(device) 的另一端"
    case .dropped(let why): "丢弃：\(why.chinese)"
    }
  }
}

extension SendReason {
  fileprivate var chinese: String {
    switch self {
    case .packet(let program): "\(program) 发出"
    case .frame(let program): "\(program) 发出一帧"
    case .arpReply(let address): "\(address) 是本机地址：应答"
    case .reply(let program): "\(program) 应答"
    case .tcpSegment, .tcpReset: description
    case .bridgeBroadcast: "网桥自身也接收该广播帧"
    case .gratuitousARP(let address, let mac): "免费 ARP 通告：\(address) is at \(mac)"
    case .tunWrite(let device): "写入 \(device)"
    case .icmpError(let source, let destination): "ICMP 差错，关于 \(source) > \(destination)"
    case .flanneldEncapsulation: "flanneld 把它封装进 UDP"
    case .flanneldICMPError: "flanneld 为此写入一个 ICMP 差错"
    }
  }
}

extension Recipient {
  fileprivate var chinese: String {
    switch self {
    case .echoResponder: "内核，由它应答回显请求"
    case .pingSocket: "ping 的套接字"
    case .originatingSocket: "发出原数据包的套接字"
    case .unknownSocket: "一个套接字"
    case .tcpSocket(let owner): "TCP \(owner)"
    case .program(let name): name
    }
  }
}
