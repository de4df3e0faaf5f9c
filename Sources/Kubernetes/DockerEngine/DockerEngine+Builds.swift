import Simulation

/// A request to an engine's BuildKit, which keeps the build cache. The cache is separate from the
/// image list.
package enum BuildRequest: Sendable {
  /// Reads the cache of earlier builds.
  case look
  /// Looks up an image in its registry without downloading it.
  case resolve(String)
  /// Downloads the layers of a base image.
  case fetch(String)
  /// Adds a build's finished steps to the cache.
  case keep(DockerImage, steps: [BuildStep] = [])
  case prune
}

extension DockerEngine {
  mutating func handleBuilds(
    _ request: BuildRequest, from pid: Int, _ registry: ImageRegistry,
    _ effects: inout [DockerEffect]
  ) -> DockerResponse? {
    switch request {
    case .look: return .images(builds)
    case .resolve(let name):
      if let refusal = Self.refusal(of: name, registry) { return refusal }
      return registry.build(name).map { .image($0) }
        ?? registry.find(name).map { .image(DockerImage($0)) } ?? Self.missingImage(name)
    case .fetch(let name):
      if let refusal = Self.refusal(of: name, registry) { return refusal }
      guard let found = registry.find(name) else { return Self.missingImage(name) }
      effects.append(
        .wake(.fetched(name, pid: pid), after: Milliseconds(600 + found.size / 40_000)))
      return nil
    case .keep(let image, let finished):
      if !finished.isEmpty { effects.append(.record(.stageBuilt(finished))) }
      func keys(_ image: DockerImage) -> [String] {
        image.layers.map { $0.cacheKey.isEmpty ? $0.digest : $0.cacheKey }
      }
      // The newest result of a step comes last, and replaces builds that ended at or before it.
      let steps = keys(image)
      builds.removeAll { $0.tags.isEmpty && steps.starts(with: keys($0)) }
      var image = image
      image.tags = []
      builds.append(image)
      return .done
    case .prune:
      defer { builds = [] }
      return .images(builds)
    }
  }

  /// Adds a downloaded base image to the build cache.
  mutating func fetched(_ reference: String, _ registry: ImageRegistry) -> DockerResponse {
    guard let found = registry.find(reference) else { return Self.missingImage(reference) }
    var image = registry.build(reference) ?? DockerImage(found)
    image.tags = [FamiliarName.text(reference)]
    builds.removeAll { $0.tags == image.tags }
    builds.append(image)
    return .pulled(image, isNew: true)
  }
}
