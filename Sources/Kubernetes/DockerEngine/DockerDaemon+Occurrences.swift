// Records what a Docker engine did, for `changes`.
extension DockerDaemon {
  static func record(_ effect: DockerEffect, on host: String, _ env: inout some DockerEnvironment) {
    guard let engine = env.docker.engine(on: host),
      let occurrence = occurrence(of: effect, in: engine)
    else { return }
    env.record(occurrence, on: host)
  }

  /// Records the image tags that a request added, moved or removed.
  static func recordTags(
    since before: [DockerImage], by request: DockerRequest, on host: String,
    _ env: inout some DockerEnvironment
  ) {
    guard let after = env.docker.engine(on: host)?.images else { return }
    var built: [String] = []
    if case .commitImage(_, let tags) = request { built = tags.map(FamiliarName.text) }
    let old: [String: String] = ids(of: before)
    let new: [String: String] = ids(of: after)
    for tag in after.flatMap(\.tags) where old[tag] != new[tag] || built.contains(tag) {
      env.record(.imageTagged(tag, isBuilt: built.contains(tag)), on: host)
    }
    for tag in before.flatMap(\.tags) where new[tag] == nil {
      env.record(.imageUntagged(tag), on: host)
    }
  }

  private static func ids(of images: [DockerImage]) -> [String: String] {
    Dictionary(images.flatMap { image in image.tags.map { ($0, image.id) } }) { first, _ in first }
  }

  private static func occurrence(of effect: DockerEffect, in engine: DockerEngine)
    -> DockerOccurrence?
  {
    func container(_ id: String) -> DockerContainer? {
      engine.containers.last { $0.id == id }.flatMap { $0.isBuildStep ? nil : $0 }
    }
    switch effect {
    case .record(let occurrence): return occurrence
    case .start(let started):
      return container(started.id).map {
        $0.problem.isEmpty
          ? .containerStarted($0.name, restarts: $0.restarts)
          : .containerFailedToStart($0.name, reason: $0.problem)
      }
    case .signal(let id, let name):
      return container(id).map {
        .containerSignaled($0.name, signal: name, timeout: $0.reasonForKill(on: engine.host))
      }
    case .freeze(let id, let isFrozen):
      return container(id).map { .containerPaused($0.name, isPaused: isFrozen) }
    case .answer(_, .pulled(let image, true, _)): return image.tags.last.map { .imagePulled($0) }
    case .push(_, let reference): return .imagePushed(FamiliarName.text(reference))
    case .makeNetwork(let network): return .network(network.name, exists: true)
    case .removeNetwork(let network): return .network(network.name, exists: false)
    case .makeVolume(let volume): return .volume(volume.name, exists: true)
    case .removeVolume(let volume): return .volume(volume.name, exists: false)
    default: return nil
    }
  }
}

extension DockerContainer {
  /// True for the temporary container of a RUN instruction.
  package var isBuildStep: Bool { createOptions.labels["kubestep.build-step"] != nil }

  /// The effect that records a change of this container; none for a build's temporary one.
  func recording(_ occurrence: DockerOccurrence) -> [DockerEffect] {
    isBuildStep ? [] : [.record(occurrence)]
  }
}

extension DockerRequest {
  var changesTags: Bool {
    switch self {
    case .tag, .removeImage, .pruneImages, .commitImage, .commit, .load, .transfer, .importFiles:
      true
    default: false
    }
  }
}
