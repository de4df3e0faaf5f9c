import Machines
import Resources
import Simulation
import Store
import Wire

// Routes events to each host's flanneld.
extension World {
  mutating func noteMachineLeases() {
    let nodes = kubelets.names
    network?.noteMachineLeases(of: nodes)
  }

  /// Gives every flanneld its initial list of Nodes and opens its watch, when the network is built.
  mutating func recordAllLeases() {
    let nodes = kubelets.names
    network?.recordAllLeases(in: api.store, for: nodes)
    for name in nodes { _ = api.watches.open(Catalog.nodes, .flanneld(name), Selection()) }
  }

  mutating func recordLeases(since historyIndex: Int) {
    network?.recordLeases(in: api.store, since: historyIndex)
  }

  mutating func flanneldReceives(_ watchEvent: WatchEvent, on host: String, cause: EventID) {
    perform(Flanneld(host: host).receive(watchEvent, &network, api.store), on: host, cause: cause)
  }

  mutating func flanneldReceives(_ response: Response, on host: String, cause: EventID) {
    perform(Flanneld(host: host).receive(response, &network, api.store), on: host, cause: cause)
  }

  mutating func flanneldWakes(_ wake: TimerReason, on host: String, cause: EventID) {
    perform(Flanneld(host: host).wake(wake, &network, &api), on: host, cause: cause)
  }

  mutating func flanneldFollows(_ fault: ComponentFault, on host: String) {
    if isLaboratory { return }
    perform(Flanneld(host: host).follow(fault, &network, &api), on: host, cause: nil)
  }

  private mutating func perform(_ action: Flanneld.Action?, on host: String, cause: EventID?) {
    switch action {
    case .send(let request)?:
      schedule(.request(request, Ticket(0)), afterMicroseconds: Effects.messageDelay, cause: cause)
    case .wake(let wake, let delay, let isBackground)?:
      schedule(
        .wake(.flanneld(host), wake), afterMicroseconds: delay, cause: cause,
        background: isBackground)
    case nil: break
    }
  }

  // MARK: Lifecycle

  /// The MAC address of a node's VXLAN tunnel endpoint.
  func vtepText(_ nodeIndex: Int) -> String { Fabric.vtep(nodeIndex).description }

  mutating func startFlanneld(on host: String, cause: EventID?) {
    change(cause: cause) { fabric, now, out in
      guard let machine = fabric.machine(named: host) else { return }
      fabric.within(now, &out) { $0.startUnit("flanneld", on: machine) }
    }
    if let machine = network?.fabric.machine(named: host) {
      flanneldStarts(on: machine, cause: cause)
    }
  }

  mutating func stopFlanneld(on host: String) {
    change(cause: nil) { fabric, now, out in
      guard let machine = fabric.machine(named: host) else { return }
      fabric.within(now, &out) { $0.stopUnit("flanneld", on: machine) }
    }
    flanneldFollows(.stop, on: host)
  }

  mutating func flanneldStarts(on machine: MachineID, cause: EventID?) {
    guard !isLaboratory, let name = network?.fabric.machines[machine.index].name else { return }
    schedule(.wake(.flanneld(name), .start), cause: cause)
  }
}
