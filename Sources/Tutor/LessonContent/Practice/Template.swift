import Answers
import Cluster
import CourseFormat
import Judging
import Simulation
import Tree

/// A quiz question or exam task as written in its file. A learner's seed picks its variables and
/// faults, which turns it into a `QuizQuestion` or an `ExamTask`.
///
/// A fault is a defect that can be injected into a task's world. A combination is a task that
/// injects two faults of another task, which is called its application.
package struct Template: Sendable {
  /// Which of a task's faults its world has.
  package enum Variant: Sendable {
    /// The seed picks the faults, if the task has any.
    case seeded
    case fixed(Entry)
    case pair([Entry])
    case healthy

    package var fault: Entry? { if case .fixed(let fault) = self { fault } else { nil } }
  }

  /// The ID of the question or task, or that of its fixed fault.
  package private(set) var id: String
  package private(set) var variant: Variant = .seeded
  /// The lesson that it belongs to.
  package let lesson: String
  /// The step that it belongs to, which is also a quiz topic; empty if it names none.
  package let step: String
  package let links: StudyLinks
  /// The exam topic of a task; empty for questions.
  package private(set) var topic: String
  /// Set for a task with two faults, whose `entry` is that of its application.
  package private(set) var combination: Combination?
  package let entry: Entry
  /// The file's `worlds` mapping, whose worlds a question can refer to by name.
  private let worlds: Entry?
  private let files: LessonFiles

  /// The YAML that defines `id`: the combination, the fixed fault, or else the item itself.
  package var ownEntry: Entry { combination?.entry ?? variant.fault ?? entry }
  package var line: Int? { ownEntry.line }
  package var file: String { entry.file.path }
  /// The release of the course, for a question without a world.
  var release: Release { files.release }
  var isGuarded: Bool { files.isGuarded }
  var guardsSettings: Bool { files.guardsSettings }
  package var location: String { ownEntry.file.location }
  /// True if a quiz draws the question only when it names the question or its lesson.
  package var isOnRequest: Bool { fileValue["onRequest"] == true }
  var fileValue: Value { entry.file.root.value }

  init(
    _ entry: Entry, lesson: String, topic: String = "", worlds: Entry?, _ files: LessonFiles
  ) throws(LessonProblem) {
    id = try entry.required("id").identifier()
    self.lesson = try entry["lesson"]?.identifier() ?? lesson
    step = try entry["step"]?.identifier() ?? (lesson == "imported" ? entry.categoryTopic : "")
    links = try StudyLinks(entry, lesson: self.lesson)
    self.topic = topic
    self.entry = entry
    self.worlds = worlds
    self.files = files
    for fault in try entry["faults"]?.list() ?? [] { _ = try fault.required("id").identifier() }
  }

  /// The task once for each of its faults, under the fault's ID.
  package var faults: [Template] {
    guard combination == nil else { return [] }
    return (entry["faults"]?.items ?? []).map { fault in
      var template: Template = self
      template.id = fault.value["id"]?.brief ?? fault.path
      template.variant = .fixed(fault)
      return template
    }
  }

  /// A task with `combines`, joined with the application that it names.
  func combined(among tasks: [Template]) throws(LessonProblem) -> Template {
    let name: Entry = try entry.required("combines")
    let applicationID: String = try name.identifier()
    guard var template = tasks.first(where: { $0.id == applicationID && !$0.faults.isEmpty }) else {
      throw name.problem("expected the ID of a task with faults")
    }
    template.combination = try Combination(entry, of: template)
    template.id = id
    template.topic = topic
    return template
  }

  /// The task once for each of its pairs of faults.
  package var pairs: [Template] {
    (combination?.pairs ?? []).map { pair in
      var template: Template = self
      template.variant = .pair(pair)
      return template
    }
  }

  /// The ID for messages, with the faults of a fixed pair.
  package var name: String {
    guard case .pair(let faults) = variant else { return id }
    return id + " (" + faults.map { $0.value.text("id") }.joined(separator: ", ") + ")"
  }

  /// The task without any of its faults.
  package var healthy: Template {
    var template: Template = self
    template.variant = .healthy
    return template
  }

  func problem(_ message: String) -> LessonProblem {
    ownEntry.problem("\(id): \(message)")
  }

  /// The random generator for one learner's question: different for each question, the same each time it is asked.
  func random(seed: UInt64) -> Random {
    var hash = TextHash()
    // A fixed fault uses its task's ID, so that all of the task's faults get the same variables.
    hash.mix(variant.fault == nil ? id : entry.value["id"]?.brief ?? id)
    return Random(seed: seed).derived(UInt64(bitPattern: Int64(hash.value)))
  }

  /// Substitutes the seed's variables and injects its faults.
  /// - Returns: the item's YAML, its world, the picked faults, and for a combination, the YAML that
  ///   has its title and question.
  package func filled(seed: UInt64) throws(LessonProblem) -> (
    entry: Entry, world: LessonStart?, faults: [Entry], wording: Entry?
  ) {
    // Imported text is literal.
    guard entry["grading"] == nil else { return (entry, nil, [], nil) }
    var (variables, faults): (Variables, [Entry]) = try picks(seed: seed)
    // Apply each fault's text replacement. Only exam tasks, which have a topic, can have faults.
    var task: Entry = topic.isEmpty ? entry : try Fault.task(entry, with: faults.first)
    for fault in faults.dropFirst() { task = try Fault.task(task, with: fault) }
    let filled: Entry = variables.filled(task)
    faults = faults.map { variables.filled($0) }
    let wording: Entry? = combination.map { variables.filled($0.entry) }
    for part in [filled] + faults { try checkNames(in: part, variables) }
    if let wording { try checkNames(in: wording, variables) }
    // Build the world, and append the task's and then the faults' setup commands.
    guard var world = filled["world"] else { return (filled, nil, faults, wording) }
    if let name = world.value.string, let known = worlds?[name] {
      world = variables.filled(known)
      try checkNames(in: world, variables)
    }
    var start = try LessonStart(world, folder: folder, files)
    start.lines += try filled["before"]?.lines() ?? []
    for fault in faults { start.lines += try fault["before"]?.lines() ?? [] }
    return (filled, start, faults, wording)
  }

  package typealias Choices = (values: [String], faults: [String])

  /// The variable values and fault IDs that a seed picks. It is cheaper than `filled`, and ignores
  /// problems.
  package func choices(seed: UInt64) -> Choices {
    guard let (variables, faults) = try? picks(seed: seed) else { return ([], []) }
    return (variables.values.map(\.text), faults.map { $0.value.text("id") })
  }

  private func picks(seed: UInt64) throws(LessonProblem) -> (Variables, faults: [Entry]) {
    var random: Random = random(seed: seed)
    var variables = try Variables(entry["vars"], seed: random.next())
    let faultSeed: UInt64 = random.next()
    let faults: [Entry] = chosenFaults(&random)
    for (index, fault) in faults.enumerated() {
      try variables.add(fault["vars"], seed: faultSeed &+ UInt64(index))
    }
    return (variables, faults)
  }

  private func chosenFaults(_ random: inout Random) -> [Entry] {
    switch variant {
    case .healthy: return []
    case .fixed(let fault): return [fault]
    case .pair(let faults): return faults
    case .seeded:
      let all: [[Entry]] = combination?.pairs ?? (entry["faults"]?.items ?? []).map { [$0] }
      return all.isEmpty ? [] : all[random.below(all.count)]
    }
  }

  /// The question's listed phrases with the learner's variables in place.
  func phrases(seed: UInt64) throws(LessonProblem) -> [ListedPhrases] {
    var random: Random = random(seed: seed)
    let variables = try Variables(entry["vars"], seed: random.next())
    return try PhraseFile(folder: folder, in: files)[.questions, id].map { listed in
      ListedPhrases(
        answer: variables.filled(listed.answer),
        phrases: listed.phrases.map { variables.filled($0) })
    }
  }

  /// True if a problem was logged in the item or its world, so that it cannot be run.
  package var isDamaged: Bool {
    entry.isDamaged || ownEntry.isDamaged
      || entry["world"]?.value.string.flatMap { worlds?[$0] }?.isDamaged == true
  }

  /// Reports each `<name>` that is left after the variables are in place.
  private func checkNames(in part: Entry, _ variables: Variables) throws(LessonProblem) {
    // Imported plain text is taken literally, and a name that needs quotes has its own message.
    guard part.value.object?.names != ["plain"], entry["vars"]?.isAmbiguous != true else { return }
    let names: [String] = variables.unknownNames(in: part.value.string ?? "")
    if !names.isEmpty {
      let list: String = names.map { "<\($0)>" }.joined(separator: ", ")
      let advice: String =
        names.lazy.compactMap(variables.name(resembling:)).first.map { "did you mean <\($0)>?" }
        ?? "define it in vars, or put it in backticks to show it as it is"
      try part.report("undefined variable \(list) in \(id); \(advice)")
    }
    for child in part.children { try checkNames(in: child, variables) }
  }

  /// The number that the folder's name starts with, such as 5 for `05-selectors`, if any.
  package var number: Int? { Int(folder.prefix { $0 != "-" }) }

  package var folder: String {
    entry.file.path.split(separator: "/").dropLast().joined(separator: "/")
  }
}
