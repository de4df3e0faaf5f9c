import Cluster
import Files
import Resources
import Simulation
import Tree

/// Carries out the instructions of a Dockerfile, stage by stage, each on the layers of the one before.
struct Builder {
  let dockerfile: Dockerfile
  let fileName: String
  /// The folder that COPY takes files from; nil for a Dockerfile from standard input.
  private let folder: String?
  private(set) var context: BuildContext?
  private let given: [(String, String)]
  let usesCache: Bool
  var progress: BuildProgress
  /// The stages that are done, with their names.
  private(set) var stages: [(name: String, image: DockerImage)] = []
  /// The images that the engine had when the build began.
  private(set) var images: [DockerImage] = []
  /// The build cache: the steps of earlier builds, and the base images pulled for them.
  var cache: [DockerImage] = []

  /// The names of the stages whose beginnings have been looked up.
  var stagesAhead: [String] = []

  init(
    _ dockerfile: Dockerfile, fileName: String, folder: String?,
    arguments: [(String, String)], usesCache: Bool, isQuiet: Bool
  ) {
    self.dockerfile = dockerfile
    self.fileName = fileName
    self.folder = folder
    given = arguments
    self.usesCache = usesCache
    progress = BuildProgress(isQuiet: isQuiet)
  }

  /// The part of a Dockerfile from one FROM to the next.
  struct Stage {
    let start: Dockerfile.Instruction
    let name: String
    let base: String
    var steps: [Dockerfile.Instruction] = []
  }

  mutating func build(
    target: String, tags: [String], labels: StringMap, _ docker: inout DockerClient
  ) throws(Halt) -> DockerImage {
    let (stages, variables) = try split(target: target)
    if let folder {
      let sources = stages.flatMap(\.steps).flatMap(\.sources)
      context = try BuildContext(folder: folder, sources: sources, &docker.system)
    }
    progress.begin(dockerfile, fileName, &docker)
    images = try docker.images()
    if case .images(let kept) = try docker.ask(.build(.look)) { cache = kept }
    for stage in stages { try resolve(stage, &docker) }
    try progress.load(context, folder, &docker)
    for stage in stages {
      let image = try carryOut(stage, variables, isOnly: stages.count == 1, &docker)
      self.stages.append((stage.name, image))
    }
    guard var image = self.stages.last?.image else {
      throw .failure("ERROR: failed to build: failed to solve: no stages")
    }
    if !labels.isEmpty {
      var configuration = image.configuration
      configuration.labels = configuration.labels.merging(labels)
      image = DockerImage(layers: image.layers, configuration, base: image.base)
    }
    if case .image(let kept) = try docker.ask(.commitImage(image, tags: tags)) { image = kept }
    progress.export(image, tags, &docker)
    return image
  }

  private func split(target: String) throws(Halt) -> ([Stage], BuildVariables) {
    var variables = BuildVariables()
    var stages: [Stage] = []
    for instruction in dockerfile.instructions {
      if instruction.name == "FROM" {
        let words = variables.expand(instruction.text).split(separator: " ").map(String.init)
        let isNamed = words.count == 3 && words[1].lowercased() == "as"
        guard words.count == 1 || isNamed else {
          throw failure(
            "dockerfile parse error on line \(instruction.line): FROM requires either one or three arguments"
          )
        }
        stages.append(
          Stage(
            start: instruction, name: isNamed ? words[2] : String(stages.count), base: words[0]))
      } else if stages.isEmpty {
        let (name, value) = OrderFlags.pair(instruction.text)
        variables.arguments.append((name, given.first { $0.0 == name }?.1 ?? value))
      } else {
        stages[stages.count - 1].steps.append(instruction)
      }
    }
    guard !target.isEmpty else { return (needed(stages), variables) }
    guard let place = stages.firstIndex(where: { $0.name == target }) else {
      throw failure("target stage \"\(target)\" could not be found")
    }
    return (needed(Array(stages[...place])), variables)
  }

  /// The last stage and those that it takes something from; others are not built.
  private func needed(_ stages: [Stage]) -> [Stage] {
    var wanted = [stages.count - 1]
    for place in stages.indices.reversed() where wanted.contains(place) {
      let sources = stages[place].steps.compactMap { $0.flag("from") } + [stages[place].base]
      for source in sources {
        if let other = stages[..<place].firstIndex(where: { $0.name == source }) {
          wanted.append(other)
        }
        if let number = Int(source), number < place { wanted.append(number) }
      }
    }
    return stages.indices.filter(wanted.contains).map { stages[$0] }
  }

  func failure(_ text: String) -> Halt {
    .failure("ERROR: failed to build: failed to solve: \(text)")
  }

  // MARK: Stages

  /// A build behind one of its steps.
  private struct FinishedStep: Sendable {
    let builder: Builder
    let image: DockerImage
    let variables: BuildVariables
    let number: Int
  }

  private mutating func carryOut(
    _ stage: Stage, _ global: BuildVariables, isOnly: Bool, _ docker: inout DockerClient
  ) throws(Halt) -> DockerImage {
    let comesFromImage =
      stage.base != "scratch" && !stages.contains { $0.name == stage.base }
    let total =
      stage.steps.filter { ["RUN", "COPY", "ADD", "WORKDIR"].contains($0.name) }.count
      + (comesFromImage ? 1 : 0)
    var number = comesFromImage ? 1 : 0
    func label(_ text: String) -> String {
      let name = isOnly ? "" : (Int(stage.name) == nil ? "" : "stage-") + stage.name + " "
      let padding = String(repeating: " ", count: String(total).count - String(number).count)
      return "[\(name)\(padding)\(number)/\(total)] \(text)"
    }
    var image = try base(of: stage, label, &docker)
    var variables = BuildVariables()
    variables.environment = image.configuration.environment.map(OrderFlags.pair)
    for step in stage.steps {
      // A build runs again at each answer; it then goes on behind the steps that are done.
      let start = docker.system.beginPart()
      defer { docker.system.endPart() }
      if let done = docker.system.keptOutcome() as? FinishedStep {
        (self, image, variables, number) = (done.builder, done.image, done.variables, done.number)
        continue
      }
      switch step.name {
      case "ARG":
        for (name, value) in BuildVariables.pairs(
          step.text.contains("=") ? step.text : step.text + "=")
        {
          let outer = global.arguments.first { $0.name == name }?.value
          let own =
            given.first { $0.0 == name }?.1
            ?? (value.isEmpty ? outer ?? "" : variables.expand(value))
          variables.arguments.append((name, own))
        }
      case "RUN", "COPY", "ADD", "WORKDIR":
        number += 1
        let title = label(step.title.replacing("\n", with: " "))
        let before = image
        do throws(Halt) { image = try layer(step, on: image, variables, title, &docker) } catch {
          // The steps before a failing one are cached, so that they are not run again.
          if case .exit = error { _ = try docker.ask(.build(.keep(before))) }
          throw error
        }
      default: image = note(step, on: image, &variables, docker.system.now())
      }
      docker.system.keep(
        FinishedStep(builder: self, image: image, variables: variables, number: number),
        ofPartFrom: start)
    }
    _ = try docker.ask(.build(.keep(image)))
    return image
  }
}
