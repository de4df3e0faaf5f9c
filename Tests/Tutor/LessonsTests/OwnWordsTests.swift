import Answers
import Foundation
import LessonContent
import Messages
import Scenarios
import Scoring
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

  @Test func theFrozenReaderAsksFewAgainAndMisreadsNone() throws {
    let text = try TextFixture("Tests/Tutor/LessonsTests/Scenarios/own-words.tsv").text()
    var current = AnswerReader(.choice)
    var index = 0
    // English, then Chinese.
    var answers = [0, 0]
    var again = [[String](), [String]()]
    for row in text.split(separator: "\n") where !row.hasPrefix("#") {
      let fields = row.split(separator: "\t").map(String.init)
      if row.hasPrefix("@ ") {
        try #require(fields.count == 4)
        current = reader(String(fields[0].dropFirst(2)))
        current.rules = .v070
        current.prompts = [fields[1], fields[2]]
        current.translations = fields[3].split(separator: " | ").map { [String($0)] }
        continue
      }
      try #require(fields.count == 2)
      index += 1
      guard index.isMultiple(of: Self.stride) else { continue }
      let reading = read(fields[1], current)
      #expect(reading ?? fields[0] == fields[0], "\(fields[1]) => \(reading ?? "")")
      guard fields[0] != "-" else { continue }
      let language = fields[1].allSatisfy(\.isASCII) ? 0 : 1
      answers[language] += 1
      if reading == nil { again[language].append(fields[1]) }
    }
    for (count, refused) in zip(answers, again) {
      #expect(count * Self.stride >= 1000)
      #expect(refused.count * (Self.stride == 1 ? 12 : 10) < count, "\(refused)")
    }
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
    for question in try Practice(files, for: "interview").interviewQuestions() {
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
    for (index, row) in text.split(separator: "\n").enumerated() where !row.hasPrefix("#") {
      let fields = row.split(separator: "\t").map(String.init)
      if row.hasPrefix("@ ") {
        written = reader(String(fields[0].dropFirst(2)))
        asked = readers[Set(written.wordings)]?.first { $0.prompts.contains(fields[1]) }
      } else if var asked, index.isMultiple(of: Self.stride) {
        let expected = written.letters.firstIndex(of: fields[0])
          .flatMap { asked.wordings.firstIndex(of: written.wordings[$0]) }.map(AnswerReader.letter)
        let reading = read(fields[1], asked)
        asked.rules = .v070
        #expect(reading == expected || reading == nil && read(fields[1], asked) == nil, "\(row)")
        count += 1
      }
    }
    #expect(count * Self.stride > 2_000)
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
