import Machines
import Messages
import Tree

// Encodes a trace as JSON for the live view. The result does not depend on the current hop.
extension TraceWalk {
  /// An unanswered ARP request reaches every machine, so a trace can have thousands of hops.
  private static let hopLimit: Int = 300

  /// The network namespaces on the path, without duplicates, in this order: those that the packet
  /// passed, its destination, those that dropped packets, and those that only ARP reached.
  package var namespaces: [NamespaceID] {
    let shown = steps.prefix(Self.hopLimit)
    var all = (shown.prefix(1) + shown.filter { !$0.isResolution }).map(\.frame.interface.namespace)
    if let destination { all.append(destination) }
    all += trace.drops.prefix(Self.hopLimit).map(\.namespace)
    all += shown.map(\.frame.interface.namespace)
    var seen: Set<NamespaceID> = []
    return all.filter { seen.insert($0).inserted }
  }

  /// Returns the trace as `PacketTrace` in `types/packet.d.ts`.
  ///
  /// - Parameter containers: Docker container names, keyed by network namespace name.
  package func tree(_ language: Language, containers: [String: String]) -> Value {
    let renamed = namespaces.map { fabric.space($0).name }.filter { containers[$0] != nil }
    let withContainerNames = { (text: String) in
      Value.string(renamed.reduce(text) { $0.replacing($1, with: containers[$1] ?? $1) })
    }
    let shown = steps.prefix(Self.hopLimit)
    // The latest headers of each distinct packet, such as a request and its reply.
    var flows: [HeaderStack] = []
    let hops = shown.indices.map { index -> Value in
      let frame = shown[index].frame
      let stack = HeaderStack(shown[index].dissection)
      let identity = stack.identity
      let flow = flows.firstIndex { $0.identity == identity } ?? flows.count
      let earlier = flow < flows.count ? flows[flow] : nil
      if earlier == nil { flows.append(stack) } else { flows[flow] = stack }
      return [
        "host": withContainerNames(frame.host), "device": .string(frame.device),
        "direction": .string(frame.direction.rawValue), "role": .string(stack.role),
        "flow": .int(Int64(flow)), "bytes": .int(Int64(frame.bytes.count)),
        "headers": stack.tree(since: earlier),
        "removed": .array(stack.removed(since: earlier).map { .string($0) }),
        "decisions": .array(
          frame.hops.map { withContainerNames(sentence($0, of: frame, language)) }),
      ]
    }
    let drops = trace.drops.prefix(Self.hopLimit).map { drop -> Value in
      [
        "hop": .int(Int64(shown.lastIndex { $0.frame.at <= drop.at } ?? 0)),
        "host": withContainerNames(fabric.space(drop.namespace).name),
        "reason": .string(Text("\(drop.reason)", drop.reason.chinese)[language]),
      ]
    }
    return [
      "title": .string(title), "hops": .array(hops), "count": .int(Int64(count)),
      "drops": .array(drops), "answered": .bool(trace.isAnswered),
      "result": .string(result[language]),
    ]
  }

  /// Describes a forwarding decision. The simulation links machines to the switch with veth pairs,
  /// which this describes as cables.
  private func sentence(_ hop: Hop, of frame: FrameObservation, _ language: Language) -> String {
    guard case .wire(let host, let device) = hop,
      [host, frame.host].compactMap(fabric.namespace(named:)).map(fabric.space)
        .contains(where: \.isSwitch)
    else { return HopText.cause(hop, of: frame, language) }
    return Text(
      "The frame crosses the cable from \(host)/\(device) unchanged.",
      "帧从 \(host)/\(device) 经网线到达，内容不变。")[language]
  }
}

extension NetworkNamespace {
  /// True for the namespace that simulates the switch between the machines.
  package var isSwitch: Bool { netnsName == nil && !devices.contains { $0?.name == "eth0" } }
}
