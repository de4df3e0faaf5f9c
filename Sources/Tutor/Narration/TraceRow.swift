import Machines
import Messages
import Timeline
import Typography
import Wire

/// One row of `trace --list`, which describes one frame. Rows can be filtered by word.
struct TraceRow: Sendable {
  /// The 1-based hop number, or nil for a frame that stepping skips.
  let number: Int?
  /// The interface, as `HOST/DEVICE`.
  let place: String
  let direction: String
  let bytes: Int
  /// The TTL of the inner packet; the encapsulating packet has its own.
  let timeToLive: String
  /// True if the frame carries an IPv4 packet inside UDP, as a tunnel does.
  let isEncapsulated: Bool
  let contents: String

  init(_ step: Trace.Step, number: Int?) {
    self.number = number
    place = step.frame.interfaceLabel
    direction = step.frame.direction.rawValue
    bytes = step.frame.bytes.count
    let packet = step.dissection.layers.last { $0.name == "IPv4" }
    let names = step.dissection.layers.map(\.name)
    isEncapsulated = names.firstIndex(of: "UDP").map { names[$0...].contains("IPv4") } ?? false
    timeToLive = step.isResolution ? "-" : packet?.value("TTL") ?? "-"
    contents = TraceRow.summary(step.dissection) + TraceRow.request(step.frame)
  }

  /// The request for which a proxy has opened a connection.
  private static func request(_ frame: FrameObservation) -> String {
    guard case .relayed(let request, _)? = frame.hops.first else { return "" }
    return "  \(request)"
  }

  /// True when the row contains every word; `*` stands for any characters.
  func has(_ words: [String]) -> Bool {
    let rowWords = [place, direction] + contents.split(separator: " ").map(String.init)
    return words.allSatisfy { word in rowWords.contains { $0.isLike(word) } }
  }

  /// The width of the direction column, which is that of its heading.
  private static func directionWidth(_ language: Language) -> Int { language == .chinese ? 4 : 3 }

  func line(placeWidth: Int, _ language: Language) -> String {
    let count = number.map(String.init) ?? ""
    return count.padded(to: 3, alignment: .right) + " " + place.padded(to: placeWidth) + " "
      + direction.padded(to: Self.directionWidth(language)) + " "
      + String(bytes).padded(to: 5, alignment: .right) + " "
      + timeToLive.padded(to: 3, alignment: .right) + "  " + contents
  }

  static func heading(placeWidth: Int, _ language: Language) -> String {
    let words = Text("hop", "步")[language].padded(to: 3, alignment: .right)
    return words + " " + Text("where", "位置")[language].padded(to: placeWidth) + " "
      + Text("dir", "方向")[language].padded(to: directionWidth(language)) + " "
      + Text("bytes", "字节")[language].padded(to: 5, alignment: .right) + " "
      + "TTL" + "  " + Text("what", "内容")[language]
  }

  /// `UDP 8472 192.168.56.11 > 192.168.56.12`, `ICMP echo request 10.244.1.2 > 10.244.2.3`.
  private static func summary(_ dissection: Dissection) -> String {
    let layers = dissection.layers
    if let arp = layers.first(where: { $0.name == "ARP" }) {
      let sender = arp.value("sender IP") ?? "?"
      let target = arp.value("target IP") ?? "?"
      return arp.value("operation") == "request"
        ? "ARP who-has \(target) tell \(sender)"
        : "ARP \(sender) is-at \(arp.value("sender MAC") ?? "?")"
    }
    guard let index = layers.firstIndex(where: { $0.name == "IPv4" }) else { return "-" }
    let ends =
      "\(layers[index].value("source") ?? "?") > \(layers[index].value("destination") ?? "?")"
    guard index + 1 < layers.count else { return ends }
    let inside = layers[index + 1]
    return switch inside.name {
    case "ICMP": "ICMP \(inside.value("type")?.words(from: 1) ?? "") \(ends)"
    case "UDP": "UDP \(inside.value("destination port") ?? "") \(ends)"
    case "TCP": "TCP \(inside.value("flags") ?? "") \(ends)"
    default: ends
    }
  }
}

extension String {
  /// Returns the string without its first `first` space-separated words.
  func words(from first: Int) -> String {
    split(separator: " ").dropFirst(first).joined(separator: " ")
  }
}
