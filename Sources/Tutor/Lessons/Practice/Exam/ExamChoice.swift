import Resources
import Simulation
import Tree

extension Practice {
  /// Chooses the tasks of an exam: spread over the topics, as the real ones are; nil where a topic means nothing.
  ///
  /// - Parameter topics: topics, real exams (`cka`), lessons, or single tasks.
  package func setTasks(topics: [String] = [], count: Int, seed: UInt64) -> [String]? {
    let named = topics.flatMap { topic in
      exams.first { $0.id == topic.lowercased() }?.topics ?? [topic]
    }
    let wanted = topics.isEmpty ? self.topics.map(\.id) : named
    var heaps = wanted.map { topic in
      tasks.filter { [$0.topic, $0.id, $0.lesson].contains(topic) }.map(\.id)
    }
    guard !heaps.contains([]) else { return nil }
    var random = Random(seed: seed).derived(3)
    var chosen: [String] = []
    while chosen.count < count, heaps.contains(where: { !$0.isEmpty }) {
      for place in heaps.indices where !heaps[place].isEmpty && chosen.count < count {
        let id = heaps[place].remove(at: random.below(heaps[place].count))
        if !chosen.contains(id) { chosen.append(id) }
      }
    }
    return chosen
  }

  /// The tasks that `exam --list` shows.
  package func list(seed: UInt64) throws(LessonProblem) -> [ExamTask] {
    try tasks.mapping { template throws(LessonProblem) in try ExamTask(template, seed: seed) }
  }
}

extension ExamTask {
  package var summary: Value {
    [
      "id": .string(id), "topic": .string(topic), "weight": .int(Int64(weight)),
      "title": ["en": .string(title.english), "zh-Hans": .string(title.chinese)],
    ]
  }
}
