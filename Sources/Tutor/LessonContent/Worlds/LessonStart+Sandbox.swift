import Cluster
import Console
import CourseFormat
import Scoring
import Tree

/// Loads and records the world of `kubestep sandbox`. A `LessonStart` is a decoded world file: the
/// machines and objects in `setup`, some `files`, and setup commands in `lines`.
extension LessonStart {
  package init(_ setup: WorldSetup) {
    self.init()
    self.setup = setup
  }

  /// Reads a world file or a `lesson.yaml` for the sandbox.
  package init(path: String, in files: LessonFiles) throws(LessonProblem) {
    try self.init(file: DataFile(path, in: files).root.worldMapping(), files)
    guard !setup.nodes.isEmpty || setup.laboratory != nil else {
      throw LessonProblem(files.location(of: path), nil, "nodes: expected at least one node")
    }
  }

  /// Decodes the self-contained form that `tree` produces. It opens no files.
  package init(recorded tree: Value) throws(LessonProblem) {
    let root: Entry = try DataFile("world", text: "{}").root
    var files = LessonFiles(isStrict: false) { _ in nil }
    // A recorded world has DNS only if it says so.
    files.hostedDNS = false
    try self.init(file: Entry(value: tree, path: "", file: root.file).worldMapping(), files)
  }

  /// The whole world in one value, for a transcript.
  package var tree: Value {
    var tree: Value = setup.tree
    if setup.age > 3_600 {
      tree["clock"] = nil
      tree["age"] = .int(setup.age)
    }
    tree["prompt"] = promptHost.map(Value.string)
    if !lines.isEmpty { tree["commands"] = .array(lines.map(Value.string)) }
    if !files.isEmpty { tree["files"] = Self.tree(of: files) }
    if !images.isEmpty { tree["images"] = .array(images.map(\.tree)) }
    let pages: [(String, Value)] = setup.pages.all.map { ($0.url, ["text": .string($0.text)]) }
    if !pages.isEmpty { tree["urls"] = .object(Fields(pages)) }
    return tree
  }

  static func tree(of files: [(path: String, text: String, isExecutable: Bool)]) -> Value {
    .array(
      files.map {
        ["path": .string($0.path), "text": .string($0.text), "executable": .bool($0.isExecutable)]
      })
  }

  /// A message for each invalid or missing object. A recorded world no longer knows its author's
  /// objects, so ask before recording it.
  package var objectProblems: [String] {
    objects.isEmpty ? [] : emptyConsole(setup).findings.setupProblems
  }

  /// Builds the sandbox's console.
  package func sandbox(_ settings: SessionSettings, isManual: Bool) -> Console {
    var console: Console = emptyConsole(setup)
    if !lines.isEmpty {
      console.prepare(with: lines)
      console.forgetLimitations()
      console.forgetCommands()
    }
    if !isManual { console.settings.typingTime = Console.sandboxTypingTime }
    console.settings.isManual = isManual
    console.settings.readsTakeNoTime = true
    console.settings.isSandbox = true
    console.settings.notesDifferences = true
    console.sessionSettings = settings
    return console
  }
}

extension Entry {
  fileprivate func worldMapping() throws(LessonProblem) -> Entry {
    guard !members.isEmpty else {
      throw problem("a world needs a mapping with base, nodes or machines")
    }
    return self
  }
}
