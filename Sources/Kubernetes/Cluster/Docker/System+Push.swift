import Resources
import Tree

extension System {
  /// What `docker push` will report for each nonempty layer of an image, the lowest first.
  package mutating func pushStates(of image: DockerImage, to reference: String) -> [String] {
    let registry: ImageRegistry = world.registry
    let answer = tape.perform(at: {
      .text(registry.pushStates(of: image, to: reference).joined(separator: "\n"))
    })
    guard case .text(let text?) = answer else { return [] }
    return text.split(separator: "\n").map(String.init)
  }
}

extension ImageRegistry {
  /// A registry skips a layer that the repository has, and mounts one that another of its repositories has.
  fileprivate func pushStates(of image: DockerImage, to reference: String) -> [String] {
    let target: String = ImageName(reference).repository
    let host: String = target.prefix { $0 != "/" } + "/"
    var stored: [(repository: String, image: DockerImage)] = pushedImages
    if let base = find(image.base), !base.isPushed {
      stored.append((base.repository, DockerImage(base)))
    }
    return image.layers.filter { !$0.isEmpty }.map { layer in
      let holders: [String] = stored.filter { item in
        item.repository.hasPrefix(host) && item.image.layers.contains { $0.digest == layer.digest }
      }.map(\.repository)
      if holders.contains(target) { return "Layer already exists" }
      return holders.first.map { "Mounted from " + $0.dropFirst(host.count) } ?? "Pushed"
    }
  }
}
