import Cluster
import Files
import Resources
import Simulation
import Tree

/// Runs the instructions of a Dockerfile, stage by stage.
///
/// `build` plans the stages, and runs only those that the target depends on. The extensions resolve
/// base images (`Bases`), run one step against the cache (`Layers`), implement `Copy` and `Run`,
/// and record explanations for `why` (`Reasons`).
struct Builder {
  let dockerfile: Dockerfile
  let options: BuildOptions
  var progress: BuildProgress
  /// The ARGs before the first FROM, and the predefined ones.
  private(set) var globals = StringMap()
  /// Every stage of the Dockerfile.
  var stages: [BuildStage] = []
  /// The main build context.
  private(set) var context: BuildContext?
  /// The folders of `--build-context`, by name.
  private(set) var namedContexts: [String: BuildContext] = [:]
  /// The images that the engine had when the build began.
  var images: [DockerImage] = []
  /// The build cache, oldest first: the steps of earlier builds, and the base images pulled for
  /// them.
  var cache: [DockerImage] = []
  /// The cached layers that earlier builds of this Dockerfile made.
  private(set) var earlierLayers: [DockerLayer] = []
  /// The Dockerfile's absolute path.
  private(set) var dockerfilePath: String = ""
  /// For `why`: a step that used an empty variable, or else the most severe cache miss.
  var reason: Reason?
  /// For `why`: the first RUN step that came from the cache.
  var reuse: Reason?

  init(_ dockerfile: Dockerfile, _ options: BuildOptions, context: BuildContext?) {
    self.context = context
    self.dockerfile = dockerfile
    self.options = options
    progress = BuildProgress(style: options.progress)
  }

  /// Builds the target stage. The caller adds the returned image to the engine.
  mutating func build(_ docker: inout DockerClient) throws(Halt) -> DockerImage {
    try plan(&docker)
    let target = try targetStage()
    var needed = dependencies(of: target)
    progress.begin(dockerfile, options.fileName, &docker)
    images = try docker.images()
    if case .images(let cachedImages) = try docker.ask(.build(.look)) { cache = cachedImages }
    dockerfilePath = docker.system.absolute(options.file ?? "-")
    earlierLayers = cache.flatMap(\.layers).filter { $0.origin.first == dockerfilePath }
    for index in needed { try resolve(index, &docker) }
    // The ONBUILD instructions of a base can copy from further stages.
    for index in dependencies(of: target) where !needed.contains(index) {
      try resolve(index, &docker)
      needed = (needed + [index]).sorted()
    }
    try readContexts(for: needed.flatMap { stages[$0].steps }.flatMap(\.sources), &docker)
    progress.load(context, &docker)
    for index in needed { try run(stage: index, &docker) }
    guard let image = stages[target].result?.image else { throw failure("no stages") }
    if options.labels.isEmpty { return image }
    var configuration = image.configuration
    configuration.labels = configuration.labels.merging(options.labels)
    return DockerImage(layers: image.layers, configuration, base: image.base)
  }

  func failure(_ text: String, at step: DockerfileInstruction? = nil) -> Halt {
    options.failure(DockerfileError(text, lines: step?.lines), in: dockerfile.source)
  }

  /// Runs `work`, and converts its error to a build failure that shows the step's lines.
  func checking<Result>(
    _ step: DockerfileInstruction, _ work: () throws(DockerfileError) -> Result
  ) throws(Halt) -> Result {
    do { return try work() } catch { throw failure(error.message, at: step) }
  }

  // MARK: Planning

  /// Splits the instructions into stages, and evaluates the ARGs before the first FROM.
  private mutating func plan(_ docker: inout DockerClient) throws(Halt) {
    var state = StageState(DockerImageConfiguration())
    for side in ["BUILD", "TARGET"] {
      let platform = [
        ("PLATFORM", "linux/amd64"), ("OS", "linux"), ("ARCH", "amd64"), ("VARIANT", ""),
      ]
      for (name, value) in platform {
        state.variables[side + name] = options.arguments[side + name] ?? value
      }
    }
    for step in dockerfile.instructions {
      if step.name == "FROM" {
        globals = state.variables
        // Try the parse first, to record a cause for `why` before the error ends the build.
        if (try? BuildStage(step, index: 0, state.lexer(for: step))) == nil {
          docker.system.explain(emptyBase(in: step))
        }
        let stage = try checking(step) { () throws(DockerfileError) in
          try BuildStage(step, index: stages.count, state.lexer(for: step))
        }
        stages.append(stage)
      } else if stages.isEmpty {
        _ = try checking(step) { () throws(DockerfileError) in
          try state.declare(step, given: options.arguments, global: StringMap())
        }
      } else {
        stages[stages.count - 1].steps.append(step)
      }
    }
  }

  private func targetStage() throws(Halt) -> Int {
    if options.target.isEmpty { return stages.count - 1 }
    if let index = stage(named: options.target, before: stages.count) { return index }
    throw failure(
      "target stage \(quoted(options.target)) could not be found"
        + DockerfileInstruction.suggestion(for: options.target, among: stages.map(\.name)))
  }

  /// The index of the last stage with a name before index `end`; nil if `--build-context` overrides
  /// the name.
  func stage(named name: String, before end: Int) -> Int? {
    guard options.contexts[name] == nil else { return nil }
    return stages[..<end].lastIndex { $0.name == name.lowercased() }
  }

  /// The indices of a stage and all the stages that it depends on, in file order.
  private func dependencies(of target: Int) -> [Int] {
    var isNeeded = stages.indices.map { $0 == target }
    for index in (0...target).reversed() where isNeeded[index] {
      for name in stages[index].steps.flatMap(\.sources).compactMap(\.from) + [stages[index].base] {
        if let dependency = Int(name) ?? stage(named: name, before: index), 0..<index ~= dependency
        {
          isNeeded[dependency] = true
        }
      }
    }
    return stages.indices.filter { isNeeded[$0] }
  }

  private mutating func readContexts(
    for sources: [(from: String?, path: String)], _ docker: inout DockerClient
  ) throws(Halt) {
    if let folder = options.folder {
      context = try BuildContext(
        folder: folder, sources: sources.filter { $0.from == nil }.map(\.path),
        dockerfile: options.file, &docker.system)
    }
    for (name, folder) in options.contexts where !folder.contains("://") {
      namedContexts[name] = try BuildContext(
        folder: folder, sources: sources.filter { $0.from == name }.map(\.path), dockerfile: nil,
        &docker.system)
    }
  }

  // MARK: Stages

  /// The saved state of a build after a step.
  private struct FinishedStep: Sendable {
    let builder: Builder
    let position: BuildPosition
  }

  private mutating func run(stage index: Int, _ docker: inout DockerClient) throws(Halt) {
    var position = try start(of: index, &docker)
    for step in stages[index].steps {
      // The command reruns from its start after each response of the engine. Each step is a "part"
      // whose outcome `keep` memoizes, so that a rerun restores that state and skips the step.
      let start = docker.system.beginPart()
      defer { docker.system.endPart() }
      if let done = docker.system.keptOutcome() as? FinishedStep {
        self = done.builder
        position = done.position
        continue
      }
      let before = position.image
      do throws(Halt) { try run(step, &position, &docker) } catch {
        // The steps before a failing one stay cached.
        if case .exit = error { _ = try docker.ask(.build(.keep(before, steps: position.steps))) }
        throw error
      }
      docker.system.keep(FinishedStep(builder: self, position: position), ofPartFrom: start)
    }
    _ = try docker.ask(.build(.keep(position.image, steps: position.steps)))
    stages[index].result = position
    cache.append(position.image)
  }
}
