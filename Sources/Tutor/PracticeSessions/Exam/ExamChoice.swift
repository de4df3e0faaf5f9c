import CourseFormat
import LessonContent
import Messages
import Scoring
import Simulation
import Tree

/// Chooses the tasks of a practice exam from the course's bank of tasks (`Practice`). A `Curriculum`
/// describes an exam such as the CKA, either as weighted domains or as a plain list of topics.
extension Practice {
  /// The first of the topics that names an exam with weighted domains.
  package func curriculum(among topics: [String]) -> Curriculum? {
    topics.lazy.compactMap { topic in
      exams.first { $0.id == topic.lowercased() && !$0.domains.isEmpty }
    }.first
  }

  /// Replaces each exam that is a plain list of topics with those topics. An empty list selects the
  /// default topics.
  private func expanded(_ topics: [String]) -> [String] {
    guard !topics.isEmpty else { return defaultTopics }
    return topics.flatMap { topic in
      exams.first { $0.id == topic.lowercased() && $0.domains.isEmpty }?.topics ?? [topic]
    }
  }

  /// The IDs of the tasks that belong to an exam, a domain (`cka/storage`), a topic or a lesson,
  /// or the ID of one task or fault.
  func taskIDs(in topic: String) -> [String] {
    let word = topic.lowercased()
    let domains = exams.flatMap { exam in
      exam.domains.filter { word == exam.id || word == exam.id + "/" + $0.id }
    }
    let ids: [String] = tasks.filter { task in
      [task.topic, task.id].contains(topic)
        || task.lesson == topic && defaultTopics.contains(task.topic)
        || domains.contains { $0.contains(task: task.id) }
    }.map(\.id)
    return ids.isEmpty && task(topic) != nil ? [topic] : ids
  }

  /// Chooses an exam's tasks from each topic in turn; nil if a topic is unknown.
  ///
  /// - Parameter history: nil for a draw that depends only on the seed.
  package func chooseTasks(
    topics: [String] = [], count: Int, seed: UInt64, history: ExamHistory? = nil
  ) -> [String]? {
    var pools = expanded(topics).map { topic in
      curriculum(among: [topic])?.draw(count: count, seed: seed, history: history)
        ?? taskIDs(in: topic)
    }
    guard !pools.contains([]) else { return nil }
    var random = Random(seed: seed).derived(3)
    let history: ExamHistory = history ?? ExamHistory()
    // With a history, shuffle each pool, order it by past results, and draw from its front.
    if !history.isEmpty {
      pools = pools.map { pool in
        history.ordered(pool.map { (random.next(), $0) }.sorted(by: <).map(\.1))
      }
    }
    var chosen: [String] = []
    while chosen.count < count, pools.contains(where: { !$0.isEmpty }) {
      for index in pools.indices where !pools[index].isEmpty && chosen.count < count {
        let id = pools[index].remove(at: history.isEmpty ? random.below(pools[index].count) : 0)
        if !chosen.contains(id) { chosen.append(id) }
      }
    }
    return chosen
  }

  /// The tasks that `exam --list` shows; nil if a topic is unknown.
  package func list(topics: [String] = [], seed: UInt64) throws(LessonProblem) -> [ExamTask]? {
    let groups = (topics.isEmpty ? self.topics.map(\.id) : expanded(topics)).map(taskIDs)
    guard topics.isEmpty || !groups.contains([]) else { return nil }
    let selected = Set(groups.joined())
    let all: [Template] = tasks.flatMap { [$0] + $0.faults }
    return try all.filter { selected.contains($0.id) }.mapping { template throws(LessonProblem) in
      try ExamTask(template, seed: seed)
    }
  }

  /// The name under which a task is reported: its domain in the exam, or else its topic.
  package func area(of task: ExamTask, in curriculum: Curriculum?) -> Text {
    curriculum?.domain(ofTask: task.id)?.name ?? topics.first { $0.id == task.topic }?.name
      ?? Text(task.topic, task.topic)
  }
}

extension ExamTask {
  package var summary: Value {
    [
      "id": .string(id), "topic": .string(topic), "weight": .int(Int64(weight)),
      "title": ["en": .string(title.english), "zh-Hans": .string(title.chinese)],
      "faults": .array(faultIDs.map(Value.string)), "lesson": .string(lesson),
      "step": .string(step), "study": links.all.tree,
    ]
  }
}
