import Resources
import Simulation
import Tree

extension System {
  /// The machine that the program runs on directly; nil in a container.
  package var machineName: String? {
    if case .container = context.place { nil } else { context.place.machineName }
  }

  /// A container's processes with the IDs that they have on its machine.
  package mutating func processes(ofContainer place: ProcessContext.Place) -> [ProcessEntry] {
    let world = world
    let machine = Place(machine: place.machineName)
    let answer = tape.perform(at: {
      .table(world.processTable(at: machine).filter { $0.isolation.container == place })
    })
    if case .table(let table) = answer { return table }
    return []
  }

  /// ssh's message where a host cannot be logged in to; nil where it can.
  package mutating func loginProblem(of host: String) -> String? {
    let world = world
    let answer = tape.perform(at: { .text(world.loginProblem(of: host)) })
    if case .text(let text) = answer { return text }
    return nil
  }

  /// The processes that one sees here.
  package mutating func processTable() -> [ProcessEntry] {
    let world = world
    let place = context.place
    let pid = pid
    let running = running
    let answer = tape.perform(at: {
      var seen = world
      // The record of this program is from before it came here.
      seen.processes[pid].running = running
      return .table(seen.processTable(at: place))
    })
    if case .table(let table) = answer { return table }
    return []
  }

  /// The services of the machine.
  package mutating func units() -> [MachineUnit] {
    guard let name = machineName else { return [] }
    let world = world
    let answer = tape.perform(at: { .units(world.units(of: name)) })
    if case .units(let units) = answer { return units }
    return []
  }

  /// Starts or stops a service of the machine.
  package mutating func set(unit: String, running: Bool) throws(Halt) {
    guard let name = machineName else { return }
    _ = try perform(.unit(unit, host: name, running: running))
  }

  /// Sends a signal to a process by the number that it has here; false where there is none.
  package mutating func signal(number: Int, _ name: String) throws(Halt) -> Bool {
    if case .flag(let flag) = try perform(.signalNumber(number, context.place, name)) {
      return flag
    }
    return false
  }

  /// Memory of the machine: all of it, and what is used.
  package mutating func memory() -> (total: Int64, used: Int64) {
    let world = world
    let place = context.place
    let answer = tape.perform(at: {
      let memory = world.machineMemory(at: place)
      return .numbers([memory.total, memory.used])
    })
    guard case .numbers(let numbers) = answer, numbers.count == 2 else { return (0, 0) }
    return (numbers[0], min(numbers[0], numbers[1]))
  }

  /// The log lines of a machine's service, and of the supervisor about it, each with its time.
  package mutating func log(ofUnit unit: String) -> [(at: Instant, text: String)] {
    guard let host = machineName else { return [] }
    let world = world
    let answer = tape.perform(at: { .pieces(world.log(ofUnit: unit, on: host)) })
    guard case .pieces(let pieces?) = answer else { return [] }
    return pieces.map { ($0.at, $0.text) }
  }
}

extension World {
  /// Memory of the machine that a place is on, which a container sees all of whatever its limit.
  func machineMemory(at place: ProcessContext.Place) -> (total: Int64, used: Int64) {
    let table = processTable(at: Place(machine: place.machineName))
    let used = table.reduce(Int64(180 << 20)) { $0 + $1.memory }
    return (capacity("memory", at: place) ?? 16 << 30, used)
  }

  /// The processors of the machine that a place is on.
  func processors(at place: ProcessContext.Place) -> Int64 {
    capacity("cpu", at: place) ?? 4
  }

  private func capacity(_ resource: String, at place: ProcessContext.Place) -> Int64? {
    switch place {
    case .workstation: nil
    case .host(let name), .container(let name, _, _):
      ResourceUsage.capacity(resource, of: name, self)
    }
  }

  func log(ofUnit name: String, on host: String) -> [Process.Piece] {
    guard let unit = UnitTable.units(of: host, self).first(where: { $0.name == name }) else {
      return []
    }
    func pid(_ time: Instant) -> Int { unitLog.pid(of: unit, on: host, at: time) }
    func line(_ text: String, _ at: Instant) -> Process.Piece {
      Process.Piece(stream: .output, text: text, at: at)
    }
    let changes = unitLog.entries.filter { $0.unit == name && $0.host == host }.map {
      ($0.change, $0.at)
    }
    var lines = ([(.started, .zero)] + changes).flatMap { change, at in
      change.lines(unit).map { line("systemd[1]: " + $0, at) }
    }
    if name == "kubelet" {
      lines += kubeletLog(host, pid: pid)
      lines += unitLog.runtimeComplaints(on: host, pid: pid, until: now)
    }
    for said in unitLog.lines where said.unit == name && said.host == host {
      if said.isWhole {
        lines.append(line(said.text, said.at))
        continue
      }
      let stamp = Timestamp(microseconds: said.at.unixMicroseconds).klogText
      lines.append(
        line(
          "\(name)[\(pid(said.at))]: E\(stamp)    \(pid(said.at)) file.go:104] \(said.text)",
          said.at)
      )
    }
    return lines.enumerated().sorted {
      $0.element.at == $1.element.at ? $0.offset < $1.offset : $0.element.at < $1.element.at
    }.map(\.element)
  }

  /// A kubelet's log lines about its pods, derived from its events.
  private func kubeletLog(_ host: String, pid: (Instant) -> Int) -> [Process.Piece] {
    api.store.tables[Catalog.events].sorted().compactMap { $0 as? Object<ClusterEvent> }
      .filter { $0.source.host == host }
      .compactMap { event in
        let seconds = event.metadata.creationTimestamp?.unixSeconds ?? 0
        let at = Instant(unixSeconds: seconds)
        let number: Int = pid(at)
        let isWarning = event.type == "Warning"
        let pod = event.involvedObject
        let stamp = Timestamp(seconds: seconds).klogText
        return Process.Piece(
          stream: .output,
          text:
            "kubelet[\(number)]: \(isWarning ? "E" : "I")\(stamp)    \(number) \(isWarning ? "pod_workers.go:1301" : "event.go:389")] \"\(event.reason)\" object=\"\(pod.namespace)/\(pod.name)\" message=\(quoted(event.message))",
          at: at)
      }
  }
}
