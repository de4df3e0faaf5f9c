import ArgumentParser
import Console
import Lessons
import Resources
import Terminal
import Transcripts

/// `kubestep interview`: questions as an interviewer asks them.
struct InterviewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "interview", abstract: "Questions as an interviewer asks them.",
    discussion:
      "In the order of the interview text, or shuffled by --seed; what was weak, or was never asked, comes first."
  )

  @Argument(help: "A lesson, by id or number, if you want only what is asked about it.")
  var lesson: String?
  @Option(help: "How many questions.") var count: Int = 100
  @Option(help: "The seed of their order.") var seed: UInt64?
  @Option(help: "Whose answers they are.") var learner: String?
  @Option(help: "en or zh-Hans.") var lang: String?
  @Option(help: "Record the session to a file.") var record: String?
  @Option(help: "The folder of the lessons.") var lessons: String?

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
          status: 2,
          message: Text(
            "kubestep interview: there is no lesson \(name); kubestep lessons lists them",
            "kubestep interview：没有课程 \(name)；kubestep lessons 可列出全部课程")[language])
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
