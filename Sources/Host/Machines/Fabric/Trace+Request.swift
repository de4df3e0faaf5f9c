import Wire

/// The frames, drops and outcome that were recorded during one HTTP request.
package struct RequestRecord: Sendable {
  /// A proxy's connection to another server, on behalf of a request that it has read.
  package struct Relay: Sendable {
    let space: NamespaceID
    let hop: Hop
    /// The number of frames recorded before the proxy connected.
    let start: Int

    package init(in space: NamespaceID, after start: Int, request: [UInt8], to target: String) {
      self.space = space
      self.start = start
      hop = .relayed(request: Self.summary(request), to: target)
    }

    /// Summarizes a request, such as `GET http://shop.example/cart`.
    private static func summary(_ request: [UInt8]) -> String {
      let head = HTTPHead(request)
      let words = head.startLine.split(separator: " ")
      guard words.count > 1 else { return "a request" }
      return "\(words[0]) http://\(head.headers["Host"] ?? "")\(words[1])"
    }
  }

  package var frames: [FrameObservation] = []
  /// A snapshot of the fabric for each of `frames`.
  package var scenes: [Fabric] = []
  package var drops: [DropObservation] = []
  package var relays: [Relay] = []
  package var stages = RequestStages()

  package init() {}
}

extension Trace {
  /// Traces a request: the last DNS query and its response, then the first packet of the client's
  /// connection and of each connection that a proxy opened for it.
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
      guard let next = record.firstConnection(in: relay.space, after: relay.start) else { continue }
      lineages.append(next)
      follow(next, among: record.frames, record.scenes, after: relay.hop)
    }
    drops = record.drops.filter { lineages.contains($0.lineage) }
  }
}

extension RequestRecord {
  /// The lineage of the first SYN that a namespace sends from frame `start` on. If there is none
  /// because ARP got no reply, it is the lineage of the ARP request.
  fileprivate func firstConnection(in space: NamespaceID, after start: Int) -> UInt64? {
    let outgoing = frames.dropFirst(start).filter { frame in
      frame.interface.namespace == space && frame.direction == .outgoing
        && !frame.interfaceLabel.hasSuffix("/lo")
    }
    func first(_ name: String, flags: String?) -> FrameObservation? {
      outgoing.first { frame in
        Dissection(frame.bytes, link: frame.link).layers.contains {
          $0.name == name && (flags == nil || $0.value("flags") == flags)
        }
      }
    }
    return (first("TCP", flags: "SYN") ?? first("ARP", flags: nil))?.lineage
  }
}
