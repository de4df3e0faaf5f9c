import Getopt
import Simulation
import Wire

/// ping of iputils 20221126, and of BusyBox with its own messages. Durations are in microseconds.
struct Ping {
  static let tool = HostTool("ping") { host throws(Interruption) in
    var ping = Ping()
    return try ping.run(&host)
  }
  static let busybox = HostTool("busybox/ping") { host throws(Interruption) in
    var ping = Ping()
    ping.isBusybox = true
    return try ping.run(&host)
  }

  var isBusybox = false

  var target = IPv4Address.any
  var size = 56
  var count: Int?
  var interval: Int64 = 1_000_000
  /// `-W`: how long to wait after the last probe if no reply has arrived.
  var linger: Int64 = 10_000_000
  var deadline: Int64?
  var identifier: UInt16 = 0
  var pattern: [UInt8]?
  var isQuiet = false
  var showsStamp = false
  var showsMissing = false
  var options = SocketOptions()

  var sent = 0
  var received = 0
  var duplicates = 0
  var errors = 0
  /// The round-trip times.
  var times: [Int64] = []
  /// The sequence numbers of the replies.
  var seen: [UInt16] = []
  var start = Instant.zero
  var lastSent = Instant.zero
  /// The send time of each probe.
  var stamps: [Instant] = []
  /// The largest number of probes in flight, which the summary prints as `pipe`.
  var pipe = 0
  var isInterrupted = false

  mutating func run(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    let commandLine = Arguments(
      host.arguments.dropFirst(), flags: "4aAbBdDfhLnOqrRUvV", values: "ceFiIlmMpQsStTwW")
    if let problem = commandLine.problem {
      throw host.fail("ping: \(problem)\n" + Self.usage, status: 2)
    }
    if commandLine.has("V") {
      host.print(
        "ping from iputils 20221126\nlibcap: yes, IDN: yes, NLS: no, error.h: yes, getrandom(): yes, __fpending(): yes"
      )
      return 0
    }
    guard let name = commandLine.operands.last else {
      throw host.fail("ping: usage error: Destination address required", status: 1)
    }
    try read(commandLine, &host)
    guard let address = try host.resolve(name) else {
      if isBusybox { throw host.fail("ping: bad address '\(name)'") }
      throw host.fail("ping: \(name): \(host.nameProblem)", status: 2)
    }
    target = address
    let socket = try open(commandLine, &host, name)
    host.stages.port = nil
    try loop(socket, &host)
    if received == 0 { host.stages.failure = .unanswered }
    summarise(&host, name)
    return received == 0 || deadline != nil && received < count ?? 0 ? 1 : 0
  }

  mutating func read(_ commandLine: Arguments, _ host: inout HostSystem) throws(Interruption) {
    for (letter, value) in commandLine.options {
      let number = Int(value)
      switch letter {
      case "c":
        guard let number, number > 0 else {
          throw outOfRange(value, 1, "9223372036854775807", &host)
        }
        count = number
      case "s":
        guard let number, (0...65_507).contains(number) else {
          throw outOfRange(value, 0, "127992", &host)
        }
        size = number
      case "i":
        guard let time = parseSeconds(value) else {
          throw host.fail("ping: option argument contains garbage: \(value)", status: 2)
        }
        // Treat an interval below a millisecond as a flood ping, at 100 probes a second.
        interval = time < 1_000 ? 10_000 : time
      case "W":
        guard let time = parseSeconds(value) else {
          throw host.fail("ping: option argument contains garbage: \(value)", status: 2)
        }
        linger = time == 0 ? 10_000_000 : time
      case "w": deadline = parseSeconds(value)
      case "t":
        guard let number, let hops = UInt8(exactly: number) else {
          throw outOfRange(value, 0, "255", &host)
        }
        guard hops > 0 else {
          throw host.fail("ping: cannot set unicast time-to-live: Invalid argument", status: 2)
        }
        options.timeToLive = hops
      case "e":
        guard let number, let id = UInt16(exactly: number) else {
          throw outOfRange(value, 0, "65535", &host)
        }
        identifier = id
      case "p": try readPattern(value, &host)
      case "M":
        switch value {
        case "do": options.discovery = .require
        case "dont": options.discovery = .never
        case "want": options.discovery = .want
        default:
          throw host.fail("ping: invalid -M argument: \(value)", status: 2)
        }
      case "Q": options.typeOfService = number.flatMap { UInt8(exactly: $0) } ?? 0
      case "m": options.mark = number.map { UInt32(truncatingIfNeeded: $0) } ?? 0
      case "q": isQuiet = true
      case "D": showsStamp = true
      case "O": showsMissing = true
      case "f": interval = 10_000
      default: break
      }
    }
  }

  /// The error of strtol_or_err for an invalid or out-of-range number.
  private func outOfRange(
    _ value: String, _ least: Int, _ most: String, _ host: inout HostSystem
  ) -> Interruption {
    let text = value
    let range = Int(text) == nil ? "" : ": out of range: \(least) <= value <= \(most)"
    return host.fail("ping: invalid argument: '\(text)'\(range)", status: 1)
  }

  mutating func readPattern(
    _ text: String, _ host: inout HostSystem
  ) throws(Interruption) {
    var bytes: [UInt8] = []
    var digits = Array(text)[...]
    while let first = digits.popFirst() {
      let pair = String(first) + (digits.popFirst().map { String($0) } ?? "")
      guard let byte = UInt8(pair, radix: 16) else {
        throw host.fail("ping: patterns must be specified as hex digits: \(text)", status: 2)
      }
      bytes.append(byte)
    }
    guard !bytes.isEmpty else { return }
    pattern = Array(bytes.prefix(16))
    host.print("PATTERN: 0x" + bytes.prefix(16).map(hexByte).joined())
  }

