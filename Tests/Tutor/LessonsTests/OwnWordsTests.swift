import Answers
import Foundation
import LessonContent
import Messages
import Scenarios
import Testing

/// Answers that name a choice without quoting it.
@Suite struct OwnWordsTests {
  private static let commands: Set<String> = [
    "on", "kubectl", "kubelet", "sleep", "back", "yes", "ls", "helm", "docker", "ping", "timeout",
    "kill", "stop", "start", "wait", "forward",
  ]

  /// The whole corpus takes a minute in an unoptimized build, so only `FULL=1` reads every line.
  private static let stride = TestRun.isFull ? 1 : 25

  private func reader(_ choices: String) -> AnswerReader {
    let wordings = choices.split(separator: " | ").map(String.init)
    return AnswerReader(
      .choice, letters: wordings.indices.map(AnswerReader.letter), wordings: wordings)
  }

  private func read(_ line: String, _ reader: AnswerReader) -> String? {
    reader.read(line: line, isCommand: Self.commands.contains).words?.first
  }

  /// The single-choice questions of the lessons and the interview, in both languages.
  private static let courseReaders = Result<[AnswerReader], any Error> {
    let files = SmallLesson.course
    let course = try Course(files)
    var readers: [AnswerReader] = []
    for item in course.present {
      let lesson = try course.lesson(item, files)
      for step in lesson.steps {
        for id in [step.id] + step.walkPauses.map({ "\(step.id)/\($0.id)" }) {
          readers += Language.allCases.compactMap { lesson.reader(ofQuestion: id, in: $0) }
        }
      }
    }
    for question in try Practice(files, for: .interview).interviewQuestions() {
      for id in (1...4).map({ "\(question.id)/\($0)" }) {
        readers += Language.allCases.compactMap { question.reader(ofFollowUp: id, in: $0) }
      }
    }
    return readers.filter { $0.form == .choice }
  }

  @Test func theCourseKeepsItsReadingsAndAddsNoWrongOne() throws {
    let readers = Dictionary(grouping: try Self.courseReaders.get()) { Set($0.wordings) }
    let text = try TextFixture("Tests/Tutor/LessonsTests/Scenarios/own-words.tsv").text()
    var written = AnswerReader(.choice)
    var asked: AnswerReader?
    var count = 0
    var askedAgain = 0
    for (index, row) in text.split(separator: "\n").enumerated() where !row.hasPrefix("#") {
      let fields = row.split(separator: "\t").map(String.init)
      if row.hasPrefix("@ ") {
        written = reader(String(fields[0].dropFirst(2)))
        asked = readers[Set(written.wordings)]?.first { $0.prompts.contains(fields[1]) }
      } else if let asked, index.isMultiple(of: Self.stride) {
        let expected = written.letters.firstIndex(of: fields[0])
          .flatMap { asked.wordings.firstIndex(of: written.wordings[$0]) }.map(AnswerReader.letter)
        let reading = read(fields[1], asked)
        #expect(reading == expected || reading == nil, "\(row)")
        if reading != expected { askedAgain += 1 }
        count += 1
      }
    }
    #expect(count * Self.stride > 2_000)
    #expect(askedAgain * 10 < count)
  }

  @Test func aListedPhraseIsScoredAtOnce() throws {
    var count = 0
    for (index, asked) in try Self.courseReaders.get().enumerated()
    where index.isMultiple(of: Self.stride) {
      for entry in asked.listed {
        let answer = try #require(asked.answer(of: entry))
        for phrase in entry.phrases { #expect(asked.read(phrase) == .answer(answer), "\(phrase)") }
        count += entry.phrases.count
      }
    }
    #expect(count > 100)
  }

}
