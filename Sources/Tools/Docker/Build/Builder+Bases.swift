import Cluster
import Files
import Messages
import Resources
import Simulation
import Tree

// What a stage starts or copies from: another stage, a local image, or an image from a registry.
extension Builder {
  /// The image that a name stands for, which `--build-context NAME=docker-image://…` can replace.
  private func reference(_ name: String) -> String {
    let scheme = "docker-image://"
    guard let other = options.contexts[name], other.hasPrefix(scheme) else { return name }
    return String(other.dropFirst(scheme.count))
  }

  /// The image of a name that the machine has, or that was fetched for an earlier build.
  private func known(_ reference: String) -> DockerImage? {
    let name = FamiliarName.text(reference)
    return (images + cache).first { $0.tags.contains(name) || $0.digests.contains(name) }
  }

  private func startsFromImage(_ index: Int) -> Bool {
    stages[index].base != "scratch" && stage(named: stages[index].base, before: index) == nil
  }

  /// Looks up a stage's base before anything is fetched, and puts the base's ONBUILD instructions first.
  mutating func resolve(_ index: Int, _ docker: inout DockerClient) throws(Halt) {
    let own = stages[index]
    if let platform = own.platform, !BuildOptions.isNative(platform) {
      docker.system.report(
        BuildLimitations.instructionFlags["FROM --platform", shownAs: "FROM --platform=\(platform)"]
      )
    }
    if namedFolder(own.base) {
      throw unsupported(BuildLimitations.folderAsBase, own.start, &docker)
    }
    var triggers: [String] = []
    if let parent = stage(named: own.base, before: index) {
      triggers = stages[parent].steps.filter { $0.name == "ONBUILD" }.map(\.textWithHeredocs)
    } else if own.base != "scratch" {
      triggers = try metadata(of: reference(own.base), own.start, &docker).onBuild
    }
    var steps = try checking(own.start) { () throws(DockerfileError) in
      try Dockerfile(parsing: (["FROM scratch"] + triggers).joined(separator: "\n")).instructions
    }
    for place in steps.indices {
      steps[place].lines = own.start.lines
      steps[place].isTrigger = true
    }
    stages[index].steps = steps.dropFirst() + own.steps
  }

  private func namedFolder(_ name: String) -> Bool {
    options.contexts[name].map { !$0.contains("://") } ?? false
  }

  @discardableResult
  private mutating func metadata(
    of name: String, _ step: DockerfileInstruction, _ docker: inout DockerClient
  ) throws(Halt) -> DockerImageConfiguration {
    if let problem = Reference.problem(name) {
      docker.system.explain(emptyBase(in: step))
      throw failure("failed to parse stage name \(quoted(name)): \(problem)", at: step)
    }
    let full = ImageName(name).normalized
    let title = "[internal] load metadata for \(full)"
    let began = docker.system.now()
    var image = known(name)
    if image == nil || options.pulls {
      switch try docker.try(.build(.resolve(name))) {
      case .success(.image(let found)):
        // `--pull` replaces a local image that differs from the registry's.
        if image?.id != found.id { forget(name) }
        image = found
      case .success: break
      case .failure(let refusal):
        if stages.count > 1, step.name != "FROM", !name.contains(":") {
          let names: String = stages.map(\.name).joined(separator: ", ")
          docker.system.reasons = [
            Reason(
              .command, .missing(.object(kind: "stage", name: name), namedBy: .flag("--from")),
              Text(
                "No stage is named \(name); the stages are \(names)",
                "没有名为 \(name) 的阶段；现有的阶段是 \(names)"),
              fix: Text("Make --from match a name after AS", "让 --from 与 AS 后面的名称一致"))
          ]
        }
        docker.system.reasons = docker.system.reasons.map {
          $0.showing([listing(step)]).from(origin(of: step))
        }
        let reason =
          refusal.status != 404
          ? "failed to do request: \(refusal.message)"
          : docker.system.deniesPull(of: name)
            ? "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
            : "\(full): not found"
        progress.fail(title, "", reason, since: began, &docker)
        throw failure("\(name): failed to resolve source metadata for \(full): \(reason)", at: step)
      }
    }
    if !progress.hasShown(title) { progress.step(title, since: began, &docker) }
    return image?.configuration ?? DockerImageConfiguration()
  }

  private mutating func forget(_ reference: String) {
    let name = FamiliarName.text(reference)
    images.removeAll { $0.tags.contains(name) }
    cache.removeAll { $0.tags.contains(name) }
  }

