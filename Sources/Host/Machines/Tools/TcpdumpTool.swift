import Getopt
import Simulation
import Tree
import Wire

/// tcpdump 4.99, live on an interface or on `any`.
struct TcpdumpTool {
  static let tool = HostTool("tcpdump") { host throws(Interruption) in
    let commandLine = Arguments(
      host.arguments.dropFirst(), flags: "AbdDefhIJKlLnNOpqStuUvxX#", values: "icswryBQ")
    if let word = commandLine["c"], Int(word).map({ $0 > 0 }) != true {
      throw host.fail("tcpdump: invalid packet count \(word)", status: 1)
    }
    if let length = commandLine.integer("s"), (1..<1514).contains(length) {
      host.report(NetworkToolLimitations.skipped("tcpdump -s"))
    }
    let view = try host.view()
    let name = commandLine["i"] ?? "any"
    if name != "any", view.space.device(named: name) == nil {
      throw host.fail("tcpdump: \(name): No such device exists\n(No such device exists)", status: 1)
    }
    let words: [String] = commandLine.operands.flatMap {
      $0.split { " ()".contains($0) }.map(String.init)
    }
    guard let filter = CaptureFilter(parsing: commandLine.operands) else {
      let expression = commandLine.operands.joined(separator: " ")
      let unsupportedKeywords = [
        "[", "portrange", "less", "greater", "vlan", "ip6", "ether", "proto", "cast", "icmp6",
        "igmp", "sctp", "vrrp", "geneve", "bound", "mask",
      ]
      // A host name, a partial network, or a value that reuses the keyword before it.
      let hasOtherValue: Bool = zip(words, words.dropFirst()).contains { keyword, value in
        switch keyword {
        case "host", "src", "dst":
          value.first?.isLetter == true && !["host", "net", "port"].contains(value)
        case "net": value.first?.isNumber == true && CIDR(parsing: value) == nil
        case "or", "and", "not": UInt16(value) != nil
        default: false
        }
      }
      if hasOtherValue || unsupportedKeywords.contains(where: { expression.contains($0) }) {
        throw host.unsupported("tcpdump '\(expression)'")
      }
      throw host.fail("tcpdump: can't parse filter expression: syntax error", status: 1)
    }
    if !words.contains("not"), ComponentTraffic.ports.contains(where: { words.contains("\($0)") }) {
      host.reportComponentTraffic()
    }
    if commandLine["i"] == nil, view.space.devices.count(where: { $0 != nil }) > 2 {
      host.report(NetworkToolLimitations.defaults["tcpdump -i"])
    }
    let isRaw =
      view.space.device(named: name).flatMap { view.space.devices[$0]?.isEthernet } == false
    let kind =
      if name == "any" {
        "LINUX_SLL2 (Linux cooked v2)"
      } else if isRaw {
        "RAW (Raw IP)"
      } else {
        "EN10MB (Ethernet)"
      }
    if name == "any" { host.printError("tcpdump: data link type LINUX_SLL2") }
    let isVerbose = commandLine.has("v")
    if !isVerbose {
      host.printError("tcpdump: verbose output suppressed, use -v[v]... for full protocol decode")
    }
    host.printError(
      "\(isVerbose ? "tcpdump: " : "")listening on \(name), link-type \(kind), snapshot length 262144 bytes"
    )
    let socket = try host.socket(.packet)
    _ = try host.call(
      .attach(socket, device: name == "any" ? nil : name, isPromiscuous: !commandLine.has("p")))
    var printer = Tcpdump(showsLink: commandLine.has("e"), isVerbose: isVerbose)
    var count = 0
    let limit = commandLine.integer("c") ?? Int.max
    while count < limit {
      guard case .delivery(.frame(let frame)) = try host.receive(socket) else { break }
      guard filter.accepts(frame.bytes, frame.link) else { continue }
      count += 1
      let stamp = commandLine.has("t") ? "" : clock(frame.at) + " "
      if name == "any" {
        let device = view.space.device(named: frame.interface)
        let text = printer.cooked(frame.bytes, link: frame.link, interfaceIndex: (device ?? 0) + 1)
        let deviceMAC = device.flatMap { view.space.devices[$0]?.mac }
        host.print(
          stamp + frame.interface.rightPadded(to: 5) + " " + kindWord(frame, deviceMAC) + " " + text
        )
      } else {
        host.print(stamp + printer.line(frame.bytes, link: frame.link))
      }
      if commandLine.has("A") {
        let bytes = frame.bytes.dropFirst(frame.link == .raw ? 0 : 14).filter { $0 != 13 }
        let shown = bytes.map { (32...126).contains($0) || $0 == 9 || $0 == 10 ? $0 : 46 }
        host.print(String(decoding: shown, as: UTF8.self))
      } else if commandLine.has("x") || commandLine.has("X") {
        let start =
          commandLine.options.filter { $0.letter == "x" || $0.letter == "X" }.count > 1
            || frame.link == .raw ? 0 : 14
        host.print(hex(frame.bytes, from: start, withText: commandLine.has("X")), terminator: "")
      }
    }
    if count < limit { host.printError("") }
    host.printError(
      "\(count) packets captured\n\(count) packets received by filter\n0 packets dropped by kernel")
    return 0
  }

  /// The packet type column of a capture on `any`: Out, In, B (broadcast), M (multicast) or P (for
  /// another host).
  static func kindWord(_ frame: SeenFrame, _ deviceMAC: MACAddress?) -> String {
    if frame.isOutgoing { return "Out" }
    guard frame.link == .ethernet, frame.bytes.count >= 14 else { return "In " }
    let target = frame.bytes.mac(at: 0)
    if target.isBroadcast { return "B  " }
    if target.isMulticast { return "M  " }
    return target == deviceMAC || deviceMAC == .zero ? "In " : "P  "
  }

  static func clock(_ at: Instant) -> String {
    CivilTime(unixSeconds: at.unixSeconds).clock + "."
      + (at.microseconds % 1_000_000).zeroPadded(to: 6)
  }

  /// A hex dump with 16 bytes on each line, as with -x and -X.
  static func hex(_ bytes: [UInt8], from start: Int, withText: Bool) -> String {
    var text = ""
    var offset = start
    while offset < bytes.count {
      let row = bytes[offset..<min(offset + 16, bytes.count)]
      var line = "\t0x" + (offset - start).zeroPadded(to: 4, radix: 16) + ": "
      for (index, byte) in row.enumerated() { line += (index % 2 == 0 ? " " : "") + hexByte(byte) }
      if withText {
        line = line.rightPadded(to: 49) + "  "
        line += String(
          String.UnicodeScalarView(row.map { (33...126).contains($0) ? Unicode.Scalar($0) : "." }))
      }
      text += line + "\n"
      offset += 16
    }
    return text
  }
}
