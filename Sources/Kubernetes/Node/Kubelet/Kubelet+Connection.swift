import Resources
import Simulation
import Tree

extension Ticket {
  /// The ticket of writes that must reach the API server: they are retried when lost.
  static let report = Ticket(-1)
  /// The list with which a watch begins anew.
  static let list = Ticket(-2)
  /// The ticket of a request for the kubelet's own node.
  static let node = Ticket(-3)
  /// The renewal of its lease.
  static let lease = Ticket(-4)
  /// The creation of its node.
  static let registration = Ticket(-6)
}

/// A kubelet's state for recovering from a broken connection: the status manager and the reflector of client-go.
struct KubeletConnection: Sendable {
  /// A status or the end of a pod did not get through.
  var hasLostReports = false
  /// The kinds that have neither a watch nor a pending request for one.
  var lostWatches: Set<Int> = []
  /// The kinds whose watch is open.
  var openWatches: Set<Int> = []
  /// True from a failed request until the next response.
  var isFailing: Bool = false
  /// True when the API server's status of some pod may differ from the kubelet's.
  var hasStaleStatus: Bool = false
  /// The creation of its node did not get through.
  var hasLostRegistration: Bool = false
  /// It has been up before: what it says of its node may be out of date.
  var hasStarted = false
  /// It has started again, and makes its node anew where that is gone.
  var isRegistering = false
}

extension Kubelet {
  /// Looks at an answer that nobody waits for; after a break the first good one means that the server is back.
  mutating func note(_ response: Response, _ ticket: Ticket, _ effects: inout Effects) {
    connection.isFailing = response.failure?.isTransient == true
    if connection.isFailing {
      switch ticket {
      case .report: connection.hasLostReports = true
      case .registration: connection.hasLostRegistration = true
      case .list, .watch(Catalog.pods): connection.lostWatches.insert(Catalog.pods)
      case .node, .watch(Catalog.nodes): connection.lostWatches.insert(Catalog.nodes)
      default: break
      }
      return
    }
    if let kind = ticket.watchedKind { connection.openWatches.insert(kind) }
    if ticket == .list, case .list(let list) = response.body { return replace(list, &effects) }
    if ticket == .node { return found(response, &effects) }
    // Somebody has deleted it: the lease's controller makes it anew (`ensureLease` of component-helpers).
    if ticket == .lease, response.failure?.code == 404 { sendLease(.create, &effects) }
    resume(&effects)
  }

  /// Lists again at once. After failed requests, the next Lease renewal finds out whether the server is back.
  mutating func watchEnded(_ kind: Int, _ effects: inout Effects) {
    guard connection.openWatches.remove(kind) != nil else { return }
    connection.lostWatches.insert(kind)
    if !connection.isFailing { resume(&effects) }
  }

  /// Repeats what did not get through. The response to a list is followed by new reports.
  private mutating func resume(_ effects: inout Effects) {
    if connection.lostWatches.remove(Catalog.pods) != nil {
      listPods(&effects)
    } else if connection.hasLostReports {
      reportAnew(&effects)
    }
    if connection.lostWatches.remove(Catalog.nodes) != nil {
      askForNode(&effects)
    } else if connection.hasLostReports {
      postNodeStatus(&effects)
    }
    if connection.hasLostRegistration { register(&effects) }
    connection.hasLostReports = false
    connection.hasLostRegistration = false
  }

  /// Asks for all of its pods, with which a watch begins anew.
  func listPods(_ effects: inout Effects) {
    var request = Request(.list, Catalog.pods)
    request.fieldSelector = "spec.nodeName=" + node
    request.user = user
    effects.send(request, .list)
  }

  /// Applies the list after a reconnect: pods that are not in it are gone, the others are updated from it.
  private mutating func replace(_ list: ObjectList, _ effects: inout Effects) {
    let pods = list.records.compactMap { $0 as? Object<Pod> }
    let names = pods.map(\.runtimeUID)
    for worker in workers.values.sorted(by: { $0.pod.uid.precedes($1.pod.uid) })
    where !names.contains(worker.pod.uid) {
      // A mirror pod that was deleted meanwhile is created again at the next status sync.
      statics[worker.pod.uid]?.shown = nil
      receive(.deleted, worker.pod, &effects)
    }
    for orphan in orphans where !pods.contains(where: { $0.uid == orphan.uid }) {
      forget(orphan: orphan, &effects)
    }
    for pod in pods { receive(.modified, pod, &effects) }
    watchPods(from: list.resourceVersion, &effects)
    reportAnew(&effects)
  }

  private mutating func reportAnew(_ effects: inout Effects) {
    for uid in workers.values.map(\.pod.uid).sorted(by: { $0.precedes($1) }) {
      withWorker(uid) { kubelet, worker in
        worker.sent = nil
        kubelet.scheduleSync(&worker, &effects)
      }
    }
    if !statics.isEmpty { startStaticPods(&effects) }
  }
}
