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

  /// See `World.loginProblem(of:from:)`.
  package mutating func loginProblem(of host: String) -> String? {
    let world = world
    let place: ProcessContext.Place = context.place
    let answer = tape.perform(at: { .text(world.loginProblem(of: host, from: place)) })
    if case .text(let text) = answer { return text }
    return nil
  }

  /// The processes that are visible at the program's place.
  package mutating func processTable() -> [ProcessEntry] {
    let world = world
    let place = context.place
    let pid = pid
    let running = running
    let answer = tape.perform(at: {
      var copy = world
      // The world has this process's commands only as of its previous run.
      copy.processes[pid].running = running
      return .table(copy.processTable(at: place))
    })
    if case .table(let table) = answer { return table }
    return []
  }

  /// The systemd units of the program's machine.
  package mutating func units() -> [MachineUnit] {
    guard let name = machineName else { return [] }
    let world = world
    let answer = tape.perform(at: { .units(world.units(of: name)) })
    if case .units(let units) = answer { return units }
    return []
  }

  /// Starts or stops a systemd unit of the program's machine.
  package mutating func set(unit: String, running: Bool) throws(Halt) {
    guard let name = machineName else { return }
    _ = try perform(.unit(unit, host: name, running: running))
  }

  /// Sends a signal to a PID in this place's process table. Returns false if there is no such PID.
  package mutating func signal(number: Int, _ name: String) throws(Halt) -> Bool {
    if case .flag(let flag) = try perform(.signalNumber(number, context.place, name)) {
      return flag
    }
    return false
  }

  /// The machine's total and used memory, in bytes.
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

  /// The journal of a unit on the program's machine, including systemd's lines about it.
  package mutating func log(ofUnit unit: String) -> [(at: Instant, text: String)] {
    guard let host = machineName else { return [] }
    let world = world
    let answer = tape.perform(at: { .pieces(world.log(ofUnit: unit, on: host)) })
    guard case .pieces(let pieces?) = answer else { return [] }
    return pieces.map { ($0.at, $0.text) }
  }
}

extension World {
  /// The total and used bytes of a place's machine. A container sees these, whatever its limit.
  func machineMemory(at place: ProcessContext.Place) -> (total: Int64, used: Int64) {
    let table = processTable(at: Place(machine: place.machineName))
    let used = table.reduce(Int64(180 << 20)) { $0 + $1.memory }
    return (capacity("memory", at: place) ?? 16 << 30, used)
  }

  /// The number of CPUs of a place's machine.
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

  /// Builds a unit's journal in time order, as `journalctl -u` shows it.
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
      lines += unitLog.runtimeErrorLines(on: host, pid: pid, until: now)
    }
    for entry in unitLog.lines where entry.unit == name && entry.host == host {
      if entry.isVerbatim {
        lines.append(line(entry.text, entry.at))
        continue
      }
      let stamp = Timestamp(microseconds: entry.at.unixMicroseconds).klogText
      lines.append(
        line(
          "\(name)[\(pid(entry.at))]: E\(stamp)    \(pid(entry.at)) file.go:104] \(entry.text)",
          entry.at)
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
