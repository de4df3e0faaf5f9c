import Simulation
import Tree
import Wire

/// The path of one packet: each frame that carried it, the decisions on the way, and the fields
/// that changed at each step.
package struct Trace: Sendable {
  package enum Probe: Hashable, Sendable {
    case ping
    /// An echo request with this many data bytes and Don't Fragment set.
    case sized(Int)
    case connect(UInt16)
    case datagram(UInt16)

    package func command(to target: IPv4Address) -> [String] {
      switch self {
      case .ping: ["ping", "-c", "1", "-W", "4", "\(target)"]
      case .sized(let size):
        ["ping", "-c", "1", "-W", "4", "-M", "do", "-s", "\(size)", "\(target)"]
      case .connect(let port): ["nc", "-z", "-v", "-w", "4", "\(target)", "\(port)"]
      case .datagram(let port): ["nc", "-u", "-w", "4", "\(target)", "\(port)"]
      }
    }
  }

  package struct Step: Sendable {
    package fileprivate(set) var frame: FrameObservation
    package let dissection: Dissection
    /// The fields that changed since the previous step, as indices into `dissection`.
    package let changed: [(layer: Int, field: Int)]
    /// The layers that decapsulation removed since the previous step, outermost first.
    package let removed: [String]
    /// A snapshot of the machines at the moment of this frame, for inspection.
    package let scene: Fabric
    /// True for an ARP frame.
    package var isResolution: Bool { dissection.layers.contains { $0.name == "ARP" } }
  }

  package internal(set) var steps: [Step] = []
  package internal(set) var drops: [DropObservation] = []
  /// The final result, as the sending program reports it.
  package internal(set) var outcome = ""
  package internal(set) var isAnswered = false
  /// The HTTP status code, if the trace is of an HTTP request.
  package internal(set) var status: String?
  /// The stage at which the client failed.
  package var failure: RequestStages.Failure?

  /// Sends a probe in a copy of the fabric, so that nothing in the world changes.
  package static func run(
    _ fabric: Fabric, at now: Instant, from space: NamespaceID, to target: IPv4Address,
    _ probe: Probe
  ) -> Trace {
    var lab = Lab(fabric, at: now)
    lab.fabric.forgetPendingNeighbors()
    lab.isRecording = true
    lab.keepsScenes = true
    let input: String = if case .datagram = probe { "trace" } else { "" }
    let result = lab.run(in: space, probe.command(to: target), input: input)
    var trace = Trace()
    trace.isAnswered = result.status == 0
    trace.outcome = result.output.everything
    trace.follow(lab, from: space, to: target)
    return trace
  }

  /// A copy without the ARP frames.
  package var withoutResolutions: Trace {
    var trace = self
    trace.steps.removeAll(where: \.isResolution)
    return trace
  }

  /// Replaces the displayed name of each network namespace.
  package mutating func rename(_ name: (String) -> String) {
    for index in steps.indices {
      steps[index].frame.host = name(steps[index].frame.host)
      steps[index].frame.hops = steps[index].frame.hops.map {
        if case .wire(let host, let device) = $0 { .wire(from: name(host), device) } else { $0 }
      }
    }
  }

  /// Adds the frames that share the lineage of the first packet sent: that packet, its replies, and
  /// the ARP exchanges that they caused.
  private mutating func follow(_ lab: Lab, from space: NamespaceID, to target: IPv4Address) {
    let first = lab.frames.first { frame in
      frame.interface.namespace == space && frame.direction == .outgoing
    }
    guard let first else { return drops = lab.drops }
    follow(first.lineage, among: lab.frames, lab.scenes)
    drops = lab.drops.filter { $0.lineage == first.lineage }
  }

  /// Adds a step for each frame of a lineage. `hop` is the decision that started it, if any.
  mutating func follow(
    _ lineage: UInt64, among frames: [FrameObservation], _ scenes: [Fabric], after hop: Hop? = nil
  ) {
    var hop = hop
    var last: [String: Dissection] = [:]
    let isLocal: Bool = frames.allSatisfy { $0.lineage != lineage || $0.device == "lo" }
    for (frame, scene) in zip(frames, scenes)
    where frame.lineage == lineage && (isLocal || frame.device != "lo") {
      let dissection = Dissection(frame.bytes, link: frame.link)
      let identity = Trace.identity(dissection)
      let payload: String? = Trace.payloadIdentity(dissection)
      let earlier: Dissection? = last[identity] ?? payload.flatMap { last[$0] }
      let changed = earlier.map { dissection.changes(since: $0) } ?? []
      let lost = (earlier?.layers.count ?? 0) - dissection.layers.count
      let removed = earlier?.layers.prefix(max(0, lost)).map(\.name) ?? []
      last[identity] = dissection
      if let payload { last[payload] = dissection }
      steps.append(
        Step(
          frame: hop.map(frame.prepending) ?? frame, dissection: dissection, changed: changed,
          removed: removed, scene: scene))
      hop = nil
    }
  }

  /// A key that identifies a packet across hops: its innermost addresses, protocol and fragment
  /// offset.
  private static func identity(_ dissection: Dissection) -> String {
    let names = [
      "ARP": ["operation", "sender IP", "target IP"],
      "IPv4": ["source", "destination", "protocol", "fragment offset"],
    ]
    guard let layer = dissection.layers.last(where: { names[$0.name] != nil }) else { return "" }
    return (names[layer.name] ?? []).compactMap { layer.value($0) }.joined(separator: " ")
  }

  /// What identifies a TCP or ICMP packet after NAT has rewritten its addresses and ports.
  private static func payloadIdentity(_ dissection: Dissection) -> String? {
    dissection.layers.last { $0.name == "TCP" || $0.name == "ICMP" }.map { layer in
      ([layer.name] + ["type", "flags", "sequence"].compactMap(layer.value)).joined(separator: " ")
    }
  }

  /// Formats the trace. Each frame has a numbered line, preceded by its decisions and followed by
  /// its changed fields.
  package func text() -> String {
    var lines: [String] = []
    var printer = Tcpdump()
    for (number, step) in steps.enumerated() {
      for hop in step.frame.hops { lines.append("    \(hop.text)") }
      let summary = printer.line(step.frame.bytes, link: step.frame.link)
        .split(separator: "\n").joined(separator: " | ")
      lines.append(
        "\(String(number + 1).leftPadded(to: 2)) \(step.frame.interfaceLabel) \(step.frame.direction.rawValue)  \(summary)"
      )
      if !step.changed.isEmpty {
        let fields = step.changed.map { change in
          let layer = step.dissection.layers[change.layer]
          let field = layer.fields[change.field]
          return "\(layer.name) \(field.name) \(field.value)"
        }
        lines.append("    changed: " + fields.joined(separator: ", "))
      }
    }
    for drop in drops { lines.append("    dropped: \(drop.reason)") }
    return lines.joined(separator: "\n") + (lines.isEmpty ? "" : "\n")
  }
}
