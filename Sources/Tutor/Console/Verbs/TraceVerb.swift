import Cluster
import Machines
import Messages
import Narration
import Snapshots
import Why
import Wire

/// `trace FROM TO`: sends a probe in a copy of the world, and lets the learner step through its
/// hops.
struct TraceVerb: ConsoleVerb {
  let names = ["trace"]
  let summary = Text("follow a packet hop by hop", "逐步跟踪一个数据包")
  let usage = Text(
    "trace [--bytes] [--size=BYTES] FROM TO | trace --list FROM TO [WORD…]\nSends a probe in a copy of the world and pauses at every hop. TO is a pod, a container, an address, a Service or a URL, which is requested with curl; --insecure accepts any certificate. Use Enter or next to advance, back to return, why to explain the hop, and exit to finish. Read-only commands show the machines as of the current hop. --list prints one line per frame, keeping those that contain every WORD (* is a wildcard); --no-headers omits the header. --size sends a ping with that payload size and DF set.",
    "trace [--bytes] [--size=字节数] FROM TO | trace --list FROM TO [词…]\n在当前环境的副本中发出探测包，并在每一步停下。TO 是 Pod、容器、地址、Service 或 URL；URL 用 curl 请求，--insecure 接受任何证书。回车或 next 前进，back 后退，why 说明由谁决定；只做查看的命令显示这一步时各机器的状态；exit 离开。--list 每帧列出一行，给出词时只列出含有全部词的帧（* 表示任意字符）；--no-headers 省略表头。--size 发出带这么多数据、设置 DF 的 ping。"
  )

  func isFilterable(_ words: [String]) -> Bool { words.contains("--list") }

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    var arguments = console.expanded(arguments).map { $0.filter { $0 != "'" && $0 != "\"" } }
    let options = arguments.prefix { $0.hasPrefix("--") }
    arguments.removeFirst(options.count)
    let isList = options.contains("--list")
    let isBytes = options.contains("--bytes")
    let size = options.first { $0.hasPrefix("--size=") }.flatMap { Int($0.dropFirst(7)) }
    let isKnown = options.allSatisfy { option in
      ["--list", "--no-headers", "--bytes", "--insecure"].contains(option)
        || size != nil && option.hasPrefix("--size=")
    }
    guard isKnown, (0...60_000).contains(size ?? 0) else {
      return console.usageError(
        self,
        Text(
          "The options are --list, --no-headers, --bytes, --insecure, --size=BYTES.",
          "选项有 --list、--no-headers、--bytes、--insecure、--size=字节数。"))
    }
    guard isList ? arguments.count >= 2 : arguments.count == 2 else {
      return console.usageError(
        self, Text("trace takes a source and a destination.", "trace 需要两个位置。"))
    }
    // Send the probe in a copy of the world: curl for a URL, and otherwise a ping or a TCP
    // connection. `fabric` is the simulated Linux network.
    var world = console.world
    let flags: String = options.contains("--insecure") ? "-sk" : "-s"
    let curl: [String] = ["curl", flags, "-o", "/dev/null", "-m", "10", arguments[1]]
    let (name, place, problem) = world.place(named: arguments[0])
    guard let place, let from = world.prepareNetwork(for: curl, at: place, cause: nil),
      let fabric = world.network?.fabric
    else { return .refused(problem[console.language], exit: 1) }
    let isPage: Bool =
      size == nil && ["http://", "https://"].contains(where: arguments[1].hasPrefix)
    let destination: NamespaceID? = world.sender(named: arguments[1]).space
    let target = TraceTarget(arguments[1], world, from: name)
    var (trace, request): (Trace, SentRequest?)
    if isPage, let sent = world.trace(curl, from: place) {
      (trace, request) = sent
    } else if let target {
      let probe: Trace.Probe = size.map { .sized($0) } ?? target.probe
      trace = Trace.run(fabric, at: world.now, from: from, to: target.address, probe)
      let command: [String] = probe.command(to: target.address)
      request = trace.isAnswered ? nil : world.trace(command, from: place)?.request
      trace.failure = request?.stages.failure
    } else {
      return .refused(
        Text(
          "\(arguments[1]) is not a known pod, container, address, Service or URL.",
          "\(arguments[1]) 不是这里的 Pod、容器、地址、Service 或 URL。")[console.language], exit: 1)
    }
    let containers: [DockerContainer] = world.dockers.flatMap(\.containers)
    trace.rename { space in containers.first { $0.networkNamespace == space }?.name ?? space }
    // The trace of a request shows the request's path, not the address resolution.
    let isRequest = isPage && !isList && trace.steps.contains { !$0.isResolution }
    var walk = TraceWalk(
      isRequest ? trace.withoutResolutions : trace, fabric,
      title: console.forScreenReader("\(arguments[0]) -> \(arguments[1])"), destination: destination
    )
    walk.address = request?.stages.address ?? target?.address
    walk.location =
      arguments.lazy.compactMap { $0.split(separator: "://").dropFirst().first }.first.map(
        String.init) ?? ""
    if let request, !console.settings.hidesCauses, arguments.count == 2 {
      walk.rootCause = console.snapshot.answer(about: request)?.causeLine
    }
    guard !walk.isEmpty else {
      return Outcome(
        out: Text("No frame leaves \(name).\n", "没有帧离开 \(name)。\n")[console.language]
          + trace.outcome + walk.cause(console.language), exit: 1)
    }
    // List all frames, or else open the trace at its first hop.
    if isList {
      let words = Array(arguments.dropFirst(2))
      var listed = walk
      if words.isEmpty || !listed.go(to: words, from: 0) { _ = listed.move(by: walk.count) }
      console.debugger.listedTrace = listed
      return Self.list(walk, words, console, hasHeading: !options.contains("--no-headers"))
    }
    console.debugger.traceWalk = walk
    console.debugger.showsTraceBytes = isBytes
    let instructions = Text(
      "(Enter: next hop. back: previous hop. exit: leave. Read-only commands work.)\n",
      "（回车前进，back 后退；任何命令都可用来查看；exit 离开）\n")[console.language]
    let omission = Text(
      "(ARP is omitted here; trace --list shows every frame)\n", "（这里省略了 ARP；trace --list 列出每一帧）\n")
    let notes: String = instructions + (isRequest ? omission[console.language] : "")
    return Outcome(picture: "\(console.page(of: walk))\(notes, .faint)")
  }
}

