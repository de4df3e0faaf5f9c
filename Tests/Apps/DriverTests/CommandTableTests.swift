import Console
import Driver
import LessonContent
import Lessons
import Scoring
import Testing
import TranscriptFormat

@MainActor @Suite struct CommandTableTests {
  @Test(arguments: [SessionMode.sandbox, .lesson, .quiz, .interview, .exam])
  func everyRowIsDispatchedListedAndCompleted(_ kind: SessionMode) throws {
    let start = try Repository.start(kind)
    var session = try Repository.factory.session(start, "")
    session.sessionSettings.columns = 200
    // While a question is open, `answer` is read as an answer.
    if kind == .quiz { session.submit("skip") }
    _ = session.takeSpans()
    check(session, start)
  }

  func check<Mode: Session>(_ session: Mode, _ start: SessionStart) {
    let names = Mode.table.rows.flatMap { $0.command.names + $0.command.aliases }
    #expect(Set(names).count == names.count)
    let pages = session.mode == .interview ? ["help"] : ["help all", "help debugger"]
    let help = pages.map { SessionDriver<MemoryFrontEnd>(session, start).type(.line($0)).output }
      .joined()
      .split(separator: "\n").map { $0.split(separator: " ").joined(separator: " ") }
    for command in Mode.table.commands {
      let summary = command.summary.english
      #expect(help.contains(command.names.joined(separator: ", ") + " " + summary))
      for name in command.names {
        let offered = session.completions(String(name.prefix(1)), cursor: 1, builtIn: .empty)
        #expect(offered.filter { $0.text == name }.map(\.summary) == [summary])
      }
    }
    for row in Mode.table.rows {
      for name in row.command.names { checkDispatch(of: name, row, session, start) }
    }
  }

  func checkDispatch<Mode: Session>(
    of name: String, _ row: CommandTable<Mode>.Row, _ session: Mode, _ start: SessionStart
  ) {
    let driver = SessionDriver<MemoryFrontEnd>(session, start)
    driver.progressReport = {
      try ProgressReport(Repository.factory, "table-tests", $0, choice: $1)
    }
    driver.frontEnd.isInteractive = row.driver == .lessonList
    let argument = row.driver == .subcommand("learn") ? " selectors" : ""
    let output = driver.type(.line(name + argument)).output
    let comment: Comment = "\(name): \(output)"
    let showsScore = row.driver == .progress && row.action != nil
    #expect(driver.recording.isEmpty == (row.driver != nil && !showsScore), comment)
    switch row.driver {
    case .quit?, .exit?: #expect(driver.ending == .quit, comment)
    case .view?: #expect(driver.frontEnd.requests == (session.mode == .exam ? [] : ["view"]))
    case .transcript?: #expect(output == "This session is not recorded.\n")
    case .glossary?: #expect(output.contains("ReplicaSet"), comment)
    case .ask?: #expect(output.contains(session.mode == .exam ? "exam" : "ask QUESTION"), comment)
    case .lessonList?: #expect(output.contains("flannel"), comment)
    case .progress?: #expect(output.contains("kubestep learn docker-and-kubernetes"), comment)
    case .subcommand(let subcommand)?: #expect(driver.frontEnd.requests == [subcommand + argument])
    case nil:
      guard let action = row.action else { return #expect(driver.session.exit != 127, comment) }
      var expected = session
      action(&expected, "")
      #expect(output == expected.takeText(), comment)
      #expect(driver.session.asLesson?.handover == expected.asLesson?.handover, comment)
    }
  }

  @Test(
    arguments: [
      (.sandbox, "help op", ["open"]), (.sandbox, "unplug node-", ["node-1", "node-2", "node-3"]),
      (.sandbox, "view ", ["off"]),
      (.sandbox, "stop kube-s", ["kube-scheduler"]), (.sandbox, "kubectl sca", ["scale"]),
      (.lesson, "open sel", ["selectors"]), (.lesson, "glossary kubele", ["kubelet"]),
      (.quiz, "lang z", ["zh-Hans"]), (.quiz, "rewi", ["rewind"]), (.exam, "rewi", []),
      (.exam, "task", ["task", "tasks"]), (.interview, "kubect", []),
    ] as [(SessionMode, String, [String])]) func completes(
      _ kind: SessionMode, _ line: String, _ expected: [String]
    ) throws
  {
    let session = try Repository.factory.session(Repository.start(kind), "")
    let offered = session.completions(line, cursor: line.utf8.count, builtIn: .empty).map(\.text)
    #expect(offered.filter { !$0.contains("@") } == expected)
  }
}
