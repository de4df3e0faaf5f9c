import Cluster
import Machines
import Messages
import Snapshots

// Finds the network request that `why` should explain, and passes it to `RequestReasons`. An
// `EndedLine` is a finished command line, with the range of event numbers during which it ran. A
// `Place` identifies a machine or a container.
extension Investigation {
  /// The last request that a typed line sent.
  func lastRequest(of line: EndedLine) -> SentRequest? {
    let world: World = line.world(in: snapshot)
    // When an interactive shell exits, the line that opened it ends, so include all requests since
    // then.
    let begin: Int = line.events.lowerBound
    let opened: Int = min(begin, line.process.startedBy.flatMap(world.journal.number) ?? begin)
    let events: Range<Int> = (line.process.isRunning ? begin : opened)..<line.events.upperBound
    return world.lastRequest { sent in
      guard events.contains(sent.event), let process = sent.process.flatMap(world.process)
      else { return false }
      // For `docker run` and `kubectl run`, the container that they start sends the request.
      let start: Int = process.startedBy.flatMap(world.journal.number) ?? -1
      let isTyped: Bool = opened < begin && process.context.isInteractive
      return process.line == line.text
        || start >= opened && (isTyped || line.text.contains(sent.stages.name))
    }
  }

  /// Explains why a typed line's last request failed, regardless of the exit code, or what is
  /// surprising about its success.
  func requestReasons(of line: EndedLine) -> [Reason] {
    // `Dialer` makes a client's connection to the API server, which `commandReasons` explains.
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
    // A successful response may be the image's default page rather than the learner's files.
    let server: ContainerAccount? = request.hops.last?.server.flatMap { account(at: $0.place) }
    return server?.unreadFiles(hasFailed: false).map { [$0] } ?? policyAllowReasons(of: request)
  }

  /// Explains the latest request from a container or a machine.
  func requestReasons(from place: Place) -> [Reason] {
    reasons(of: world.lastRequest { $0.place == place })
  }

  func reasons(of request: SentRequest?) -> [Reason] {
    request.map { RequestReasons(request: $0, investigation: self).reasons } ?? []
  }
}
