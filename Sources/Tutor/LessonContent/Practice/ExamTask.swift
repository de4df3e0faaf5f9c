import Console
import CourseFormat
import Messages
import Scoring
import Timeline

/// An exam task with the variables and faults that one candidate's seed has picked.
///
/// It is instantiated from a `Template`, the task's YAML. A fault is a defect that is injected into
/// the task's world for the candidate to repair.
package struct ExamTask: Sendable {
  package let id: String
  package let topic: String
  package let links: StudyLinks
  /// The full title. It can give away a diagnosis, so only the report and lists of all tasks show
  /// it.
  package let title: Text
  /// The title during the exam.
  package let label: Text
  /// The task's weight relative to the other tasks.
  package let weight: Int
  package let ask: Prose
  package let assignment: TaskSpec
  /// The explanation for a candidate who missed something.
  package let explanation: Prose
  /// The injected faults, which the seed picked or the task's ID named.
  package let faults: [Fault]
  /// The faults among which the seed chooses.
  package let faultIDs: [String]
  package let world: LessonStart
  package let line: Int?

  package init(_ template: Template, seed: UInt64) throws(LessonProblem) {
    // `wording` is set only for a task that combines two faults, and overrides the title and text.
    let (entry, world, faults, wording) = try template.filled(seed: seed)
    try entry.only(
      "id", "lesson", "vars", "world", "before", "title", "weight", "ask", "marks", "solution",
      "others", "attempts", "explain", "full", "label", "faults", "symptom", "object", "step",
      "study", "fails", "countsHeader", "waive")
    guard let world else { throw template.problem("a task needs a world") }
    id = template.id
    topic = template.topic
    links = try template.links.with(faults: faults)
    line = (wording ?? entry).line
    self.world = world
    title = try (wording ?? entry).required("title").bothLanguages()
    let hasFaults: Bool = !faults.isEmpty || !template.faults.isEmpty
    faultIDs = template.variant.fault == nil ? template.faults.map(\.id) : []
    self.faults = try faults.mapping { fault throws(LessonProblem) in try Fault(fault, of: entry) }
    let isFull: Bool = try entry["full"]?.flag() ?? false
    // A small task's title could hint at its solution, so by default it has no label.
    label =
      try (wording ?? entry)["label"]?.bothLanguages() ?? (isFull || hasFaults ? title : Text.none)
    weight = try entry.required("weight").integer(in: 1...20)
    let ownAsk: Entry? = wording?["ask"] == nil ? nil : wording
    ask = try Prose((ownAsk ?? entry).required("ask"))
    assignment = try TaskSpec(
      entry, faults: faults, hasFaults: hasFaults, isGuarded: template.isGuarded,
      guardsSettings: template.guardsSettings)
    explanation = try entry["explain"].mapping(Prose.init) ?? .empty
  }

  package var lesson: String { links.main.lesson }
  /// Empty if the task names none.
  package var step: String { links.main.step }

  /// The task's cluster, at a prompt that has `k` for kubectl, as the real exams' terminals do.
  package func beginning(seed: UInt64, _ language: Language) -> Console {
    var console = world.console(seed: seed, language)
    console.remember { $0.aliases["k"] = "kubectl" }
    console.timeline = Timeline(console.world)
    return console
  }
}
