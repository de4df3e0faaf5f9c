import ArgumentParser
import Console
import Lessons
import Platform
import Resources
import Terminal
import Transcripts
import Tree

import protocol Lessons.Session

/// `kubestep start ASSIGNMENT --learner ID`.
struct StartCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "start", abstract: localized("Start or resume an assignment.", "开始或继续一份作业。"),
    discussion: localized(
      "Run the same command again to resume. An exam's clock keeps running while kubestep is closed. Exit code: 0 passed, 1 not passed or not finished.",
      "再次运行同一条命令即可继续。考试在 kubestep 关闭期间照常计时。退出码：0 通过，1 未通过或未完成。"))

  @Argument(help: .localized("The assignment file from your teacher.", "老师提供的作业文件。"))
  var assignment: String
  @Option(help: .localized("Your student ID.", "你的学号。")) var learner: String
  @Option(help: .record) var record: String?
  @Flag(help: .localized("Start an assigned lesson over.", "从头重做布置的课程。")) var fresh: Bool = false
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @Option(help: .lessons) var lessons: String?

  mutating func run() throws {
    learner = learner.trimmed
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    try reading.apply()
    guard (1...80).contains(learner.utf8.count) else {
      throw Leave(Text("--learner takes an ID of 1 to 80 bytes", "--learner 应为 1 到 80 字节的学号"))
    }
    let factory = SessionFactory(lessons: lessons)
    let file = try AssignmentFile(AssignmentFile.text(at: assignment), path: assignment, factory)
    guard !fresh || file.mode == "lesson" else {
      throw Leave(Text("an assigned quiz or exam has only one attempt", "布置的测验和考试只有一次作答机会"))
    }
    let profile = TerminalProfile.current()
    let start = try sessionStart(file, factory, profile)
    let opening = PracticeOpening(factory: factory, profile: profile, start: start, record: record)
    let progress = ProgressFiles(learner: learner, assignment: file)
    let resumed = fresh ? nil : try resume(opening, progress)
    let driver = try resumed ?? opening.begin(keeping: progress)
    // The clock starts now, so the transcript is kept even if nothing is typed.
    driver.ownFile = nil
    driver.isAssignment = true
    introduce(file, driver.session)
    if resumed != nil, !driver.session.isOver { driver.greet() }
    if !driver.session.isOver {
      if driver.isOutOfTime { driver.take("submit") }
      driver.run(
        historyName: "assignment.history",
        endsWith: file.mode == "exam" && !profile.isInputTerminal ? "submit" : nil)
    } else {
      _ = driver.end()
    }
    try conclude(file, driver)
  }

  private func sessionStart(
    _ file: AssignmentFile, _ factory: SessionFactory, _ profile: TerminalProfile
  ) throws -> SessionStart {
    var start = SessionStart(
      kind: file.mode, surroundings: .ofLesson(profile, try Languages.chosen(lang), completed: []),
      seed: file.seed(for: learner))
    start.learner = learner
    start.assignment = file.id
    if case .lesson(let id) = file.work {
      start.setup = Classroom.setup(try factory.classroom().lesson(id))
      start.surroundings.mark = file.passMark
      return start
    }
    do {
      let practice = try factory.classroom().practice(for: file.mode)
      let chosen = try file.draw(from: practice, seed: start.seed)
      var curriculum: Curriculum?
      if case .exam(let topics, _, _) = file.work {
        curriculum = practice.curriculum(among: topics)
      }
      start.setup = SessionFactory.setup(
        chosen: chosen, isPaced: profile.isInputTerminal,
        minutes: file.minutes(forTasks: chosen.count), curriculum: curriculum)
    } catch let problem as LessonProblem {
      throw Leave(path: assignment, problem)
    }
    start.setup["pass"] = .int(Int64(file.passMark.percent))
    return start
  }

  @MainActor private func resume(
    _ opening: PracticeOpening, _ progress: ProgressFiles
  ) throws -> TerminalDriver? {
    var surroundings = opening.start.surroundings
    if let record { progress.adopt(record, continuing: opening.start) }
    guard
      let attempt = progress.attempts(opening.start.kind, surroundings.language, evenEmpty: true)
        .first
    else { return nil }
    guard let resumption = Resumption(attempt, opening.factory, surroundings.language) else {
      throw Leave(
        path: attempt.path,
        Text(
          "this attempt needs questions that the course no longer has; hand it in as it is, or use --lessons with the course that you started it on",
          "课程中已没有这次作答所用的题目；请直接提交此文件，或用 --lessons 指定开始作答时的课程"))
    }
    guard let file = resumption.reopen() else {
      throw Leave(Text("this assignment is open in another window", "这份作业已在另一个窗口中打开"))
    }
    if lang == nil { surroundings.language = resumption.session.surroundings.language }
    let (session, recording) = try resumption.open(file, record: record, surroundings)
    if let note = resumption.note { say(note, session) }
    return TerminalDriver(session, profile: opening.profile, recording: recording)
  }

  private func introduce(_ file: AssignmentFile, _ session: any Session) {
    let percent = file.passMark.percent
    say(
      Text(
        "Assignment \(file.id) for \(learner). Pass mark: \(percent)%.",
        "作业 \(file.id)，学号 \(learner)。及格线：\(percent)%。"), session)
    guard !session.isFinished else { return }
    if let due = file.due {
      say(
        SystemClock.unixTime > due.unixSeconds
          ? Text("It was due \(due.text) and will be marked late.", "截止时间 \(due.text) 已过，将记为迟交。")
          : Text("Due \(due.text).", "截止时间：\(due.text)。"), session)
    }
    if session.mode == .exam {
      say(Text("The clock keeps running if you quit.", "退出后仍会继续计时。"), session)
    }
    Output.write("\n")
  }

  @MainActor private func conclude(_ file: AssignmentFile, _ driver: TerminalDriver) throws {
    let session = driver.session
    let points = Points(session.items)
    let hasPassed =
      session.isFinished && file.passMark.isReached(by: points.score, of: points.maximum)
    if session.isFinished {
      let result = hasPassed ? Text("passed", "通过") : Text("not passed", "未通过")
      say(
        Text(
          "Assignment finished: \(points.text), \(result.english).",
          "作业已完成：\(points.text)，\(result.chinese)。"), session)
      if !hasPassed, session.mode == .lesson {
        say(Text("Add --fresh to start over.", "加上 --fresh 可以从头重做。"), session)
      }
    } else {
      say(Text("Not finished. Run the same command to continue.", "作业尚未完成。再次运行同一条命令即可继续。"), session)
      if session.mode == .exam {
        say(
          Text(
            "The clock is still running, and the exam earns no points until you submit it.",
            "考试仍在计时，交卷（submit）之后才有成绩。"), session)
      }
    }
    if let path = driver.recording.paths.last {
      Output.write(driver.recording.diskFiles.summary(session.surroundings.language))
      Output.write(Greeting.handIn(path, session.surroundings.language))
    }
    if !hasPassed { throw Leave(status: 1) }
  }

  private func say(_ text: Text, _ session: any Session) {
    Output.write(Speech.fitted(text[session.surroundings.language] + "\n"))
  }
}
