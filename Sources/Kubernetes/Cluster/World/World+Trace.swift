import Machines
import Simulation

extension World {
  /// Runs a client at a place and follows its request, proxies included. Call it on a copy of the world.
  package mutating func trace(_ command: [String], from place: Place) -> (
    trace: Trace, request: SentRequest
  )? {
    guard let namespace = prepareNetwork(for: command, at: place, cause: nil),
      let tool = command.first.flatMap(HostTools.find)
    else { return nil }
    observeFrames(true)
    let id: ProcessID? = change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.start(tool, arguments: command, in: namespace) }
    }
    guard let number = id?.number else { return nil }
    beginRequest(of: number, from: place, by: nil, for: nil)
    var record = RequestRecord()
    while network?.fabric.processes[number]?.exitStatus == nil, advance(), let network {
      while record.scenes.count < network.frames.count { record.scenes.append(network.fabric) }
    }
    guard let request = lastRequest(where: { $0.tool == number }), let network else { return nil }
    record.frames = Array(network.frames)
    record.drops = network.drops
    record.relays = network.relays
    record.stages = request.stages
    return (Trace(record, from: namespace), request)
  }

  /// Runs several copies of a client, and waits for all. Call it on a copy of the world.
  ///
  /// Each starts when the previous one has ended, but at most 5 ms after it. Waiting for timeouts
  /// would sample a later and later world.
  package mutating func sample(_ command: [String], count: Int, from place: Place) -> [(
    request: SentRequest, output: HostOutput
  )] {
    guard let namespace = prepareNetwork(for: command, at: place, cause: nil),
      let tool = command.first.flatMap(HostTools.find)
    else { return [] }
    var clients: [Int] = []
    for _ in 0..<count {
      let id: ProcessID? = change(cause: nil) { fabric, now, out in
        fabric.within(now, &out) { $0.start(tool, arguments: command, in: namespace) }
      }
      guard let number = id?.number else { break }
      beginRequest(of: number, from: place, by: nil, for: nil)
      clients.append(number)
      let deadline: Instant = now + Milliseconds(5)
      while isRunning(tool: number), let next = queue.nextInstant, next <= deadline { advance() }
    }
    for number in clients {
      while isRunning(tool: number), advance() {}
    }
    return clients.compactMap { number in
      guard let request = lastRequest(where: { $0.tool == number }),
        let process = network?.fabric.processes[number]
      else { return nil }
      return (request, process.output)
    }
  }

  private func isRunning(tool number: Int) -> Bool {
    network?.fabric.processes[number]?.exitStatus == nil
  }
}
