import Machines

/// Something that happened outside the API server's store, so that no revision records it.
package enum Occurrence: Sendable {
  indirect case docker(DockerOccurrence, host: String)
  /// A system service started or stopped. `exitCode` is nil unless it exited by itself.
  case service(String, host: String, isRunning: Bool, exitCode: Int32?)
  /// A node's kube-proxy started or stopped following Services.
  case proxy(host: String, isRunning: Bool)
  /// A pod's container started or exited while its kubelet could not report that.
  case unreported(container: String, pod: String, host: String, exitCode: Int32?)
  case etcdLeaderElected(String, term: Int64)
  case etcdLeaderLost(String, hasQuorum: Bool)
  case packetDropped(DropObservation)
  case networkEdited(NetworkEdit)
}

/// An occurrence with its position in the journal.
package struct JournaledOccurrence: Sendable {
  /// The number of events that were complete when it happened.
  package let eventCount: Int
  /// False if an input from outside, such as a fault, caused it between two events.
  package let isDuringEvent: Bool
  package let occurrence: Occurrence
}

/// Lets types that have no access to `World` record occurrences in its journal.
protocol OccurrenceRecorder {
  mutating func record(_ occurrence: Occurrence)
}

extension World: OccurrenceRecorder {
  mutating func record(_ occurrence: Occurrence) { journal.record(occurrence) }

  /// Records a container's start or exit if the kubelet cannot report it to the API server now.
  mutating func recordIfUnreported(at place: Place, hasEnded: Bool) {
    guard case .container(let node, let uid, let name) = place else { return }
    let endsAPI: Bool =
      hasEnded && controlPlane?.nodes == [node] && ["kube-apiserver", "etcd"].contains(name)
    guard endsAPI || faults.isDownOrHung(.apiServer) || !etcd.hasQuorum || isCutOff(.kubelet(node)),
      let worker = kubelets[node]?.worker(uid), let container = worker[container: name]
    else { return }
    let code: Int32? =
      hasEnded ? (container.termination ?? container.lastTermination)?.exitCode ?? 0 : nil
    record(.unreported(container: name, pod: worker.pod.name, host: node, exitCode: code))
  }
}
