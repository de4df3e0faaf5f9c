import Machines
import Messages
import Simulation
import Typography
import Wire

/// A packet trace that the learner steps through hop by hop, with its current position and diagram.
package struct TraceWalk: Sendable {
  package let trace: Trace
  /// The hops that are shown. ARP frames are included only on interfaces that the packet itself
  /// passes, or after the packet's last hop.
  package private(set) var steps: [Trace.Step] = []
  private var rows: [TraceRow] = []
  package let picture: TracePicture
  package let title: String
  /// The state of the network before the packet was sent.
  package let fabric: Fabric
  /// The machine or pod that the packet is sent to, if it was named.
  let destination: NamespaceID?
  /// The index of the current hop in `steps`.
  package private(set) var position = 0
  /// True if a lesson step started the trace. The lesson then handles Enter, and `exit` leaves the
  /// lesson rather than just the trace.
  package var isStartedByLesson = false
  /// The cause that `why` names if the request failed, as a line in each language.
  package var rootCause: Text?
  /// The address that the client was given, before any load balancer.
  package var address: IPv4Address?
  /// The host and the path of a traced URL.
  package var location: String = ""

  package init(_ trace: Trace, _ fabric: Fabric, title: String, destination: NamespaceID?) {
    self.destination = destination
    self.trace = trace
    self.title = title
    self.fabric = fabric
    var packetPath: Set<String> = []
    for step in trace.steps where !step.isResolution {
      packetPath.insert(step.frame.interfaceLabel)
    }
    // An unanswered ARP request is where the path ends.
    let last = trace.steps.lastIndex { !$0.isResolution } ?? -1
    for (index, step) in trace.steps.enumerated() {
      let isShown = packetPath.contains(step.frame.interfaceLabel) || index > last
      if isShown { steps.append(step) }
      rows.append(TraceRow(step, number: isShown ? steps.count : nil))
    }
    picture = TracePicture(steps, fabric)
  }

  package var isEmpty: Bool { steps.isEmpty }

  package var count: Int { steps.count }

  /// Moves by `distance` hops (backward if negative), stopping at either end. Returns false if the
  /// position did not change.
  package mutating func move(by distance: Int) -> Bool {
    let target = min(max(0, position + distance), steps.count - 1)
    defer { position = target }
    return target != position
  }

  /// The state of the network and the time at the current hop.
  package var scene: (machines: Fabric, at: Instant) {
    (steps[position].scene, steps[position].frame.at)
  }

  /// Moves to the first hop, at index `start` or later, whose row matches all `words`. Returns
  /// false if there is none.
  package mutating func go(to words: [String], from start: Int) -> Bool {
    let found = rows.first { row in
      row.number.map { $0 > start } ?? false && row.has(words)
    }
    guard let number = found?.number else { return false }
    position = number - 1
    return true
  }

  // MARK: Text

  /// Explains each forwarding decision at the current hop in one sentence.
  package func causes(_ language: Language) -> [String] {
    let frame = steps[position].frame
    return frame.hops.map { HopText.cause($0, of: frame, language) }
  }

  /// Returns the output of `trace --list`: a heading and the rows that match all `words`.
  ///
  /// Without a filter, `ending` reports the drops and the result. With a filter, `ending` is empty
  /// and `losses` reports the drops.
  package func list(
    _ words: [String], _ language: Language
  ) -> (rows: [TintedText], ending: TintedText, losses: String) {
    let width = max(8, rows.map(\.place.displayWidth).max() ?? 0)
    let found: [TintedText] =
      [TintedText(TraceRow.heading(placeWidth: width, language), nil)]
      + rows.filter { $0.has(words) }.map { TintedText($0.line(placeWidth: width, language), nil) }
    guard words.isEmpty else { return (found, "", losses(language)) }
    var ending = ending(language)
    if rows.contains(where: \.isEncapsulated) {
      let note: String =
        Text(
          "(TTL is the inner packet's. The outer packet has its own, starting at 64.)\n",
          "（TTL 是数据包自己的；外层首部另有一个，从 64 重新开始。）\n")[language]
      ending = "\(note, .faint)\(ending)"
    }
    return (found, ending, "")
  }

  private func losses(_ language: Language) -> String {
    trace.drops.map { drop in
      Text("  dropped: \(drop.reason)\n", "  丢弃：\(drop.reason.chinese)\n")[language]
    }
    .joined()
  }

  package func ending(_ language: Language) -> TintedText {
    let isError: Bool = ["4", "5"].contains(trace.status?.first)
    let health: Health = trace.isAnswered && trace.failure == nil && !isError ? .ok : .down
    return
      "\(losses(language), .health(.down))\(result[language], .health(health))\n\(cause(language))"
  }

  /// Returns the root cause of a failure. It is empty in a lesson, which gives its own explanation.
  package func cause(_ language: Language) -> String {
    guard let rootCause, !isStartedByLesson else { return "" }
    return Text("Cause: ", "原因：")[language] + rootCause[language]
  }

  /// A sentence that says whether the sender got a response.
  package var result: Text {
    if let status = trace.status {
      return Text(
        "End of the path: the response has HTTP status \(status).",
        "路径到此结束：已收到应答，HTTP 状态为 \(status)。")
    }
    let end: Text =
      trace.failure?.text
      ?? (trace.isAnswered
        ? Text("a response arrived", "已收到应答") : RequestStages.Failure.unanswered.text)
    return Text("End of the path: \(end.english).", "路径到此结束：\(end.chinese)。")
  }
}

extension RequestStages.Failure {
  package var text: Text {
    switch self {
    case .unknownName: Text("the DNS lookup found no such name", "DNS 查询没有找到该名称")
    case .nameServer: Text("the DNS server didn't answer, or failed", "DNS 服务器没有应答或出错")
    case .connection(.connectionRefused): Text("the connection was refused", "连接被拒绝")
    case .connection(.networkUnreachable): Text("the network was unreachable", "网络不可达")
    case .connection, .unanswered: Text("no response arrived", "没有应答")
    case .closed: Text("the connection was closed without a response", "连接没有应答就关闭了")
    case .notTLS, .certificate: Text("the TLS handshake failed", "TLS 握手失败")
    }
  }
}
