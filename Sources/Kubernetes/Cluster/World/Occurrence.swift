import Machines
import Simulation

/// Something that happened outside the API server's store, so that no revision records it.
package enum Occurrence: Sendable {
  case docker(DockerOccurrence, host: String)
  /// A system service started, or ended. `exitCode` is nil unless it ended by itself.
  case service(String, host: String, isRunning: Bool, exitCode: Int32?)
  /// A node's kube-proxy started or stopped following Services.
  case proxy(host: String, isRunning: Bool)
  case etcdLeaderElected(String, term: Int64)
  case etcdLeaderLost(String, hasQuorum: Bool)
  case packetDropped(DropObservation)
}

/// An occurrence with its position in the journal.
package struct JournaledOccurrence: Sendable {
  /// The number of events that were complete when it happened.
  package let eventCount: Int
  /// False if an input from outside, such as a fault, caused it between two events.
  package let isDuringEvent: Bool
  package let occurrence: Occurrence
}

/// A change in a Docker engine.
package enum DockerOccurrence: Sendable {
  case containerCreated(String, image: String)
  case containerStarted(String, restarts: Int)
  case containerFailedToStart(String, reason: String)
  case containerSignaled(String, signal: String)
  case containerPaused(String, isPaused: Bool)
  case containerExited(String, exitCode: Int32, isOutOfMemory: Bool)
  case containerRemoved(String)
  case healthChecked(String, hasPassed: Bool, status: String)
  case imagePulled(String)
  case imagePushed(String)
  case imageTagged(String, isBuilt: Bool)
  case imageUntagged(String)
  /// The steps of one build stage that make layers, in order.
  case stageBuilt([BuildStep])
  case network(String, exists: Bool)
  case volume(String, exists: Bool)
}

/// A Dockerfile instruction that makes a layer.
package struct BuildStep: Hashable, Sendable {
  package let instruction: String
  package let isCached: Bool

  package init(_ instruction: String, isCached: Bool) {
    self.instruction = instruction
    self.isCached = isCached
  }
}

/// Where parts of the model that cannot see `World` record their occurrences.
protocol OccurrenceRecorder {
  mutating func record(_ occurrence: Occurrence)
}

extension World: OccurrenceRecorder {
  mutating func record(_ occurrence: Occurrence) { journal.record(occurrence) }
}
