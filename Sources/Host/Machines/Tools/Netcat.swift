import Getopt
import Simulation
import Wire

/// nc of netcat-openbsd 1.219, and of BusyBox with its own messages (`nc_bloaty.c`).
struct Netcat {
  static let tool = HostTool("nc") { host throws(Interruption) in
    var netcat = try Netcat(&host, isBusybox: false)
    return try netcat.run(&host)
  }
  static let busybox = HostTool("busybox/nc") { host throws(Interruption) in
    var netcat = try Netcat(&host, isBusybox: true)
    return try netcat.run(&host)
  }

  private let commandLine: Arguments
  private let isBusybox: Bool
  private var isVerbose: Bool { commandLine.has("v") }
  private var waitLimit: Int64? { commandLine.microseconds("w") }

  private init(_ host: inout HostSystem, isBusybox: Bool) throws(Interruption) {
    commandLine = Arguments(
      host.arguments.dropFirst(), flags: "46bCDdFhklNnrStUuvZz", values: "IiMmOPpqsTVWwXx")
    self.isBusybox = isBusybox
    if let problem = commandLine.problem { throw host.fail("nc: \(problem)\n" + Self.usage) }
  }

  private static let usage = """
    usage: nc [-46CDdFhklNnrStUuvZz] [-I length] [-i interval] [-M ttl]
    \t  [-m minttl] [-O length] [-P proxy_username] [-p source_port]
    \t  [-q seconds] [-s sourceaddr] [-T keyword] [-V rtable] [-W recvlimit]
    \t  [-w timeout] [-X proxy_protocol] [-x proxy_address[:port]]
    \t  [destination] [port]
    """

  private mutating func run(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    if commandLine.has("l") { return try listen(&host) }
    guard commandLine.operands.count == 2 else { throw host.fail(Self.usage) }
    guard let address = try host.resolve(commandLine.operands[0]) else {
      if isBusybox { throw host.fail("nc: bad address '\(commandLine.operands[0])'") }
      throw host.fail(
        "nc: getaddrinfo for host \"\(commandLine.operands[0])\" port \(commandLine.operands[1]): \(host.nameProblem)"
      )
    }
    let range = commandLine.operands[1].split(separator: "-").compactMap { UInt16($0) }
    guard let first = range.first, first > 0 else {
      throw host.fail("nc: port number invalid: \(commandLine.operands[1])")
    }
    var status: Int32 = 1
    for port in first...max(first, range.last ?? first) {
      if try attempt(address, port, &host) { status = 0 }
    }
    return status
  }

  /// Connects to one port and, without `-z`, exchanges data. Returns true on success.
  private func attempt(
    _ address: IPv4Address, _ port: UInt16, _ host: inout HostSystem
  ) throws(Interruption) -> Bool {
    let isDatagram = commandLine.has("u")
    let transport = isDatagram ? "udp" : "tcp"
    let socket = try host.socket(isDatagram ? .udp : .tcp)
    if commandLine.has("p") || commandLine.has("s") {
      let sourcePort = commandLine["p"].flatMap { UInt16($0) } ?? 0
      let source = commandLine["s"].flatMap { IPv4Address(parsing: $0) } ?? .any
      if let reason = try host.bind(socket, source, sourcePort) {
        throw host.fail("nc: bind failed: \(reason.text)")
      }
    }
    if let reason = try host.connect(socket, address, port, timeoutMicroseconds: waitLimit) {
      if reason == .connectionRefused,
        OutsideHosts.isResolver("\(address)") || OutsideHosts.name(of: address) != nil
      {
        host.report(
          NetworkToolLimitations.differences[
            "other ports of internet hosts", shownAs: "\(address):\(port)"])
      }
      if isBusybox {
        // A refused connection is reported only with `-vv`.
        if commandLine.options.count(where: { $0.letter == "v" })
          > (reason == .connectionRefused ? 1 : 0)
        {
          host.printError("nc: \(commandLine.operands[0]) (\(address):\(port)): \(reason.text)")
        }
      } else if isVerbose {
        let didTimeOut = reason == .timedOut && waitLimit != nil
        let text = didTimeOut ? "timed out: Operation now in progress" : "failed: \(reason.text)"
        host.printError("nc: connect to \(address) port \(port) (\(transport)) \(text)")
      }
      try host.close(socket)
      return false
    }
    if commandLine.has("z"), isDatagram {
      // A UDP scan sends four datagrams, and fails if an ICMP error comes back meanwhile.
      for _ in 0..<4 {
        if try host.send(socket, [UInt8(ascii: "X")]) != nil { return false }
        try host.sleep(microseconds: 250_000)
      }
    }
    if isVerbose {
      host.printError(
        isBusybox
          ? "\(commandLine.operands[0]) (\(address):\(port)) open"
          : "Connection to \(address) \(port) port [\(transport)/\(Self.service(port))] succeeded!")
    }
    if commandLine.has("z") {
      try host.close(socket)
      return true
    }
    return try exchange(socket, &host)
  }

  /// Sends the input, and prints what arrives until the stream ends or the idle timeout expires.
  /// Returns false on an error.
  private func exchange(_ socket: SocketID, _ host: inout HostSystem) throws(Interruption) -> Bool {
    if !host.input.isEmpty, let reason = try host.send(socket, host.input.bytes) {
      host.printError("nc: write failed: \(reason.text)")
      return false
    }
    if commandLine.has("N") { _ = try host.call(.shutdown(socket)) }
    let idleTimeout = commandLine.microseconds("q").map { min($0, waitLimit ?? $0) } ?? waitLimit
    while true {
      switch try host.receive(socket, timeoutMicroseconds: idleTimeout) {
      case .bytes(let bytes):
        if bytes.isEmpty {
          try host.close(socket)
          return true
        }
        host.print(bytes.text, terminator: "")
      case .delivery(.datagram(let datagram)):
        host.print(datagram.bytes.text, terminator: "")
      case .failure(let reason, _):
        if !commandLine.has("u") { host.printError("nc: read failed: \(reason.text)") }
        try host.close(socket)
        return false
      default:
        try host.close(socket)
        return true
      }
    }
  }

  private func listen(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    let words = commandLine["p"].map { [$0] } ?? commandLine.operands.suffix(1)
    guard let port = words.last.flatMap({ UInt16($0) }), port > 0 else {
      throw host.fail("nc: missing port with option -l")
    }
    let socket = try host.socket(commandLine.has("u") ? .udp : .tcp)
    let operand: String? =
      commandLine["p"] == nil ? commandLine.operands.dropLast().last : commandLine.operands.last
    let name: String = commandLine["s"] ?? operand ?? ""
    let address: IPv4Address = name == "localhost" ? .loopback : IPv4Address(parsing: name) ?? .any
    if let reason = try host.bind(socket, address, port) { throw host.fail("nc: \(reason.text)") }
    if isVerbose {
      host.printError(
        isBusybox ? "listening on [::]:\(port) ..." : "Listening on \(address) \(port)")
    }
    if commandLine.has("u") { return try exchange(socket, &host) ? 0 : 1 }
    _ = try host.call(.listen(socket))
    repeat {
      guard case .socket(let peer) = try host.call(.accept(socket, timeout: nil)) else { return 1 }
      if isVerbose { host.printError("Connection received") }
      _ = try exchange(peer, &host)
    } while commandLine.has("k")
    return 0
  }

  private static func service(_ port: UInt16) -> String {
    let names: [UInt16: String] = [
      22: "ssh", 53: "domain", 80: "http", 443: "https", 8080: "http-alt", 6443: "*", 2379: "*",
    ]
    return names[port] ?? "*"
  }
}
