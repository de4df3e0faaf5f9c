import Machines

extension World {
  /// Runs a client at a place and follows its request, proxies included. Call it on a copy of the world.
  package mutating func trace(_ command: [String], from place: Place) -> (
    trace: Trace, request: SentRequest
  )? {
    guard let space = prepareNetwork(for: command, at: place, cause: nil),
      let tool = command.first.flatMap(HostTools.find)
    else { return nil }
    observeFrames(true)
    let id: ProcessID? = change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.start(tool, arguments: command, in: space) }
    }
    guard let number = id?.number else { return nil }
    beginRequest(of: number, from: place, by: nil, for: nil)
    var record = RequestRecord()
    while network?.fabric.processes[number]?.exitStatus == nil, advance(), let network {
      while record.scenes.count < network.frames.count { record.scenes.append(network.fabric) }
    }
    guard let request = lastRequest(where: { $0.tool == number }), let network else { return nil }
    (record.frames, record.drops) = (Array(network.frames), network.drops)
    (record.relays, record.stages) = (network.relays, request.stages)
    return (Trace(record, from: space), request)
  }
}
