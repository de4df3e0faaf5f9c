import Machines

extension World {
  /// The way of a request for a page, proxies included; it runs in a copy of the world.
  package func trace(_ page: LoadTarget, from space: NamespaceID) -> Trace {
    var copy = self
    copy.observeFrames(true)
    var record = RequestRecord()
    let end = copy.request(page, from: space) { world in
      guard let network = world.network else { return }
      while record.scenes.count < network.frames.count { record.scenes.append(network.fabric) }
    }
    record.frames = copy.network.map { Array($0.frames) } ?? []
    record.drops = copy.network?.drops ?? []
    record.relays = copy.network?.relays ?? []
    (record.exit, record.status) = end ?? (1, "")
    return Trace(record, from: space)
  }
}