  mutating func open(
    _ commandLine: Arguments, _ host: inout HostSystem, _ name: String
  ) throws(Interruption) -> SocketID {
    var from = ""
    var source = IPv4Address.any
    if let interface = commandLine["I"] {
      if let address = IPv4Address(parsing: interface) {
        source = address
        from = " from \(address) :"
      } else {
        let view = try host.view()
        guard let index = view.space.device(named: interface) else {
          throw host.fail("ping: SO_BINDTODEVICE \(interface): No such device", status: 2)
        }
        options.device = interface
        let deviceAddress = view.space.devices[index]?.primaryAddress ?? .any
        from = " from \(deviceAddress) \(interface):"
      }
    }
    let space = try host.view().space
    if target == .broadcast || space.broadcastDevice(target) != nil {
      guard commandLine.has("b") else {
        throw host.fail(
          "ping: Do you want to ping broadcast? Then -b. If not, check your local firewall rules",
          status: 2)
      }
      host.printError("WARNING: pinging broadcast address")
    }
    // Like the real ping, check for a route by connecting a UDP socket.
    let probe = try host.socket(.udp)
    if let reason = try host.connect(probe, target, 1025) {
      host.stages.port = nil
      if isBusybox {
        host.print("PING \(name) (\(target)): \(size) data bytes")
        throw host.fail("ping: sendto: \(reason.text)")
      }
      throw host.fail("ping: connect: \(reason.text)", status: 2)
    }
    try host.close(probe)
    options.reportsErrors = true
    let socket = try host.socket(.icmp, options)
    if identifier == 0 { identifier = UInt16(try host.random(below: 65_535) + 1) }
    if let reason = try host.bind(socket, source, identifier) {
      throw host.fail("ping: bind: \(reason.text)", status: 2)
    }
    host.print(
      isBusybox
        ? "PING \(name) (\(target)): \(size) data bytes"
        : "PING \(name) (\(target))\(from) \(size)(\(size + 28)) bytes of data.")
    return socket
  }

  mutating func loop(
    _ socket: SocketID, _ host: inout HostSystem
  ) throws(Interruption) {
    start = try host.now()
    let end = deadline.map { start.after(microseconds: $0) }
    var exitTime: Instant?
    while true {
      if let count, received + errors >= count { return }
      if deadline != nil, errors > 0 { return }
      var wait: Instant
      let isDone = count.map { sent >= $0 } ?? false
      if isDone, deadline == nil {
        if exitTime == nil {
          let longest = times.max() ?? 0
          let gracePeriod = received > 0 ? max(2 * longest, interval) : linger
          exitTime = lastSent.after(microseconds: gracePeriod)
        }
        wait = exitTime ?? lastSent
      } else {
        if showsMissing, sent > 0, !seen.contains(UInt16(truncatingIfNeeded: sent)) {
          host.print("no answer yet for icmp_seq=\(sent)")
        }
        try probe(socket, &host)
        wait = lastSent.after(microseconds: interval)
      }
      if let end { wait = min(wait, end) }
      try collect(socket, until: wait, &host)
      if isInterrupted { return }
      let now = try host.now()
      if let end, now >= end { return }
      if let exitTime, now >= exitTime { return }
    }
  }

  mutating func probe(
    _ socket: SocketID, _ host: inout HostSystem
  ) throws(Interruption) {
    lastSent = try host.now()
    var payload = [UInt8]()
    payload.reserveCapacity(size)
    for index in 0..<size {
      payload.append(pattern.map { $0[index % $0.count] } ?? UInt8(truncatingIfNeeded: index))
    }
    if size >= 16 {
      let seconds = lastSent.unixSeconds
      let micros = lastSent.microseconds % 1_000_000
      for index in 0..<8 {
        payload[index] = UInt8(truncatingIfNeeded: seconds >> Int64(index * 8))
        payload[8 + index] = UInt8(truncatingIfNeeded: micros >> Int64(index * 8))
      }
    }
    sent += 1
    stamps.append(lastSent)
    let message = ICMP.Message(
      type: ICMP.echoRequest, identifier: identifier,
      sequence: UInt16(truncatingIfNeeded: sent), payload: payload)
    guard case .failure(let reason, let mtu) = try host.send(socket, message.bytes, to: target)
    else {
      return
    }
    if reason == .messageTooLong {
      host.printError("ping: local error: message too long, mtu=\(mtu)")
      errors += 1
    } else {
      host.printError("ping: sendmsg: \(reason.text)")
    }
  }

  /// Handles replies and errors until the time `wait`, or until all probes are accounted for.
  mutating func collect(
    _ socket: SocketID, until wait: Instant, _ host: inout HostSystem
  ) throws(Interruption) {
    while true {
      let now = try host.now()
      guard now < wait else { return }
      let answer = try host.receive(
        socket, timeoutMicroseconds: wait.microseconds - now.microseconds)
      switch answer {
      case .delivery(.datagram(let datagram)): try handleReply(datagram, socket, &host)
      case .delivery(.notice(let notice)): handleError(notice, &host)
      case .failure(.interrupted, _):
        isInterrupted = true
        return
      default: return
      }
      if let count, received + errors >= count { return }
    }
  }
}
