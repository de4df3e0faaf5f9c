/// A change in a Docker engine.
package enum DockerOccurrence: Sendable {
  case containerCreated(String, image: String, recreation: Reason?)
  case containerStarted(String, restarts: Int)
  case containerFailedToStart(String, reason: String)
  case containerSignaled(String, signal: String, timeout: Reason?)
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
  /// The bytes of its layer.
  package let size: Int64
  package let isCached: Bool
  /// Why the cache had no layer for it.
  package let miss: Reason?

  package init(_ instruction: String, size: Int64, isCached: Bool, miss: Reason? = nil) {
    self.miss = miss
    self.instruction = instruction
    self.size = size
    self.isCached = isCached
  }
}
