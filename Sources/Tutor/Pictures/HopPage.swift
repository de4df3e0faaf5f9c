import Machines
import Messages
import Narration
import Snapshots
import Wire

/// The picture of a trace at its current hop: the path, the decisions and the headers.
///
/// A `TraceWalk` has a step for each frame that the `trace` command saw at an interface, and
/// `position` is the current step. A frame's own `hops` are the decisions, such as route lookups,
/// since the previous step.
package struct HopPage {
  private let walk: TraceWalk
  private let snapshot: Snapshot
  private let hashes: NameHashes
  /// The optional details to show; nil shows all of them.
  private let details: [HopDetail]?

  private var language: Language { snapshot.language }
  private var step: Trace.Step { walk.steps[walk.position] }

  package init(_ walk: TraceWalk, for snapshot: Snapshot, details: [HopDetail]? = nil) {
    self.walk = walk
    self.snapshot = snapshot
    self.details = snapshot.isTerminal ? details : nil
    hashes = NameHashes(snapshot)
  }

  package func text(showsBytes: Bool) -> TintedText {
    let size: Int = step.frame.bytes.count
    let label = Text("The packet now, \(size) bytes:", "现在的数据包，\(size) 字节：")
    var text: TintedText = "\(map)\(decisions)  \(label[language], .faint)\n"
    for line in packet.lines { text.append("  \(line)\n") }
    if snapshot.isAccessible { text.append(changedFields, nil) }
    if showsBytes { text.append("\(hexDump)\n") }
    if walk.position == walk.count - 1 { text.append(walk.ending(language)) }
    return text
  }

  /// The packet's path, and where it is.
  package var map: TintedText {
    let title: TintedText = hashes.dimmed("\(headline)").wrapped(
      width: snapshot.columns, continuation: "    ")
    guard !snapshot.isAccessible else { return title }
    guard shows(.interfaces) else { return "\(title)\(hosts)" }
    let lines: [TintedText] = walk.picture.lines(
      at: step.frame.interfaceLabel, reached: Set(journey.map(\.interfaceLabel)),
      width: snapshot.columns,
      hashes: hashes)
    return "\(title)\(lines.asLines)"
  }

  private func shows(_ detail: HopDetail) -> Bool { details?.contains(detail) ?? true }

  /// The frames up to the current hop. ARP frames are omitted unless the current frame is one.
  private var journey: [FrameObservation] {
    walk.steps[...walk.position].filter { step.isResolution || !$0.isResolution }.map(\.frame)
  }

  /// The pods and machines that the packet has reached.
  private var hosts: TintedText {
    let here: String = step.frame.host
    var seen: Set<String> = []
    var names: [TintedText] = []
    for frame in journey where seen.insert(frame.host).inserted {
      if frame.host == here {
        names.append(TintedText("[\(here)]", .changed))
      } else if names.isEmpty || !walk.fabric.space(frame.interface.namespace).isSwitch {
        names.append("\(frame.host)")
      }
    }
    return hashes.dimmed(names.concatenated(by: " → "))
      .wrapped(width: snapshot.columns, indent: "    ", continuation: "      ")
  }

  private var headline: String {
    let frame: FrameObservation = step.frame
    let isIn: Bool = frame.direction == .incoming
    let number: Int = walk.position + 1
    // Lessons reserve the word "hop" for routers, so they say "point".
    let point = Text(
      "\(walk.title), point \(number) of \(walk.count)", "\(walk.title)，观测点 \(number)/\(walk.count)"
    )
    let hop: Text =
      walk.isStartedByLesson
      ? point
      : Text(
        "\(walk.title), hop \(number) of \(walk.count)",
        "\(walk.title)，第 \(number) 跳，共 \(walk.count) 跳")
    let place = Text(
      ": \(isIn ? "in at" : "out of") \(frame.device) of \(frame.host)",
      "：\(isIn ? "进入" : "离开") \(frame.host) 的 \(frame.device)")
    return hop[language] + (shows(.interfaces) || snapshot.isAccessible ? place[language] : "")
  }

  /// The decision of each table since the last hop.
  private var decisions: TintedText {
    let host: String = step.frame.host
    var text: TintedText = ""
    for hop in step.frame.hops where details.map(hop.isShown) ?? true {
      let line: TintedText = hashes.dimmed(HopText.decision(hop, at: host, language))
      text.append(line.wrapped(width: snapshot.columns, indent: "  ", continuation: "      "))
    }
    return text
  }

  private var packet: TracePacket {
    let identity: [String] = HeaderStack(step.dissection).identity
    let earlier: Trace.Step? = walk.steps[..<walk.position].last {
      HeaderStack($0.dissection).identity == identity
    }
    let marking: TracePacket.Marking =
      snapshot.isTerminal ? .oldValues(width: snapshot.columns - 2) : .asterisks
    return TracePacket(
      step: step, earlier: earlier.map { HeaderStack($0.dissection) },
      marking: snapshot.isAccessible ? .unmarked : marking, showsEthernet: shows(.ethernet),
      language: language)
  }

  private var changedFields: String {
    guard !step.changed.isEmpty else { return "" }
    let fields = step.changed.map { change in
      let layer = step.dissection.layers[change.layer]
      return "\(layer.name) \(layer.fields[change.field].name) \(layer.fields[change.field].value)"
    }
    return Text("  changed: ", "  改变：")[language] + fields.joined(separator: ", ") + "\n"
  }

  /// The frame's bytes in rows of 16, with the changed ones in brackets.
  private var hexDump: TintedText {
    let ranges: [Range<Int>] = step.changed.map {
      step.dissection.layers[$0.layer].fields[$0.field].range
    }
    var text: TintedText = ""
    for (index, byte) in step.frame.bytes.enumerated() {
      if index % 16 == 0 { text.append(index == 0 ? "      " : "\n      ") }
      let hex: String = hexByte(byte)
      let isChanged: Bool = ranges.contains { $0.contains(index) }
      text.append(isChanged ? TintedText("[\(hex)]", .changed) : " \(hex) ")
    }
    return text
  }
}
