import Foundation
import Lessons
import Replay
import Testing
import TranscriptFormat

@testable import Driver

@MainActor @Suite struct DriverTests {
  typealias Driver = SessionDriver<MemoryFrontEnd>

  /// Drives a new session, and returns its transcript.
  func record(_ start: SessionStart, _ drive: (Driver) -> Void) throws -> Transcript {
    let path = FileManager.default.temporaryDirectory.path + "/\(UUID()).cast"
    defer { try? FileManager.default.removeItem(atPath: path) }
    let factory = Repository.factory
    let driver = Driver(
      try factory.session(start, ""), try factory.identified(start), [try .named(path)])
    drive(driver)
    _ = driver.end()
    return try Transcript(parsing: String(contentsOfFile: path, encoding: .utf8))
  }

  @Test func writesTheSameTranscriptAsTheTerminal() throws {
    let path = Repository.root + "/transcripts/selectors.en.cast"
    let sample = try Transcript(parsing: String(contentsOfFile: path, encoding: .utf8))
    let transcript = try record(#require(sample.start)) { driver in
      for line in sample.lines { driver.type(.line(line.record.line)) }
      #expect(driver.session.hasPassed)
    }
    #expect(transcript.lines.count == sample.lines.count)
    for (line, expected) in zip(transcript.lines, sample.lines) {
      var record = line.record
      record.promptTime = expected.record.promptTime
      record.time = expected.record.time
      record.date = expected.record.date
      #expect(record == expected.record)
      #expect(line.screen == expected.screen)
    }
  }

  @Test func filesEditsAndInterruptsReplay() throws {
    let start = try Repository.start(.sandbox)
    let transcript = try record(start) { driver in
      let front = driver.frontEnd
      front.isInteractive = true
      front.files["note"] = "from the front end\n"
      #expect(driver.type(.line("cat note")).output == "from the front end\n")
      driver.type(.line("kubectl create configmap c --from-literal=color=red"))
      front.editor = { $0.replacing("color: red", with: "color: blue") }
      driver.type(.line("kubectl edit configmap c"))
      driver.type(.line("kubectl get configmap c -o jsonpath={.data.color} > color"))
      driver.type(.line("save color"))
      #expect(front.files["color"] == "blue")
      front.onProgress = { [unowned front] in front.isInterrupted = true }
      driver.type(.line("sleep 80000"))
    }
    let last = try #require(transcript.lines.last?.record)
    #expect(last.interrupted != nil || last.isAbandoned)
    var replay = Replay(transcript, session: try Repository.factory.session(start, ""))
    replay.finish()
    #expect(replay.played == 6 && replay.divergence == nil)
  }

  @Test func aContinuedLineIsOneInput() throws {
    let transcript = try record(Repository.start(.sandbox)) { driver in
      #expect(driver.type(.line("echo 'a")).prompt == "> ")
      #expect(driver.type(.line("b'")).output == "a\nb\n")
      driver.type(.line("echo 'canceled"))
      #expect(driver.type(.interrupt(isLineEmpty: true)).prompt?.hasPrefix("kubestep") == true)
    }
    #expect(transcript.lines.map(\.record.line) == ["echo 'a\nb'"])
  }

  @Test func leavingAnExamNeedsConfirmation() throws {
    let transcript = try record(Repository.start(.exam)) { driver in
      driver.frontEnd.isInteractive = true
      #expect(driver.type(.end).prompt == "Quit kubestep? (yes or no) ")
      #expect(driver.type(.line("no")).output == "The exam continues.\n")
      driver.type(.line("exit"))
      #expect(driver.type(.line("flag")).output == "Flagged.\n")
      driver.type(.line("exit"))
      #expect(driver.type(.line("yes")).prompt == nil)
    }
    #expect(transcript.lines.map(\.record.line) == ["flag"])
  }
}
