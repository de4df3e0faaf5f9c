import Wire

/// The frames that crossed interfaces while a page was asked for, and what came of it.
package struct RequestRecord: Sendable {
  /// A proxy's connection to another server, on behalf of a request that it has read.
  package struct Relay: Sendable {
    let space: NamespaceID
    let hop: Hop
    /// How many frames there had been before.
    let start: Int

    package init(in space: NamespaceID, after start: Int, request: [UInt8], to target: String) {
      self.space = space
      self.start = start
      hop = .relayed(request: Self.summary(request), to: target)
    }

    /// `GET http://shop.example/cart`.
    private static func summary(_ request: [UInt8]) -> String {
      let head = HTTPHead(request)
      let words = head.startLine.split(separator: " ")
      guard words.count > 1 else { return "a request" }
      return "\(words[0]) http://\(head.headers["Host"] ?? "")\(words[1])"
    }
  }

  package var frames: [FrameObservation] = []
  /// The machines as they were when each frame had crossed its interface.
  package var scenes: [Fabric] = []
  package var drops: [DropObservation] = []
  package var relays: [Relay] = []
  package var stages = RequestStages()

  package init() {}
}

extension Trace {
  /// The way of a request: the last DNS query and its answer, then the first packet of the client's
  /// connection and of each one that a proxy opened for it.
  package init(_ record: RequestRecord, from space: NamespaceID) {
    let stages: RequestStages = record.stages
    failure = stages.failure
    isAnswered = stages.failure == nil
    status = stages.status.map { "\($0)" }
    let isResolved: Bool = stages.port != nil
    var lineages: [UInt64] = []
    if stages.nameServer != nil {
      let hasSent: Bool = isResolved && stages.lineages.previous != 0
      let query: UInt64 = hasSent ? stages.lineages.previous : stages.lineages.last
      let answer = record.frames.drop { $0.lineage != query }.first {
        $0.interface.namespace == space && $0.direction == .incoming && $0.lineage > query
          && Dissection($0.bytes, link: $0.link).layers.contains { $0.name == "UDP" }
      }
      lineages = [query] + (answer.map { [$0.lineage] } ?? [])
    }
    if isResolved { lineages.append(stages.lineages.last) }
    for lineage in lineages { follow(lineage, among: record.frames, record.scenes) }
    for relay in record.relays {
      guard let next = record.opening(in: relay.space, after: relay.start) else { continue }
      lineages.append(next)
      follow(next, among: record.frames, record.scenes, after: relay.hop)
    }
    drops = record.drops.filter { lineages.contains($0.lineage) }
  }
}

extension RequestRecord {
  /// The flow of the first connection that is opened in a place from some frame on.
  ///
  /// Where nobody answers ARP, the question is all that there is of it.
  fileprivate func opening(in space: NamespaceID, after start: Int) -> UInt64? {
    let own = frames.dropFirst(start).filter { frame in
      frame.interface.namespace == space && frame.direction == .outgoing
        && !frame.place.hasSuffix("/lo")
    }
    func first(_ name: String, flags: String?) -> FrameObservation? {
      own.first { frame in
        Dissection(frame.bytes, link: frame.link).layers.contains {
          $0.name == name && (flags == nil || $0.value("flags") == flags)
        }
      }
    }
    return (first("TCP", flags: "SYN") ?? first("ARP", flags: nil))?.lineage
  }
}
