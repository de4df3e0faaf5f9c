import ArgumentParser
import Console
import Lessons
import Resources
import Terminal
import Transcripts

/// `kubestep interview`: questions as an interviewer asks them.
struct InterviewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "interview", abstract: localized("Practice interview questions.", "练习面试题。"),
    discussion: localized(
      "Questions that you answered poorly or have not seen come first. Otherwise the order is fixed, unless you set --seed.",
      "优先提问掌握不牢和尚未练过的题。其余按固定顺序提问，可用 --seed 打乱。")
  )

  @Argument(
    help: .localized("Ask only about this lesson (ID or number).", "只问与这一课有关的题（课程 ID 或编号）。"))
  var lesson: String?
  @Option(help: .localized("Maximum number of questions.", "题目数量上限。")) var count: Int = 100
  @Option(help: .localized("Shuffle the questions with this random seed.", "用此随机种子打乱题目顺序。"))
  var seed: UInt64?
  @Option(
    help: .localized(
      "Learner ID. Each learner has separate progress.", "学习者 ID，各学习者的进度分别保存。", valueName: "id"))
  var learner: String?
  @Option(help: .language) var lang: String?
  @Option(help: .record) var record: String?
  @Option(help: .lessons) var lessons: String?

  mutating func run() throws {
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
  }

  @MainActor private func start() throws {
    let language = try Languages.chosen(lang)
    let factory = SessionFactory(lessons: lessons)
    let classroom = try factory.classroom()
    let practice = try classroom.practice()
    let topic = try lesson.map { name in
      guard let item = classroom.course.find(name) else {
        throw Leave(
          unknown: Text("lesson", "课程"), name, choices: classroom.course.present.map(\.id))
      }
      return item.id
    }
    let profile = TerminalProfile.current()
    let memory = MemoryFile(learner, isKept: profile.isInputTerminal || learner != nil)
    let (known, today) = (memory.memory, MemoryFile.today)
    let questions = try PracticeFiles.reading { () throws(LessonProblem) in
      let all = try practice.interviewQuestions(seed: seed, memory: known, today: today)
      return try practice.about(topic, of: all)
    }
    var start = SessionStart(
      kind: "interview",
      setup: SessionFactory.setup(
        chosen: questions.prefix(max(1, count)).map(\.id), isPaced: profile.isInputTerminal),
      surroundings: .ofLesson(profile, language, completed: []), seed: seed ?? 1)
    start.learner = learner ?? ""
    let driver = try PracticeOpening(
      factory: factory, profile: profile, start: start, record: record
    ).begin()
    driver.afterLine = { session in
      guard let interview = session as? Interview else { return }
      memory.take(interview.results.map { ("interview/" + $0.id, $0.score) })
    }
    driver.run(historyName: "interview.history")
  }
}
