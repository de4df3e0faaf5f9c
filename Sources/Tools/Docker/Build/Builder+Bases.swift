import Cluster
import Resources
import Simulation

// The base of a stage: a local image, layers cached by BuildKit, or an image from a registry.
extension Builder {
  /// The image of a name that the machine has, or that was fetched for an earlier build.
  func known(_ reference: String) -> DockerImage? {
    let name = FamiliarName.text(reference)
    return images.first { $0.tags.contains(name) } ?? cache.first { $0.tags.contains(name) }
  }

  /// Asks what the name behind FROM stands for, before anything is fetched.
  mutating func resolve(_ stage: Stage, _ docker: inout DockerClient) throws(Halt) {
    let reference = ImageName(stage.base).normalized
    let title = "[internal] load metadata for \(reference)"
    if stage.base == "scratch" || stagesAhead.contains(stage.base) || progress.hasShown(title) {
      stagesAhead.append(stage.name)
      return
    }
    stagesAhead.append(stage.name)
    let began = docker.system.now()
    if known(stage.base) == nil,
      case .failure(let refusal) = try docker.try(.build(.resolve(stage.base)))
    {
      let isTag = refusal.status == 404 && refusal.message.hasPrefix("manifest")
      let reason =
        isTag
        ? "\(reference): not found"
        : "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
      progress.fail(title, "", reason, since: began, &docker)
      throw .failure(
        dockerfile.excerpt(of: stage.start, file: fileName)
          + "ERROR: failed to build: failed to solve: \(stage.base): \(isTag ? "failed to resolve source metadata for " : "")\(reason)"
      )
    }
    progress.step(title, since: began, &docker)
  }

  mutating func base(
    of stage: Stage, _ label: (String) -> String, _ docker: inout DockerClient
  ) throws(Halt) -> DockerImage {
    if let earlier = stages.first(where: { $0.name == stage.base }) { return earlier.image }
    if stage.base == "scratch" {
      return DockerImage(layers: [], DockerImageConfiguration(), base: "")
    }
    let began = docker.system.now()
    let reference = ImageName(stage.base).normalized
    func title(_ image: DockerImage) -> String {
      let isLocal = image.digests.isEmpty && images.contains { $0.id == image.id }
      return label(
        "FROM \(isLocal || reference.contains("@") ? reference : reference + "@" + image.manifestDigest)"
      )
    }
    if let image = known(stage.base) {
      progress.step(title(image), since: began, &docker)
      return image
    }
    guard case .pulled(let image, _, _) = try docker.ask(.build(.fetch(stage.base))) else {
      throw failure("\(stage.base): not found")
    }
    cache.append(image)
    let layers = image.layers.filter { !$0.isEmpty }
    let sizes = layers.map { layer in
      let size = DockerUnits.size(layer.size, digits: 4)
      return "\(layer.digest) \(size) / \(size)"
    }
    progress.step(
      title(image),
      details: ["resolve \(reference)@\(image.manifestDigest)"] + sizes
        + layers.map { "extracting \($0.digest)" }, since: began, &docker)
    return image
  }
}
