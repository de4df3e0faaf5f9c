import ArgumentParser
import Console
import Lessons
import Resources
import Terminal
import Transcripts
import Tree

/// `kubestep interview`: questions as an interviewer asks them.
struct InterviewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "interview", abstract: localized("Practice interview questions.", "练习面试题。"),
    discussion: localized(
      "A typed answer is compared with the key points by a keyword match, which you can correct. Questions that you answered poorly or have not seen come first. Otherwise the order is fixed, unless you set --seed.",
      "输入的回答会与要点做关键词匹配，结果可以更正。优先提问掌握不牢和尚未练过的题。其余按固定顺序提问，可用 --seed 打乱。")
  )

  @Argument(
    help: .localized(
      "Lessons (ID or number), question IDs or topics. Default: all questions.",
      "课程（ID 或编号）、题目 ID 或主题。默认为全部题目。", valueName: "subject"))
  var subjects: [String] = []
  @Option(
    name: .customLong("id"),
    help: .localized(
      "Select this question, even if a lesson has the same ID. Repeatable.",
      "按 ID 选题，即使有同名的课程。可以重复使用。", valueName: "question"))
  var ids: [String] = []
  @Flag(help: .localized("List the questions and exit.", "列出题目后退出。")) var list: Bool = false
  @Flag(help: .localized("With --list, print JSON.", "与 --list 一起使用，输出 JSON。"))
  var json: Bool = false
  @Option(
    help: .localized(
      "Print a revision sheet and exit. The format is markdown.", "输出复习提纲后退出，格式为 markdown。",
      valueName: "format"))
  var export: String?
  @Option(help: .localized("Maximum number of questions.", "题目数量上限。")) var count: Int?
  @Option(help: .localized("Shuffle the questions with this random seed.", "用此随机种子打乱题目顺序。"))
  var seed: UInt64?
  @Option(
    help: .localized(
      "Learner ID. Each learner has separate progress.", "学习者 ID，各学习者的进度分别保存。", valueName: "id"))
  var learner: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @Option(help: .record) var record: String?
  @Option(help: .lessons) var lessons: String?

  mutating func run() throws {
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
  }

  @MainActor private func start() throws {
    try reading.apply()
    let language = try Languages.chosen(lang)
    if let export, !["markdown", "md"].contains(export) {
      throw Leave(unknown: Text("export format", "导出格式"), export, choices: ["markdown"])
    }
    if export != nil, list || json {
      throw Leave(
        Text(
          "--export cannot be combined with --list or --json", "--export 不能与 --list 或 --json 同时使用"))
    }
    if json, !list { throw Leave(Text("--json needs --list", "--json 需要与 --list 一起使用")) }
    let factory = SessionFactory(lessons: lessons)
    let classroom = try factory.classroom()
    let profile = TerminalProfile.current()
    let isReading = list || export != nil
    let memory = MemoryFile(
      learner, isKept: !isReading && (profile.isInputTerminal || learner != nil))
    let questions = try selection(in: classroom, memory.memory)
    if isReading {
      let sheet = InterviewSheet(questions, course: classroom.course, language: language)
      if json { return Output.write(sheet.tree.json(escapingHTML: false) + "\n") }
      return Output.write(list ? sheet.list : sheet.markdown)
    }
    var setup = SessionFactory.setup(chosen: questions.map(\.id), isPaced: profile.isInputTerminal)
    setup["marking"] = .string(Interview.Marking.keywords.rawValue)
    var start = SessionStart(
      kind: "interview",
      setup: setup,
      surroundings: .ofLesson(profile, language, completed: []), seed: seed ?? 1)
    start.learner = learner ?? ""
    let driver = try PracticeOpening(
      factory: factory, profile: profile, start: start, record: record
    ).begin()
    driver.afterLine = { session in
      memory.take(session.items.filter { $0.attempts > 0 }.map { ("interview/" + $0.id, $0.score) })
    }
    driver.run(historyName: "interview.history")
  }

  /// The questions that the arguments name, in the order in which they are asked.
  @MainActor private func selection(
    in classroom: Classroom, _ memory: ReviewMemory
  ) throws -> [InterviewQuestion] {
    let (practice, today) = (try classroom.practice(for: "interview"), MemoryFile.today)
    let all = try PracticeFiles.reading { () throws(LessonProblem) in
      try practice.interviewQuestions(seed: seed, memory: memory, today: today)
    }
    if let id = ids.first(where: { id in !all.contains { $0.id == id } }) {
      throw Leave(
        Text(
          "unknown question \(id); kubestep interview --list shows the IDs",
          "没有题目 \(id)；用 kubestep interview --list 查看题目 ID"))
    }
    var chosen = Set(ids)
    for name in subjects {
      var found = all.filter { $0.id == name }
      if found.isEmpty { found = all.filter { $0.topics.contains(name) } }
      let lessonIDs = classroom.course.present.map(\.id)
      if found.isEmpty || lessonIDs.contains(name) {
        guard let lesson = classroom.course.find(name) else {
          throw Leave(
            unknown: Text("lesson, question or topic", "课程、题目或主题"), name, choices: lessonIDs)
        }
        found = try PracticeFiles.reading { () throws(LessonProblem) in
          try practice.about(lesson.id, of: all)
        }
      }
      chosen.formUnion(found.map(\.id))
    }
    let selected = all.filter { chosen.isEmpty || chosen.contains($0.id) }
    return Array(selected.prefix(max(1, count ?? selected.count)))
  }
}
