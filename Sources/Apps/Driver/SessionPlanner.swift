import AppSupport
import Assignments
import CourseFormat
import DiskReading
import LessonContent
import Messages
import PracticeSessions
import Scoring
import Terminal
import TranscriptFormat
import Tree

/// Turns what a learner asks for into the start of a session, for the terminal and the browser.
@MainActor
package struct SessionPlanner {
  package let factory: SessionFactory
  package let profile: TerminalProfile
  package let language: Language
  package let learner: String?

  package init(
    factory: SessionFactory, profile: TerminalProfile, language: Language, learner: String?
  ) {
    self.factory = factory
    self.profile = profile
    self.language = language
    self.learner = learner
  }

  package func start(_ kind: SessionMode, _ setup: Value, seed: UInt64) -> SessionStart {
    let settings: SessionSettings =
      kind == .sandbox ? SessionSettings(profile, language) : .ofLesson(profile, language)
    var start = SessionStart(kind: kind, setup: setup, settings: settings, seed: seed)
    start.learner = learner ?? ""
    return start
  }

  /// The IDs of a quiz's questions.
  package func questions(
    of practice: Practice, topics: [String], count: Int, seed: UInt64, _ memory: ReviewSchedule,
    onlyDue: Bool
  ) throws -> [String] {
    guard (1...1_000).contains(count) else {
      throw ExitError(option: "--count", outside: 1...1_000)
    }
    guard
      let chosen = practice.choose(
        topics: topics, count: count, seed: seed, memory: memory, today: ReviewFile.today,
        onlyDue: onlyDue)
    else {
      throw ExitError(
        unknown: Text("topic", "主题"), topics.joined(separator: " "), choices: practice.subjects)
    }
    return chosen
  }

  /// Returns the pool of questions for a quiz without topics.
  package func source(for practice: Practice) throws -> QuestionSource {
    QuestionSource(
      ReachedSteps(of: learner, in: try factory.loadedCourse(), language),
      subjects: practice.subjects)
  }

  package func interview(
    _ questions: [InterviewQuestion], marking: Interview.Marking, isPaced: Bool, seed: UInt64
  ) -> SessionStart {
    var setup: Value = SessionFactory.setup(chosen: questions.map(\.id), isPaced: isPaced)
    setup["marking"] = .string(marking.rawValue)
    let omitted: [String] = questions.flatMap(\.omitted)
    if !omitted.isEmpty { setup["omitted"] = .array(omitted.map(Value.string)) }
    return start(.interview, setup, seed: seed)
  }

  /// - Parameter adapts: true to prefer the tasks that the learner has missed or never tried.
  package func exam(
    topics: [String], tasks: Int, minutes: Int?, seed: UInt64, isPaced: Bool, adapts: Bool
  )
    throws -> SessionStart
  {
    let history: ExamHistory? =
      adapts ? try ProgressReport(factory, learner, language).exams.history : nil
    let practice: Practice = try factory.loadedCourse().practice(for: .exam)
    guard (1...100).contains(tasks) else { throw ExitError(option: "--tasks", outside: 1...100) }
    guard (1...1_440).contains(minutes ?? 1) else {
      throw ExitError(option: "--minutes", outside: 1...1_440)
    }
    guard
      let chosen = practice.chooseTasks(topics: topics, count: tasks, seed: seed, history: history)
    else {
      throw Self.unknownExamTopic(topics, practice)
    }
    var setup: Value = SessionFactory.setup(
      chosen: chosen, isPaced: isPaced,
      minutes: minutes ?? chosen.count * PracticeDefaults.minutesPerTask,
      curriculum: practice.curriculum(among: topics))
    setup["docs"] = true
    guard let history else { return start(.exam, setup, seed: seed) }
    // The tasks now depend on the history as well as the seed, so record the requested topics.
    setup["topics"] = .array(topics.map(Value.string))
    setup["repeated"] = .array(chosen.filter(history.contains).map(Value.string))
    return start(.exam, setup, seed: history.seed(varying: chosen, of: practice, from: seed))
  }

  package nonisolated static func unknownExamTopic(_ topics: [String], _ practice: Practice)
    -> ExitError
  {
    let exams = practice.exams.flatMap { exam in
      [exam.id] + exam.domains.map { exam.id + "/" + $0.id }
    }
    return ExitError(
      unknown: Text("topic", "主题"), topics.joined(separator: " "),
      choices: exams + practice.topics.map(\.id))
  }

  /// An assignment's start without its setup, which is enough to resume it.
  package func start(_ file: AssignmentFile) -> SessionStart {
    var start: SessionStart = start(file.mode, .emptyObject, seed: file.seed(for: learner ?? ""))
    start.assignment = file.id
    if file.mode == .lesson { start.settings.passMark = file.passMark }
    return start
  }

  /// - Parameter path: names the file in errors.
  /// - Parameter attempt: gives a quiz or an exam that attempt's own seed.
  package func assignment(_ file: AssignmentFile, path: String, attempt: Int = 1) throws
    -> SessionStart
  {
    var start: SessionStart = start(file)
    if case .lesson(let id) = file.work {
      start.setup = LoadedCourse.setup(try factory.loadedCourse().lesson(id))
      return start
    }
    start.seed = file.seed(for: start.learner, attempt: attempt)
    do {
      let practice = try factory.loadedCourse().practice(for: file.mode)
      let chosen = try file.draw(from: practice, seed: start.seed)
      var curriculum: Curriculum?
      if case .exam(let topics, _, _) = file.work {
        curriculum = practice.curriculum(among: topics)
      }
      start.setup = SessionFactory.setup(
        chosen: chosen, isPaced: profile.isInputTerminal,
        minutes: file.window(for: start.learner).minutes(forTasks: chosen.count),
        curriculum: curriculum)
    } catch let problem as LessonProblem {
      throw ExitError(path: path, problem)
    }
    if file.allowsDocs, file.mode == .exam { start.setup["docs"] = true }
    if attempt > 1 { start.setup["attempt"] = .int(Int64(attempt)) }
    start.setup["pass"] = .int(Int64(file.passMark.percent))
    return start
  }
}
