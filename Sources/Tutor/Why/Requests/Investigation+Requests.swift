import Cluster
import Machines
import Messages
import Snapshots

extension Investigation {
  /// The last request that a typed line sent.
  func lastRequest(of line: EndedLine) -> SentRequest? {
    let world: World = line.world(in: snapshot)
    // Leaving an interactive shell ends the command that opened it, with all its requests.
    let begin: Int = line.events.lowerBound
    let opened: Int = min(begin, line.process.startedBy.flatMap(world.journal.number) ?? begin)
    let events: Range<Int> = (line.process.isRunning ? begin : opened)..<line.events.upperBound
    return world.lastRequest { sent in
      guard events.contains(sent.event), let process = sent.process.flatMap(world.process)
      else { return false }
      // `docker run` and `kubectl run` leave the request to a container that they start.
      let start: Int = process.startedBy.flatMap(world.journal.number) ?? -1
      let isTyped: Bool = opened < begin && process.context.isInteractive
      return process.line == line.text
        || start >= opened && (isTyped || line.text.contains(sent.stages.name))
    }
  }

  /// Why the last request of a typed line failed, whatever the exit code, or what is surprising about its success.
  func requestReasons(of line: EndedLine) -> [Reason] {
    // A client's connection to the API server is explained with its command.
    guard let request = lastRequest(of: line), request.program != Dialer.tool.name else {
      return []
    }
    if request.program == "nslookup", request.stages.failure == nil, line.hasFailed,
      Set(request.stages.queries).count > 1
    {
      let sentence = Text(
        "\(request.stages.name) resolves, but BusyBox's nslookup tries every search domain and fails if any gives NXDOMAIN",
        "\(request.stages.name) 能够解析，但 BusyBox 的 nslookup 会尝试每个搜索域，只要有一个返回 NXDOMAIN 就报告失败")
      let fix = Text("Give it the full name", "改用完整域名")
      return [
        Reason(
          .command, .applies(.directive("search", file: "/etc/resolv.conf")), sentence,
          severity: .remark, fix: fix)
      ]
    }
    let found: [Reason] = reasons(of: request)
    guard found.isEmpty, !line.hasFailed else { return found }
    // The response may be the image's own page.
    let server: ContainerAccount? = request.hops.last?.server.flatMap { account(at: $0.place) }
    return server?.unreadFiles(hasFailed: false).map { [$0] } ?? admissionReasons(of: request)
  }

  /// The same for the latest request from a container or a machine.
  func requestReasons(from place: Place) -> [Reason] {
    reasons(of: world.lastRequest { $0.place == place })
  }

  func reasons(of request: SentRequest?) -> [Reason] {
    request.map { RequestReasons(request: $0, investigation: self).reasons } ?? []
  }
}
