import Files
import Machines
import Simulation

// Connects the packet-level network (`Fabric`) to the world. The fabric's signals become events,
// and its tools, such as curl and ping, run on behalf of processes. A tool has a number in the
// fabric, and `network.owners` maps that number to the ID of the process that waits for its output.
// Frames are simulated packets, and they are recorded only while the network is observed.
extension World {
  mutating func handle(_ signal: FabricSignal, cause: EventID) {
    syncChangedServices()
    change(cause: cause) { fabric, now, out in fabric.handle(signal, at: now, out: &out) }
    switch signal {
    case .run(let id): deliverOutput(of: id.number, cause: cause)
    case .restart(let machine, let unit): networkUnitRestarts(unit, on: machine, cause: cause)
    default: break
    }
  }

  /// Runs `work` on the fabric and processes its output. Returns nil if the network is not built.
  @discardableResult
  mutating func change<Result>(
    cause: EventID?, _ work: (inout Fabric, Instant, inout FabricOutput) -> Result
  ) -> Result? {
    guard let isObserved = network?.isObserved else { return nil }
    var out = FabricOutput(observesFrames: isObserved)
    let now = now
    let result = network?.change { fabric in work(&fabric, now, &out) }
    take(out, cause: cause)
    return result
  }

  /// Schedules and records the output of a fabric operation, serves the requests that arrived, and
  /// passes on the results of tools that exited.
  private mutating func take(_ out: FabricOutput, cause: EventID?) {
    for (signal, delay) in out.scheduled {
      schedule(
        .fabric(signal), afterMicroseconds: delay, cause: cause, background: signal.isDeadline)
    }
    for frame in out.frames { network?.frames.append(frame) }
    if !out.drops.isEmpty, network?.isObserved == true { network?.drops += out.drops }
    for drop in out.drops { record(.packetDropped(drop)) }
    for (lineage, address) in out.redirections { noteEndpoint(address, of: lineage) }
    for edit in out.edits {
      record(.networkEdited(edit))
      followBridge(on: edit.machine)
    }
    if network?.firstServer == nil { network?.firstServer = out.served.first }
    // `questions` are requests that reached a port whose server is simulated outside the fabric.
    for request in out.questions { serve(request, cause: cause) }
    for id in out.exits { finishExchange(id.number, cause: cause) }
    guard let cause else { return }
    for id in out.exits {
      deliverOutput(of: id.number, cause: cause)
      finishFrameProbe(id.number, cause: cause)
    }
  }

  /// Starts a new recording of frames, or stops recording.
  package mutating func observeFrames(_ isObserved: Bool) {
    if isObserved { materializeNetwork() }
    if isObserved { network?.frames = PagedArray() }
    network?.drops = []
    network?.relays = []
    network?.isObserved = isObserved
  }

  /// The network namespace of a place; nil if it has none or the network is not built.
  package func networkNamespace(at place: ProcessContext.Place) -> NamespaceID? {
    switch place {
    case .workstation: return network?.fabric.namespace(named: Place.workstationName)
    case .host(let name): return network?.fabric.namespace(named: name)
    case .container:
      if let spec = runtime.standaloneContainer(at: place)?.spec {
        return network?.fabric.namespace(
          named: spec.network.isEmpty ? spec.machine : spec.network)
      }
      return container(at: place).flatMap { view in
        network?.fabric.namespace(named: view.pod.namespace + "/" + view.pod.name)
      }
    }
  }

  // MARK: Network tools

