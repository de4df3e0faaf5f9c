import Cluster
import Files
import Messages
import Resources
import Simulation
import Tree

// Resolves the source of FROM and `--from`: another stage, a local image or a registry's image.
// `Builder.build` calls `resolve` for every needed stage before any step runs, and `start` as each
// stage begins. `images` are the engine's images, `cache` is the build cache, and `progress` prints
// BuildKit's numbered steps.
extension Builder {
  /// The image reference for a name, after any `--build-context NAME=docker-image://…` override.
  private func reference(_ name: String) -> String {
    let scheme = "docker-image://"
    guard let replacement = options.contexts[name], replacement.hasPrefix(scheme) else {
      return name
    }
    return String(replacement.dropFirst(scheme.count))
  }

  /// Finds an image among the engine's images and those that earlier builds pulled.
  private func localImage(_ reference: String) -> DockerImage? {
    let name = FamiliarName.text(reference)
    return (images + cache).first { $0.tags.contains(name) || $0.digests.contains(name) }
  }

  private func startsFromImage(_ index: Int) -> Bool {
    stages[index].base != "scratch" && stage(named: stages[index].base, before: index) == nil
  }

  /// Loads the metadata of a stage's base without pulling it, and prepends the base's ONBUILD
  /// instructions to the stage's steps.
  mutating func resolve(_ index: Int, _ docker: inout DockerClient) throws(Halt) {
    let current = stages[index]
    if let platform = current.platform, !BuildOptions.isNative(platform) {
      docker.system.report(
        BuildLimitations.instructionFlags["FROM --platform", shownAs: "FROM --platform=\(platform)"]
      )
    }
    if isFolderContext(current.base) {
      throw unsupported(BuildLimitations.folderAsBase, current.start, &docker)
    }
    var triggers: [String] = []
    if let parent = stage(named: current.base, before: index) {
      triggers = stages[parent].steps.filter { $0.name == "ONBUILD" }.map(\.textWithHeredocs)
    } else if current.base != "scratch" {
      triggers = try metadata(of: reference(current.base), current.start, &docker).onBuild
    }
    // The parser requires a FROM, so give it a dummy one and drop that afterward.
    var steps = try checking(current.start) { () throws(DockerfileError) in
      try Dockerfile(parsing: (["FROM scratch"] + triggers).joined(separator: "\n")).instructions
    }
    for stepIndex in steps.indices {
      steps[stepIndex].lines = current.start.lines
      steps[stepIndex].isTrigger = true
    }
    stages[index].steps = steps.dropFirst() + current.steps
  }

  private func isFolderContext(_ name: String) -> Bool {
    options.contexts[name].map { !$0.contains("://") } ?? false
  }

  /// Returns an image's configuration. It asks the registry if the image is not local or `--pull`
  /// is set.
  @discardableResult
  private mutating func metadata(
    of name: String, _ step: DockerfileInstruction, _ docker: inout DockerClient
  ) throws(Halt) -> DockerImageConfiguration {
    if let problem = ReferenceGrammar.problem(name) {
      docker.system.explain(emptyBase(in: step))
      throw failure("failed to parse stage name \(quoted(name)): \(problem)", at: step)
    }
    let full = ImageName(name).normalized
    let title = "[internal] load metadata for \(full)"
    let began = docker.system.now()
    var image = localImage(name)
    if image == nil || options.pulls {
      switch try docker.try(.build(.resolve(name))) {
      case .success(.image(let found)):
        // `--pull` replaces a local image that differs from the registry's.
        if image?.id != found.id { forget(name) }
        image = found
      case .success: break
      case .failure(let refusal):
        // For `why`: in a multi-stage build, a `--from` without a tag is probably a mistyped stage.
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
          $0.showing([dockerfileEvidence(step)]).from(origin(of: step))
        }
        let reason: String
        if refusal.status != 404 {
          reason = "failed to do request: \(refusal.message)"
        } else if docker.system.deniesPull(of: name) {
          reason =
            "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
        } else {
          reason = "\(full): not found"
        }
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

  /// Runs a stage's FROM instruction, and returns the stage's initial state.
  mutating func start(of index: Int, _ docker: inout DockerClient) throws(Halt) -> BuildPosition {
    let current = stages[index]
    var empty = DockerImageConfiguration()
    empty.environment = ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]
    var position = BuildPosition(
      stage: index, image: DockerImage(layers: [], empty, base: ""), state: StageState(empty),
      label: stages.count == 1 ? "" : current.name,
      total: current.steps.count(where: \.changesFiles) + (startsFromImage(index) ? 1 : 0))
    if let parent = stage(named: current.base, before: index).flatMap({ stages[$0].result }) {
      position.image = parent.image
      position.state = parent.state
    } else if current.base != "scratch" {
      position.number = 1
      position.image = try image(reference(current.base), titled: position.title, &docker)
      position.state = StageState(position.image.configuration)
    }
    position.state.hasCommand = false
    position.state.configuration.onBuild = []
    position.image = DockerImage(
      layers: position.image.layers, position.state.configuration, base: position.image.base)
    return position
  }

  /// Returns an image, and pulls it into the build cache if necessary. `label` formats the step's
  /// title.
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
    if let image = localImage(name) {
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

  /// The files that a `--from` value names, and their image if they have one. Nil selects the build
  /// context.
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
    if let sourceStage = Int(from) ?? stage(named: from, before: stages.count) {
      guard stages.indices.contains(sourceStage) else {
        throw failure("invalid stage index \(sourceStage)", at: step)
      }
      guard sourceStage != index else {
        throw failure("circular dependency detected on stage: \(stages[index].name)", at: step)
      }
      guard let image = stages[sourceStage].result?.image else {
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
    // A placeholder, which replaces an image outside the catalog, has none of the real files.
    docker.system.report(
      BuildLimitations.imageFiles[BuildLimitations.anyPath, shownAs: reference(from) + ":/"])
    return (FileView(FileTree()), nil)
  }

  /// Reports a row of `BuildLimitations.features`, and returns the error that ends the build.
  func unsupported(
    _ feature: String, shownAs shown: String? = nil, _ step: DockerfileInstruction,
    _ docker: inout DockerClient
  ) -> Halt {
    docker.system.report(BuildLimitations.features[feature, shownAs: shown])
    return failure("\(shown ?? feature): not supported", at: step)
  }
}
