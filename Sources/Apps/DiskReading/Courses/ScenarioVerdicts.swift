import AppSupport
import CourseFormat
import Grades
import Hashing
import Judging
import LessonContent
import Lessons
import Messages
import Platform
import Replay
import TranscriptFormat
import Tree

/// Caches the verdicts of a course's scenarios, which say how well each works in the simulator. A
/// dry run can take seconds, so each verdict is stored in the state folder, keyed by the digests of
/// the scenario and the program.
package struct ScenarioVerdicts {
  package struct Verdict: Codable {
    package let kind: String
    package let text: Text

    /// The `verdict` of `lessons --json`.
    package var tree: Value {
      ["kind": .string(kind), "en": .string(text.english), "zh-Hans": .string(text.chinese)]
    }
  }

  private static var folder: String { Disk.stateFolder + "/verdicts" }

  package let loaded: LoadedCourse

  package init(loaded: LoadedCourse) {
    self.loaded = loaded
  }

  package var scenarios: [CourseItem] {
    loaded.course.present.filter { loaded.files.scenarios[$0.folder] != nil }
  }

  /// Returns nil if the scenario cannot be read, or if no verdict is cached and `mayRun` is false.
  package func verdict(of id: String, mayRun: Bool) -> Verdict? {
    (try? loaded.lesson(id)).flatMap { verdict(of: $0, mayRun: mayRun) }
  }

  func verdict(of lesson: Lesson, mayRun: Bool) -> Verdict? {
    guard lesson.isScenario else { return nil }
    let digest: String = SHA256.hex(of: Engine.build + Content(lesson, in: loaded.files).digest)
    let path: String = "\(Self.folder)/\(digest.prefix(32)).json"
    if let known: Verdict = (try? Disk.contents(of: path)).flatMap(JSONLine.decoded) {
      return known
    }
    guard mayRun else { return nil }
    let result: ScenarioVerdict = ScenarioDryRun(lesson).verdict
    let verdict = Verdict(
      kind: result.kind, text: Text(result.text.english.inOneLine, result.text.chinese.inOneLine))
    Disk.makeFolder(Self.folder)
    try? AtomicFile.write(JSONLine.encoded(verdict), to: path)
    return verdict
  }
}
