import Console
import Resources
import Simulation
import Tree

/// A question or task as its file has it: each learner's seed makes another one of it.
package struct Template: Sendable {
  package let id: String
  /// The lesson that it belongs to.
  package let lesson: String
  /// The lesson's step where the answer can be found; empty where there is none yet.
  package let step: String
  /// The exam topic of a task; empty for questions.
  package let topic: String
  private let entry: Entry
  /// Worlds of the file that its questions name.
  private let worlds: Entry?
  private let files: LessonFiles

  package var line: Int? { entry.line }
  package var file: String { entry.file.path }
  var location: String { entry.file.location }
  var fileValue: Value { entry.file.root.value }

  init(
    _ entry: Entry, lesson: String, topic: String = "", worlds: Entry?, _ files: LessonFiles
  ) throws(LessonProblem) {
    id = try entry.required("id").identifier()
    self.lesson = try entry["lesson"]?.identifier() ?? lesson
    step = try entry["step"]?.identifier() ?? (lesson == "imported" ? entry.categoryTopic : "")
    self.topic = topic
    self.entry = entry
    self.worlds = worlds
    self.files = files
  }

  func problem(_ message: String) -> LessonProblem { entry.problem("\(id): \(message)") }

  /// The random generator for one learner's question: different for each question, the same each time it is asked.
  func random(seed: UInt64) -> Random {
    var hash = TextHash()
    hash.mix(id)
    return Random(seed: seed).derived(UInt64(bitPattern: Int64(hash.value)))
  }

  /// The entry and the world with the learner's variables in place.
  func filled(seed: UInt64) throws(LessonProblem) -> (entry: Entry, world: LessonStart?) {
    // Imported text is literal.
    guard entry["grading"] == nil else { return (entry, nil) }
    var random = random(seed: seed)
    let variables = try Variables(entry["vars"], seed: random.next())
    let filled = Entry(value: variables.filled(entry.value), path: entry.path, file: entry.file)
    if let name = Variables.unknownName(in: filled.value) {
      throw problem("undefined variable <\(name)>; define it in vars")
    }
    guard var world = filled["world"] else { return (filled, nil) }
    if let name = world.value.string, let known = worlds?[name] {
      world = Entry(value: variables.filled(known.value), path: known.path, file: known.file)
      if let name = Variables.unknownName(in: world.value) {
        throw problem("undefined variable <\(name)> in the world; define it in vars")
      }
    }
    var start = try LessonStart(world, folder: folder, files)
    start.lines += try filled["before"]?.lines() ?? []
    return (filled, start)
  }

  /// The number of the lesson's folder; nil for what belongs to none.
  var number: Int? { Int(folder.prefix { $0 != "-" }) }

  private var folder: String {
    entry.file.path.split(separator: "/").dropLast().joined(separator: "/")
  }
}
