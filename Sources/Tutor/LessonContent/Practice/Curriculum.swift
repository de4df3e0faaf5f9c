import CourseFormat
import Messages
import Scoring

/// A certification exam's outline in `practice.yaml`: weighted domains, or a plain list of topics.
package struct Curriculum: Sendable {
  package struct Domain: Sendable {
    package let id: String
    package let name: Text
    /// The domain's share of the exam, in percent.
    package let weight: Int
    package let competencies: [Competency]
    /// An exam with three or more tasks from this domain includes at least one of these.
    package let oneOf: [String]

    package func contains(task id: String) -> Bool {
      competencies.contains { $0.tasks.contains(id) }
    }
  }

  package struct Competency: Sendable {
    package let name: String
    /// The steps that teach it.
    package let steps: [StudyLink]
    /// The IDs of the tasks that test it.
    package let tasks: [String]
    /// The part of the competency that is not simulated.
    package let unsimulated: String?
    package let line: Int?
  }

  package let id: String
  /// The topics that tasks are drawn from in rotation; empty if the exam has domains.
  package let topics: [String]
  package let domains: [Domain]
  /// The IDs of the tasks with `full: true`, which are as large as real ones and fill most of an
  /// exam.
  package let fullTasks: Set<String>

  init(_ entry: Entry, topics known: [Practice.Topic], tasks templates: [Template])
    throws(LessonProblem)
  {
    let tasks: Set<String> = Set(templates.map(\.id))
    fullTasks = Set(templates.filter { $0.entry["full"]?.value == true }.map(\.id))
    try entry.only("id", "topics", "domains")
    id = try entry.required("id").identifier()
    guard let list = entry["domains"] else {
      topics = try entry.required("topics").lines()
      domains = []
      if let name = topics.first(where: { name in !known.contains { $0.id == name } }) {
        throw entry.problem("unknown topic \(name)")
      }
      return
    }
    guard entry["topics"] == nil else { throw entry.problem("use either topics or domains") }
    var domains: [Domain] = []
    for item in try list.list() {
      let domain = try Domain(item, tasks: tasks)
      guard !domains.contains(where: { $0.id == domain.id }) else {
        throw item.problem("duplicate domain \(domain.id)")
      }
      for task in domain.competencies.flatMap(\.tasks) {
        guard let other = domains.first(where: { $0.contains(task: task) }) else { continue }
        throw item.problem("the task \(task) is already in the domain \(other.id)")
      }
      domains.append(domain)
    }
    let total = domains.reduce(0) { $0 + $1.weight }
    guard total == 100 else { throw list.problem("the weights add up to \(total), not 100") }
    topics = []
    self.domains = domains
  }

  package func domain(ofTask id: String) -> Domain? { domains.first { $0.contains(task: id) } }
}

extension Curriculum.Domain {
  fileprivate init(_ entry: Entry, tasks known: Set<String>) throws(LessonProblem) {
    try entry.only("id", "name", "weight", "competencies", "oneOf")
    oneOf = try entry["oneOf"]?.lines() ?? []
    id = try entry.required("id").identifier()
    name = try entry.required("name").bothLanguages()
    weight = try entry.required("weight").integer(in: 1...100)
    competencies = try entry.required("competencies").list().mapping { item throws(LessonProblem) in
      try item.only("name", "steps", "tasks", "unsimulated")
      let tasks = try item["tasks"]?.lines() ?? []
      if let task = tasks.first(where: { !known.contains($0) }) {
        throw item.problem("unknown task \(task)")
      }
      let unsimulated = try item["unsimulated"]?.string()
      guard !tasks.isEmpty || unsimulated != nil else {
        throw item.problem("list the tasks that test it, or give the reason in unsimulated")
      }
      let steps: [StudyLink] = try (item["steps"]?.lines() ?? []).mapping {
        reference throws(LessonProblem) in
        let parts: [String] = reference.split(separator: "/").map(String.init)
        guard parts.count == 2 else {
          throw item.problem("steps: expected LESSON/STEP, not \(reference)")
        }
        return StudyLink(lesson: parts[0], step: parts[1])
      }
      return Curriculum.Competency(
        name: try item.required("name").string(), steps: steps, tasks: tasks,
        unsimulated: unsimulated, line: item.line)
    }
    guard competencies.contains(where: { !$0.tasks.isEmpty }) else {
      throw entry.problem("a domain needs at least one task")
    }
    if let task = oneOf.first(where: { !contains(task: $0) }) {
      throw entry.problem("oneOf: the task \(task) is not in this domain")
    }
  }
}
