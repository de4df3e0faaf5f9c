import Machines
import Resources
import Simulation
import Store

/// One host's flanneld as an API client: it lists the nodes when it starts, then watches them. A
/// lease is a node's pod subnet. `network` is nil until the world builds it on first use.
struct Flanneld {
  /// What flanneld does next.
  enum Action {
    case send(Request)
    case wake(TimerReason, afterMicroseconds: Int64, isBackground: Bool = false)
  }

  /// client-go's reflector lists again after a second or so.
  private static let retry: Action = .wake(.start, afterMicroseconds: 1_000_000, isBackground: true)

  let host: String

  /// Handles a Node's watch event. If the process has been slowed down (`HostProcess.delay`), a
  /// timer applies it later. While flanneld is suspended, `applyLease` queues it in `unread`.
  func receive(_ event: WatchEvent, _ network: inout WorldNetwork?, _ store: Store) -> Action? {
    guard let machine = network?.fabric.machine(named: host),
      let process = network?.fabric.flanneldProcess(on: machine)
    else { return nil }
    let name = event.record.name
    let revision = event.revision
    let delay = network?.fabric.processes[process.number]?.delay ?? 0
    if delay > 0 { return .wake(.leases(of: name, revision: revision), afterMicroseconds: delay) }
    network?.applyLease(
      of: event.record as? Object<Node>, named: name, revision: revision, on: host, store)
    return nil
  }

  /// Handles the response to the list request, and starts a watch. A failure is retried.
  func receive(_ response: Response, _ network: inout WorldNetwork?, _ store: Store) -> Action? {
    guard let machine = runningMachine(network) else { return nil }
    switch response.body {
    case .list(let list):
      let revision = Int64(list.resourceVersion) ?? store.revision
      // Writes the kernel entries for all leases that exist at this revision.
      network?.fabric.flanneldLists(Int(revision), on: machine)
      var watch = Request(.watch, Catalog.nodes)
      watch.resourceVersion = list.resourceVersion
      return send(watch)
    case .failure: return Self.retry
    default: return nil
    }
  }

  /// Handles a timer: `.start` lists the nodes, `.watchEnded` schedules a new list, and `.leases`
  /// applies a delayed watch event.
  func wake(_ wake: TimerReason, _ network: inout WorldNetwork?, _ api: inout APIServer) -> Action?
  {
    switch wake {
    case .start where runningMachine(network) != nil:
      api.watches.closeAll(of: .flanneld(host))
      return send(Request(.list, Catalog.nodes))
    case .watchEnded: return Self.retry
    case .leases(let name, let revision):
      // With a nil node, `applyLease` looks the node up in the store.
      network?.applyLease(of: nil, named: name, revision: revision, on: host, api.store)
    default: break
    }
    return nil
  }

  /// Reacts to a fault in flanneld's process. An exit closes its watch. The fault `.start` both
  /// restarts and resumes: it applies the events that `applyLease` queued during a suspension, and
  /// sets the timer `.start` if there is no watch.
  func follow(
    _ fault: ComponentFault, _ network: inout WorldNetwork?, _ api: inout APIServer
  ) -> Action? {
    switch fault {
    case .stop, .crash:
      api.watches.closeAll(of: .flanneld(host))
      network?.unread.removeAll { $0.host == host }
      return nil
    case .start:
      let waiting = network?.unread.filter { $0.host == host } ?? []
      network?.unread.removeAll { $0.host == host }
      for item in waiting {
        network?.applyLease(of: nil, named: item.node, revision: item.revision, on: host, api.store)
      }
      guard !api.watches.hasWatch(.flanneld(host), Catalog.nodes),
        network?.fabric.machine(named: host) != nil
      else { return nil }
      return .wake(.start, afterMicroseconds: 0)
    default: return nil
    }
  }

  /// The host's machine; nil while it has no flanneld process.
  private func runningMachine(_ network: WorldNetwork?) -> MachineID? {
    network?.fabric.machine(named: host).flatMap {
      network?.fabric.flanneldProcess(on: $0) == nil ? nil : $0
    }
  }

  private func send(_ request: Request) -> Action {
    var request = request
    request.client = .flanneld(host)
    request.user = .component("flannel")
    return .send(request)
  }
}
