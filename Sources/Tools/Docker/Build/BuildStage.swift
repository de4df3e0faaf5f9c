import Cluster

/// The part of a Dockerfile from one FROM to the next.
struct BuildStage {
  let start: DockerfileInstruction
  /// In lowercase; `stage-N` if the Dockerfile gives none.
  let name: String
  let base: String
  let platform: String?
  var steps: [DockerfileInstruction] = []
  /// Nil until the stage is built.
  var result: BuildPosition?

  init(_ start: DockerfileInstruction, index: Int, _ lexer: DockerfileLexer) throws(DockerfileError)
  {
    let words = start.list
    self.start = start
    name = words.count == 3 ? words[2].lowercased() : "stage-\(index)"
    base = try lexer.expand(words[0])
    platform = try start.flag("platform").map(lexer.expand)
    if base.isEmpty { throw DockerfileError("base name (\(words[0])) should not be blank") }
  }
}

/// The in-progress state of a build stage.
struct BuildPosition {
  /// The stage's index in the Dockerfile.
  let stage: Int
  /// The image that the steps so far have produced.
  var image: DockerImage
  var state: StageState
  /// The stage's name in the progress display; empty if it is the only one.
  let label: String
  /// The number of the current step, as in `[2/5]`.
  var number: Int = 0
  /// The number of steps that the progress display shows for this stage.
  let total: Int
  /// The finished steps that change files.
  var steps: [BuildStep] = []

  func title(_ text: String) -> String {
    let padding = String(repeating: " ", count: max(0, String(total).count - String(number).count))
    return "[\(label.isEmpty ? "" : label + " ")\(padding)\(number)/\(total)] \(text)"
  }

  mutating func add(_ layer: DockerLayer) {
    image = DockerImage(layers: image.layers + [layer], state.configuration, base: image.base)
  }
}
