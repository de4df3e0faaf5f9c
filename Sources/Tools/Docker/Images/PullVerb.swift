import Cluster
import Flags
import Messages
import Resources
import Tree

/// `docker pull`: fetches an image from its registry.
struct PullVerb: DockerVerb {
  let path = ["pull"]
  let aliases = [["image", "pull"]]
  let arguments = "[OPTIONS] NAME[:TAG|@DIGEST]"
  let count = WordCount.exactly(1)
  let flags = [FlagSpec.quiet]
  let ineffectiveFlags: [String] = ["disable-content-trust"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional[0]
    if let problem = Reference.problem(name) { throw .failure(problem) }
    let isQuiet = flags.bool("quiet")
    if !isQuiet, !name.contains("@"), !Reference.hasTag(name) {
      docker.system.print("Using default tag: latest")
    }
    if case .failure(let refusal) = try Self.pull(name, isQuiet: isQuiet, &docker) {
      throw .failure("Error response from daemon: \(refusal.message)")
    }
    docker.system.print(ImageName(name).normalized)
    return 0
  }

  /// Pulls and shows each layer as it comes in.
  static func pull(
    _ name: String, isQuiet: Bool, _ docker: inout DockerClient
  ) throws(Halt) -> Result<DockerImage, DockerRefusal> {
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
    case .success: return .failure(DockerRefusal(status: 500, message: "the engine gave no image"))
    }
  }
}

/// The grammar of image names (distribution/reference).
enum Reference {
  static func hasTag(_ name: String) -> Bool {
    let last = name.split(separator: "/", omittingEmptySubsequences: false).last ?? ""
    return last.contains(":")
  }

  /// Why a reference is invalid; nil if it is valid.
  static func problem(_ text: String) -> String? {
    if isValid(text) { return nil }
    guard isValid(text.lowercased()) else { return "invalid reference format" }
    let name = text.prefix { $0 != ":" && $0 != "@" }
    let path = name.contains("/") ? String(name) : "library/" + name
    return "invalid reference format: repository name (\(path)) must be lowercase"
  }

  /// Checks an optional name for a new image.
  static func check(_ text: String) throws(Halt) {
    if !text.isEmpty, let problem = problem(text) { throw .failure(problem) }
  }

  /// A name that parts of lower-case words make, with a tag of up to 128 letters.
  static func isValid(_ text: String) -> Bool {
    let whole = text.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    var parts = whole[0].split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    guard var last = parts.popLast() else { return false }
    if let colon = last.firstIndex(of: ":") {
      let tag = last[last.index(after: colon)...]
      guard !tag.isEmpty, tag.utf8.count <= 128, tag.first != ".", tag.first != "-",
        tag.unicodeScalars.allSatisfy({
          isWord($0) || "_.-".unicodeScalars.contains($0) || ("A"..."Z").contains($0)
        })
      else { return false }
      last = String(last[..<colon])
    }
    // The first part of several may be a registry, with a port.
    let names =
      parts.first.map { $0.contains(".") || $0.contains(":") || $0 == "localhost" } == true
      ? parts.dropFirst() + [last] : parts[...] + [last]
    return names.allSatisfy { name in
      !name.isEmpty && isWord(name.unicodeScalars.first ?? "-")
        && isWord(name.unicodeScalars.last ?? "-")
        && name.unicodeScalars.allSatisfy { isWord($0) || "_.-".unicodeScalars.contains($0) }
    }
  }

  private static func isWord(_ scalar: Unicode.Scalar) -> Bool {
    ("a"..."z").contains(scalar) || ("0"..."9").contains(scalar)
  }
}

/// `docker push`: gives an image to a registry.
struct PushVerb: DockerVerb {
  let path = ["push"]
  let aliases = [["image", "push"]]
  let arguments = "[OPTIONS] NAME[:TAG]"
  let count = WordCount.exactly(1)
  let flags = [FlagSpec("all-tags", "a", .bool), .quiet]
  let ineffectiveFlags: [String] = ["disable-content-trust"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional[0]
    if let problem = Reference.problem(name) { throw .failure(problem) }
    let repository = ImageName(name).repository
    let isQuiet = flags.bool("quiet")
    var names = [name]
    if flags.bool("all-tags") {
      guard !Reference.hasTag(name) else { throw .failure("tag can't be used with --all-tags/-a") }
      let tags = try docker.images().flatMap(\.tags).filter {
        ImageName($0).repository == repository
      }
      if !tags.isEmpty { names = tags.sortedByBytes() }
    } else if !Reference.hasTag(name), !isQuiet {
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
        docker.system.print("\(layer.digest.dropFirst(7).prefix(12)): \(state)")
      }
    }
    var states: [String] = []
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
      docker.system.print(
        "\(ImageName(name).tag): digest: \(image.manifestDigest) size: \(image.layers.count * 212 + 316)"
      )
    case .success: break
    // An error during the upload of layers is printed without the engine's usual prefix.
    case .failure(let refusal): throw .failure(refusal.message)
    }
  }
}
