import Machines
import Messages
import Wire

/// A short description of a packet, such as "a DNS query", derived from its innermost headers.
package struct PacketSummary {
  /// With an article in English, and with spaces around Latin words in Chinese.
  let title: Text
  /// Tells a request from its response. Packets of the same category count as repetitions.
  let category: String
  /// True for a TCP SYN and an echo request.
  package let opensExchange: Bool
  let source: String
  /// The address, and the port if there is one.
  let destination: String
  private let isEncapsulated: Bool

  /// Returns nil for packets that are not worth showing, such as ARP and bare acknowledgments.
  package init?(_ packet: Packet) {
    let layers: [Dissection.Layer] = Dissection(
      packet.bytes, link: packet.networkOffset == 0 ? .raw : .ethernet
    ).layers
    guard let index = layers.lastIndex(where: { $0.name == "IPv4" }), index + 1 < layers.count
    else { return nil }
    let transport: Dissection.Layer = layers[index + 1]
    let port: String? = transport.value("destination port")
    source = layers[index].value("source") ?? ""
    destination = (layers[index].value("destination") ?? "") + (port.map { ":" + $0 } ?? "")
    isEncapsulated = layers[..<index].contains { $0.name == "IPv4" }
    let flags: String = transport.value("flags") ?? ""
    let type: String = transport.value("type")?.words(from: 1) ?? ""
    opensExchange = flags == "SYN" || type == "echo request"
    let payload: ArraySlice<UInt8> =
      layers.last.flatMap { $0.name == "Payload" ? packet.bytes[$0.range] : nil } ?? []
    let words: [Substring] = HTTPHead(Array(payload.prefix(100))).startLine.split(separator: " ")
    switch transport.name {
    case "ICMP":
      title = Text("an ICMP \(type)", " ICMP \(type) 报文")
      category = type
    case "UDP" where port == "53":
      title = Text("a DNS query", " DNS 查询")
      category = "query"
    case "UDP" where transport.value("source port") == "53":
      title = Text("a DNS response", " DNS 响应")
      category = "answer"
    case "UDP":
      title = Text("a UDP datagram", " UDP 数据报")
      category = "UDP"
    case "TCP" where flags == "SYN":
      title = Text("a TCP SYN", " TCP SYN 报文")
      category = "SYN"
    case "TCP" where flags.contains("RST"):
      title = Text("a TCP reset", " TCP RST 报文")
      category = "RST"
    case "TCP" where words.count > 1 && words[0].hasPrefix("HTTP/1"):
      let status: String = words.dropFirst().joined(separator: " ")
      title = Text("the response \(status)", "响应 \(status)")
      category = status
    case "TCP" where words.count == 3 && words[2].hasPrefix("HTTP/1"):
      let request: String = "\(words[0]) \(words[1])"
      title = Text("the request \(request)", "请求 \(request)")
      category = request
    default: return nil
    }
  }

  /// Describes the address translation and encapsulation applied since the previous hop.
  func edits(since earlier: PacketSummary) -> [Text] {
    var edits: [Text] = []
    if earlier.isEncapsulated, !isEncapsulated {
      edits.append(Text("removes the tunnel headers", "去掉隧道首部"))
    }
    if destination != earlier.destination {
      edits.append(
        Text("rewrites the destination to \(destination)", "把目标地址改写为 \(destination)"))
    }
    if source != earlier.source {
      edits.append(Text("rewrites the source to \(source)", "把源地址改写为 \(source)"))
    }
    if isEncapsulated, !earlier.isEncapsulated {
      edits.append(Text("adds tunnel headers", "加上隧道首部"))
    }
    return edits
  }
}
