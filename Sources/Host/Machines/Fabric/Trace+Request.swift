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
      (self.space, self.start) = (space, start)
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
  /// curl's exit status, and the HTTP status of the answer.
  package var exit: Int32 = 0
  package var status = ""

  package init() {}
}

extension Trace {
  /// The way of a request: the first packet of the client's connection, then that of each which a proxy opened for it.
  package init(_ record: RequestRecord, from space: NamespaceID) {
    isAnswered = record.exit != 7 && record.exit != 28
    if record.exit == 0 { status = record.status }
    var lineages: [UInt64] = []
    if let first = record.opening(in: space, after: 0) {
      lineages.append(first)
      follow(first, among: record.frames, record.scenes)
    }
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
