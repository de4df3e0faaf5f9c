import Cluster
import Flags
import Resources

/// `docker pull`: fetches an image from its registry.
struct PullVerb: DockerVerb {
  let path = ["pull"]
  let aliases = [["image", "pull"]]
  let arguments = "[OPTIONS] NAME[:TAG|@DIGEST]"
  let count = PositionalCount.exactly(1)
  let flags = [FlagSpec.quiet]
  let ineffectiveFlags: [String] = ["disable-content-trust"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional[0]
    if let problem = ReferenceGrammar.problem(name) { throw .failure(problem) }
    let isQuiet = flags.bool("quiet")
    if !isQuiet, !name.contains("@"), !ReferenceGrammar.hasTag(name) {
      docker.system.print("Using default tag: latest")
    }
    if case .failure(let refusal) = try Self.pull(name, isQuiet: isQuiet, &docker) {
      throw .failure("Error response from daemon: \(refusal.message)")
    }
    docker.system.print(ImageName(name).normalized)
    return 0
  }

  /// Pulls an image and, unless `isQuiet` is set, prints the progress of each layer.
  static func pull(
    _ name: String, isQuiet: Bool, _ docker: inout DockerClient
  ) throws(Halt) -> Result<DockerImage, DockerEngineError> {
    let reference = ImageName(name)
    let isHub = reference.repository.hasPrefix("docker.io/")
    let path =
      isHub
      ? reference.repository.dropFirst(10) : reference.repository.drop { $0 != "/" }.dropFirst()
    switch try docker.try(.pull(name)) {
    case .failure(let refusal): return .failure(refusal)
    case .success(.pulled(let image, let isNew, let shared)):
      if isQuiet { return .success(image) }
      docker.system.print("\(reference.tag): Pulling from \(path)")
      if isNew {
        let all = image.layers.filter { !$0.isEmpty }
        for layer in all where shared.contains(layer.digest) {
          docker.system.print("\(layer.digest.dropFirst(7).prefix(12)): Already exists")
        }
        let layers = all.filter { !shared.contains($0.digest) }
          .map { $0.digest.dropFirst(7).prefix(12) }
        let steps =
          docker.system.context.isTerminal
          ? ["Pull complete"]
          : ["Pulling fs layer", "Verifying Checksum", "Download complete", "Pull complete"]
        for step in steps { for layer in layers { docker.system.print("\(layer): \(step)") } }
      }
      docker.system.print("Digest: \(image.manifestDigest)")
      let state = isNew ? "Downloaded newer image for" : "Image is up to date for"
      docker.system.print("Status: \(state) \(FamiliarName.text(name))")
      return .success(image)
    case .success:
      return .failure(DockerEngineError(status: 500, message: "the engine gave no image"))
    }
  }
}
