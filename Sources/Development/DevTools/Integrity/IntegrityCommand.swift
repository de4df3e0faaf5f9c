import AppSupport
import ArgumentParser
import Classroom
import CourseFormat
import DiskReading
import Driver
import Grades
import LessonContent
import Messages
import Scoring
import Terminal
import TranscriptFormat

/// `kubestep-dev integrity`, which `make integrity` runs. It makes one change at a time to a
/// transcript, and counts the changes that alter the grade without being reported.
struct IntegrityCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "integrity",
    abstract: localized("Check that grading detects modified transcripts.", "检查评分能否发现被篡改的记录。"))

  @Option(help: .localized("Number of modifications.", "篡改次数。")) var runs = 10_000
  @Option(help: .localized("Random seed.", "随机种子。")) var seed: UInt64 = 1
  @Option(
    help: .localized(
      "Transcripts to use in addition to one generated for each lesson.", "除每课自动生成的记录外，还要使用的记录目录。",
      valueName: "folder")) var transcripts =
    "transcripts"
  @Option(help: .lessons) var lessons: String?

  /// The part of a grade that a teacher would enter in the grade book.
  private struct Entry: Hashable {
    var learner: String
    var lesson: String
    var items: [ScoredItem]
    var passed: Bool?
    /// The fields that are checked against an assignment.
    var setup: [String]

    init(_ grade: Grade) {
      learner = grade.learner
      lesson = grade.lesson
      items = grade.items
      passed = grade.hasPassed
      setup = [grade.assignment, grade.seed, grade.started, grade.finished]
    }
  }

  mutating func run() throws {
    let factory = SessionFactory(lessons: lessons)
    let loaded = try factory.loadedCourse()
    var texts = (Disk.list(transcripts) ?? []).filter { $0.hasSuffix(".cast") }
      .compactMap { Disk.read(transcripts + "/" + $0).text }
    for item in loaded.course.present {
      texts.append(
        try LessonRecording(loaded.lesson(item.id), factory, makesMistakes: true).text)
    }
    let entries = try texts.map { text in
      let grade = Grader(factory: factory).grade(text, file: "")
      guard grade.status == .verified, grade.isEnded else {
        throw ExitError(
          Text(
            "an unmodified transcript failed verification:\n\(grade.text(in: .english))",
            "未经修改的记录没有通过验证：\n\(grade.text(in: .chinese))"), status: 1)
      }
      return Entry(grade)
    }
    var editor = TranscriptEditor(seed: seed)
    var refused = 0
    var reported = 0
    var harmless = 0
    var silent = 0
    for _ in 0..<max(0, runs) {
      let index = editor.below(texts.count)
      let (changed, how) = editor.change(texts[index])
      guard let transcript = try? Transcript(parsing: changed),
        (try? transcript.replayable()) != nil
      else {
        refused += 1
        continue
      }
      // A change that the file itself reveals needs no replay.
      if transcript.changedAt != nil || !transcript.hasEndRecord {
        reported += 1
        continue
      }
      let grade = Grader(factory: factory).grade(changed, file: "")
      if grade.status != .verified {
        reported += 1
      } else if Entry(grade) == entries[index] {
        harmless += 1
      } else {
        silent += 1
        Output.write("another grade without a word: \(how)\n")
      }
    }
    Output.write(
      "\(runs) changes of \(texts.count) recordings: \(refused) refused, \(reported) reported, \(harmless) without effect on the grade\n\(silent) changed a grade unreported\n"
    )
    if silent > 0 { throw ExitError(status: 1) }
  }
}