extension TraceVerb {
  fileprivate static func list(
    _ walk: TraceWalk, _ words: [String], _ console: Console, hasHeading: Bool
  ) -> Outcome {
    let (rows, ending, losses) = walk.list(words, console.language)
    guard rows.count > 1 else {
      return Outcome(
        err: Text("No frame matches all of these words.\n", "没有同时含有这些词的帧。\n")[console.language]
          + losses)
    }
    let table: TintedText = Array(rows.dropFirst(hasHeading ? 0 : 1)).asLines
    return Outcome(picture: NameHashes(console.snapshot).dimmed("\(table)\(ending)"), err: losses)
  }
}

/// The resolved destination of `trace` or `load`, which may be an address, a Service, a pod, a
/// container, a machine or a URL.
struct TraceTarget {
  let address: IPv4Address
  let probe: Trace.Probe
  /// The HTTP request that `load` sends.
  let page: LoadTarget

  /// - Parameter from: the machine or pod whose `/etc/hosts` may know the name.
  init?(_ text: String, _ world: World, from: String) {
    let url = URLParts(text)
    let scheme: String = url.scheme == "https" ? "https" : "http"
    let isPage: Bool = url.isHTTP
    // Anything else can name a pod as `NAMESPACE/NAME`.
    var name: String = isPage ? url.authority : text
    let defaultPort: UInt16 = scheme == "http" ? 80 : 443
    var port: UInt16? = isPage ? defaultPort : nil
    let path: String = isPage ? url.target : ""
    if let colon = name.lastIndex(of: ":") {
      guard let explicitPort = UInt16(name[name.index(after: colon)...]) else { return nil }
      port = explicitPort
      name = String(name[..<colon])
    }
    let listed = world.listedAddress(of: name, on: from)
    guard let found = listed.map({ ($0, nil) }) ?? Self.address(of: name, world) else {
      return nil
    }
    address = found.address
    probe = (port ?? found.port).map { .connect($0) } ?? .ping
    // A pod or Service may have been named by its kind or namespace.
    let host = name.contains("/") ? "\(found.address)" : name
    let number = port ?? found.port ?? 80
    let portSuffix: String = number == defaultPort ? "" : ":\(number)"
    page = LoadTarget(
      "\(scheme)://\(host)" + portSuffix + path, host: host, port: number,
      address: "\(found.address)")
  }

  private static func address(
    of name: String, _ world: World
  ) -> (address: IPv4Address, port: UInt16?)? {
    if let address = IPv4Address(parsing: name) { return (address, nil) }
    if let service = world.serviceAddress(name), let address = IPv4Address(parsing: service.address)
    {
      return (address, UInt16(exactly: service.port))
    }
    if world.hosts(named: name).isEmpty, let space = world.namespaces(named: name).first {
      return world.network?.fabric.space(space.id).globalAddress.map { ($0, nil) }
    }
    guard let fabric = world.network?.fabric, let first = world.hosts(named: name).first else {
      let address: String? = world.dockerContainer(named: name)?.1.endpoints.first?.address
      return address.flatMap { IPv4Address(parsing: $0) }.map { ($0, nil) }
    }
    let host = first.hasPrefix("node/") ? String(first.dropFirst(5)) : first
    guard let space = fabric.namespace(named: host) else { return nil }
    let devices = fabric.space(space).devices
    let primary = devices.compactMap { $0 }.first { $0.name == "eth0" }?.primaryAddress
    return primary.map { ($0, nil) }
  }
}
