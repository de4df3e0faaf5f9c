import Cluster
import Flags
import Messages
import Resources
import Tree

/// `docker push`: uploads an image to a registry.
struct PushVerb: DockerVerb {
  let path = ["push"]
  let aliases = [["image", "push"]]
  let arguments = "[OPTIONS] NAME[:TAG]"
  let count = PositionalCount.exactly(1)
  let flags = [FlagSpec("all-tags", "a", .bool), .quiet]
  /// Flags that are accepted and ignored.
  let ineffectiveFlags: [String] = ["disable-content-trust"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional[0]
    if let problem = ReferenceGrammar.problem(name) { throw .failure(problem) }
    let repository = ImageName(name).repository
    let isQuiet = flags.bool("quiet")
    var names = [name]
    if flags.bool("all-tags") {
      guard !ReferenceGrammar.hasTag(name) else {
        throw .failure("tag can't be used with --all-tags/-a")
      }
      let tags = try docker.images().flatMap(\.tags).filter {
        ImageName($0).repository == repository
      }
      if !tags.isEmpty { names = tags.sortedByBytes() }
    } else if !ReferenceGrammar.hasTag(name), !isQuiet {
      docker.system.print("Using default tag: latest")
    }
    if !isQuiet { docker.system.print("The push refers to repository [\(repository)]") }
    for name in names { try push(name, isQuiet: isQuiet, &docker) }
    if isQuiet { docker.system.print(ImageName(name).normalized) }
    return 0
  }

  private func push(_ name: String, isQuiet: Bool, _ docker: inout DockerClient) throws(Halt) {
    func show(_ image: DockerImage, _ states: [String]) {
      for (layer, state) in zip(image.layers.filter { !$0.isEmpty }, states).reversed()
      where !isQuiet {
        // A short layer ID is the first 12 digits after `sha256:`.
        docker.system.print("\(layer.digest.dropFirst(7).prefix(12)): \(state)")
      }
    }
    var states: [String] = []
    // `try` returns the engine's refusal as a result instead of throwing it.
    if case .success(.image(let image)) = try docker.try(.image(name)) {
      guard docker.mayPush(ImageName(name).repository) else {
        show(image, image.layers.map { _ in "Preparing" })
        docker.system.explain(
          Reason(
            .command, .denied(.image(name)),
            Text(
              "The name \(name) doesn't start with a Docker Hub account that you are logged in to",
              "名称 \(name) 不是以你已登录的 Docker Hub 账号开头的"),
            fix: Text(
              "Run docker login, then docker tag and push it as ACCOUNT/NAME",
              "先 docker login，再用 docker tag 标记为 账号/名称 并推送")))
        throw .failure("denied: requested access to the resource is denied")
      }
      states = docker.system.pushStates(of: image, to: name)
    }
    switch try docker.try(.push(name)) {
    case .success(.image(let image)) where !isQuiet:
      show(image, states)
      // The manifest's size is an estimate from the number of layers.
      docker.system.print(
        "\(ImageName(name).tag): digest: \(image.manifestDigest) size: \(image.layers.count * 212 + 316)"
      )
    case .success: break
    // An error during the upload of layers is printed without the engine's usual prefix.
    case .failure(let refusal): throw .failure(refusal.message)
    }
  }
}