  /// Starts a network tool for process `pid`, and resumes that process with the tool's number, or
  /// with -1 if the tool cannot start.
  mutating func startTool(
    _ arguments: [String], _ input: String, at place: ProcessContext.Place, as account: FileUser?,
    for pid: Int, cause: EventID
  ) {
    guard let namespace = prepareNetwork(for: arguments, at: place, cause: cause),
      let tool = arguments.first.flatMap(HostTools.find)
    else { return resolve(pid, .number(-1), cause: cause) }
    if let note = docker.virtualIPNote(for: arguments, at: place) { limitations.report(note) }
    let granted: Capabilities = capabilities(of: account, at: processes[pid].place)
    var rights: NetworkRights = .none
    if granted == .all {
      rights = .all
    } else if granted.contains(.netAdmin) {
      rights = .administration
    } else if processes[pid].place == .workstation {
      rights = .user
    }
    if tool.showsHolders { nameHolders(in: namespace, seenFrom: place) }
    let references: NamespaceReferences? =
      tool.name == "ip" ? namespaceReferences(in: arguments, of: pid) : nil
    let id = change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        fabric.start(
          tool, arguments: arguments, input: input, in: namespace, rights: rights,
          references: references)
      }
    }
    guard let number = id?.number else { return resolve(pid, .number(-1), cause: cause) }
    network?.owners[number] = pid
    processes[pid].tool = number
    beginRequest(of: number, from: place, by: pid, for: nil)
    // Starting and ending a process costs about 1.5 ms of CPU time.
    if metricsServerState != nil, case .container = place { note(work: 1_500, at: place) }
    resolve(pid, .number(number), cause: cause)
  }

  /// Builds the parts of the network that a command needs, and returns the namespace in which it
  /// runs; nil if the place has no network.
  package mutating func prepareNetwork(
    for arguments: [String], at place: ProcessContext.Place, cause: EventID?
  ) -> NamespaceID? {
    if let machine = place.machineOfNamespace {
      return prepareNamedNamespace(at: place, on: machine, for: arguments, cause: cause)
    }
    materializeNetwork()
    if place == .workstation, !kubelets.names.isEmpty {
      joinLAN(Place.workstationName, cause: cause)
    }
    if case .host(let name) = place, isControlPlaneMachine(name) { joinLAN(name, cause: cause) }
    if !kubelets.names.isEmpty { updateServerListeners(for: arguments, at: place, cause: cause) }
    // A Docker host that a command names needs an address.
    for host in docker.engines.map(\.host) where arguments.contains(where: { $0.contains(host) }) {
      if !isLaboratory { _ = DockerNetworking.ensureMachine(of: host, cause: cause, &self) }
    }
    connectLaboratory(for: arguments, at: place, cause: cause)
    if !isLaboratory {
      DockerNetworking.prepareHost(for: arguments, at: place, cause: cause, &self)
    }
    guard let namespace = networkNamespace(at: place) else { return nil }
    provideNames(at: place, in: namespace)
    return namespace
  }

  /// Copies the name resolution files of a place, such as `/etc/resolv.conf`, into a namespace.
  mutating func provideNames(at place: ProcessContext.Place, in namespace: NamespaceID) {
    for (path, text) in nameFiles(at: place) {
      network?.change { $0.setFile(path, text, in: namespace) }
    }
  }

  /// Returns a tool's output after its first `seen` bytes, and reaps the tool if it has exited.
  /// Returns nil if it is still running and has no new output.
  mutating func toolAnswer(_ number: Int, seen: Int) -> SyscallResult? {
    guard let process = network?.fabric.processes[number] else { return .toolOutput([], 255) }
    for limitation in process.output.limitations { report(toolNote: limitation) }
    let new = ToolPiece.pieces(of: process.output, after: seen)
    guard let status = process.exitStatus else {
      return new.isEmpty ? nil : .toolOutput(new, nil)
    }
    if let pid = network?.owners[number] { processes[pid].tool = nil }
    network?.owners[number] = nil
    endRequest(of: number)
    network?.fabric.reap(process.id)
    return .toolOutput(new, status)
  }

  private mutating func deliverOutput(of number: Int, cause: EventID) {
    guard let pid = network?.owners[number],
      case .toolOutput(number, let seen)? = processes[pid].tape.pending,
      let answer = toolAnswer(number, seen: seen)
    else { return }
    processes[pid].tape.resolve(answer)
    run(pid, cause: cause)
  }

  /// Kills a process's network tool, unless the process still waits for it.
  mutating func abandonTool(of pid: Int) {
    guard let number = processes[pid].tool else { return }
    if processes[pid].isRunning {
      switch processes[pid].tape.pending {
      case .startTool?, .toolOutput(number, _)?: return
      default: break
      }
    }
    processes[pid].tool = nil
    network?.owners[number] = nil
    endRequest(of: number)
    change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.kill(ProcessID(number)) }
    }
    network?.fabric.reap(ProcessID(number))
  }

  /// Handles Ctrl-C. A network tool can first print its summary, as ping does. The process is then
  /// killed, unless it runs an interactive shell, in which case only the shell's command ends.
  package mutating func interrupt(_ pid: Int) {
    let cause = processes[pid].startedBy ?? EventID(0)
    // Let the process consume any results that it has already received.
    for _ in 0..<4 where processes[pid].isRunning && processes[pid].tool != nil {
      if !processes[pid].isUsingTool { run(pid, cause: cause) }
    }
    // Interrupt the tool, run it at once instead of through the queue, and give it 1 ms to exit.
    if let number = processes[pid].tool, network != nil {
      var out = FabricOutput(observesFrames: network?.isObserved ?? false)
      let now = now
      network?.fabric.within(now, &out) { $0.interrupt(ProcessID(number)) }
      let wakes = out.scheduled.filter { $0.signal.runs(ProcessID(number)) }
      out.scheduled.removeAll { $0.signal.runs(ProcessID(number)) }
      take(out, cause: nil)
      for (signal, _) in wakes { handle(signal, cause: cause) }
      deliverOutput(of: number, cause: cause)
      let latest = now.after(microseconds: 1_000)
      while processes[pid].tool == number, let next = queue.nextInstant, next <= latest { step() }
    }
    guard processes[pid].isRunning else { return }
    if !processes[pid].isInteractiveShell { return kill(pid, cause: nil) }
    if processes[pid].poll != nil { return cancelLine(of: pid, cause: cause) }
    if processes[pid].inputPrompt == nil { interruptCommand(pid, cause: cause) }
  }

  // MARK: Generated requests

  /// Sends `count` requests from a namespace, one after another. Call it on a copy of the world.
  package mutating func load(
    _ count: Int, from namespace: NamespaceID, _ target: LoadTarget
  ) -> Load {
    var load = Load()
    let sender: Place? = network.map { Place(machine: $0.fabric.space(namespace).name) }
    for _ in 0..<count {
      guard let (exit, status) = request(target, from: namespace, as: sender) else { return load }
      load.record(exit: exit, status: status, server: network?.firstServer)
    }
    load.sortServers()
    return load
  }

  /// Runs curl and steps the world until it exits. Returns curl's exit code and the HTTP status.
  ///
  /// - Parameter sender: the place to record the request for, if any.
  mutating func request(
    _ target: LoadTarget, from namespace: NamespaceID, as sender: Place? = nil
  ) -> (exit: Int32, status: String)? {
    guard let tool = HostTools.find("curl") else { return nil }
    network?.firstServer = nil
    let id = change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.start(tool, arguments: target.command, in: namespace) }
    }
    guard let id else { return nil }
    if let sender { beginRequest(of: id.number, from: sender, by: nil, for: nil) }
    while network?.fabric.processes[id.number]?.exitStatus == nil, advance() {}
    endRequest(of: id.number)
    guard let process = network?.fabric.processes[id.number] else { return nil }
    network?.fabric.reap(id)
    return (process.exitStatus ?? 1, process.output.text)
  }

  // MARK: Faults

  /// Injects or repairs a network fault. Returns false if it names an unknown machine.
  @discardableResult
  package mutating func apply(_ fault: MachineFault) -> Bool {
    materializeNetwork()
    // A machine that only has Docker joins the network on first use.
    for host in fault.machines where docker.engines.contains(where: { $0.host == host }) {
      _ = DockerNetworking.ensureMachine(of: host, cause: nil, &self)
    }
    let isDone =
      change(cause: nil) { fabric, now, out in
        fabric.within(now, &out) { $0.apply(fault) }
      } ?? false
    updateReach()
    return isDone
  }
}

extension FabricSignal {
  fileprivate func runs(_ id: ProcessID) -> Bool {
    if case .run(id) = self { true } else { false }
  }
}