  /// The position of a stage after its FROM.
  mutating func start(of index: Int, _ docker: inout DockerClient) throws(Halt) -> BuildPosition {
    let own = stages[index]
    var empty = DockerImageConfiguration()
    empty.environment = ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]
    var position = BuildPosition(
      stage: index, image: DockerImage(layers: [], empty, base: ""), state: StageState(empty),
      label: stages.count == 1 ? "" : own.name,
      total: own.steps.count(where: \.changesFiles) + (startsFromImage(index) ? 1 : 0))
    if let parent = stage(named: own.base, before: index).flatMap({ stages[$0].result }) {
      position.image = parent.image
      position.state = parent.state
    } else if own.base != "scratch" {
      position.number = 1
      position.image = try image(reference(own.base), titled: position.title, &docker)
      position.state = StageState(position.image.configuration)
    }
    position.state.hasCommand = false
    position.state.configuration.onBuild = []
    position.image = DockerImage(
      layers: position.image.layers, position.state.configuration, base: position.image.base)
    return position
  }

  private mutating func image(
    _ name: String, titled label: (String) -> String, _ docker: inout DockerClient
  ) throws(Halt) -> DockerImage {
    let began = docker.system.now()
    let full = ImageName(name).normalized
    func title(_ image: DockerImage) -> String {
      let isLocal = image.digests.isEmpty && images.contains { $0.id == image.id }
      return label(
        "FROM \(isLocal || full.contains("@") ? full : full + "@" + image.manifestDigest)")
    }
    if let image = known(name) {
      if !progress.hasShown(title(image)) { progress.step(title(image), since: began, &docker) }
      return image
    }
    guard case .pulled(let image, _, _) = try docker.ask(.build(.fetch(name))) else {
      throw failure("\(name): not found")
    }
    cache.append(image)
    let layers = image.layers.filter { !$0.isEmpty }
    let sizes = layers.map { layer in
      let size = DockerUnits.size(layer.size, digits: 4)
      return "\(layer.digest) \(size) / \(size)"
    }
    progress.step(
      title(image),
      details: ["resolve \(full)@\(image.manifestDigest)"] + sizes
        + layers.map { "extracting \($0.digest)" }, since: began, &docker)
    return image
  }

  /// The files that `--from` names, with their image if they have one; those of the build context for nil.
  mutating func source(
    _ from: String?, of step: DockerfileInstruction, in index: Int, _ docker: inout DockerClient
  ) throws(Halt) -> (view: FileView, image: DockerImage?) {
    guard let from else { return (FileView(context?.files ?? FileTree()), nil) }
    if let named = namedContexts[from] { return (FileView(named.files), nil) }
    if from.dropLast().contains("$") {
      throw failure(
        "variable expansion is not supported for --from, define a new stage with FROM using ARG from global scope as a workaround",
        at: step)
    }
    if let other = Int(from) ?? stage(named: from, before: stages.count) {
      guard stages.indices.contains(other) else {
        throw failure("invalid stage index \(other)", at: step)
      }
      guard other != index else {
        throw failure("circular dependency detected on stage: \(stages[index].name)", at: step)
      }
      guard let image = stages[other].result?.image else {
        throw failure(
          "cannot copy from stage \(quoted(from)), it needs to be defined before current stage \(quoted(stages[index].name))",
          at: step)
      }
      return (docker.system.fileView(of: image), image)
    }
    try metadata(of: reference(from), step, &docker)
    let image = try image(reference(from), titled: { $0 }, &docker)
    guard docker.system.isPlaceholder(image), image.layers.allSatisfy(\.cacheKey.isEmpty) else {
      return (docker.system.fileView(of: image), image)
    }
    // A placeholder has none of the real image's files.
    docker.system.report(
      BuildLimitations.imageFiles[BuildLimitations.anyPath, shownAs: reference(from) + ":/"])
    return (FileView(FileTree()), nil)
  }

  /// Reports a row of `BuildLimitations.features` without which the build cannot go on.
  func unsupported(
    _ feature: String, shownAs shown: String? = nil, _ step: DockerfileInstruction,
    _ docker: inout DockerClient
  ) -> Halt {
    docker.system.report(BuildLimitations.features[feature, shownAs: shown])
    return failure("\(shown ?? feature): not supported", at: step)
  }
}
