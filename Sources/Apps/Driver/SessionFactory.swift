import AppSupport
import Cluster
import CourseFormat
import DiskReading
import LessonContent
import Lessons
import Messages
import Replay
import Scoring
import TranscriptFormat
import Tree

/// Begins sessions, for learners and from what a transcript says of its beginning.
///
/// A further kind of session has its case in `session` and nothing else here: from then on it is recorded, resumed, played and
/// graded as the others are.
package final class SessionFactory {
  /// The folder of the lessons, where it was named.
  package var folder: String? {
    didSet {
      opened = nil
      openedEditions = [:]
    }
  }
  private var opened: LoadedCourse?
  /// By the tag of the content's language.
  private var openedEditions: [String?: Editions] = [:]
  /// The state folder of the server that may have saved the content of a transcript.
  package var stateFolder: String = Disk.stateFolder
  /// What has been read of the folder that an assignment names.
  package private(set) var snapshot: CourseSnapshot?
  private var takesSnapshot: Bool = false

  package init(lessons folder: String? = nil) { self.folder = folder }

  /// An assignment's factory. It uses a course that is loaded already, until its folder is changed.
  package init(sharing course: LoadedCourse?, folder: String?) {
    self.folder = folder
    opened = course
    takesSnapshot = true
  }

  /// The course with what has been read of it.
  package func classroom() throws -> LoadedCourse {
    if let opened { return opened }
    let location = try CourseFolder(CourseFiles.folder(folder))
    snapshot = takesSnapshot && !location.isBuiltIn ? CourseSnapshot(of: location) : nil
    let classroom = try LoadedCourse(snapshot?.folder ?? location)
    opened = classroom
    return classroom
  }

  /// Switches to a newer reading of the same folder.
  package func use(_ course: LoadedCourse) {
    opened = course
    openedEditions = [:]
  }

  /// The options that a command needs to reach this course and a learner's progress.
  package func options(for learner: String) -> [String] {
    (learner.isEmpty ? [] : ["--learner", learner]) + (folder.map { ["--lessons", $0] } ?? [])
  }

  /// The course's editions; nil if the session needs no course.
  private func editions(for start: SessionStart) throws -> Editions? {
    guard ["lesson", "quiz", "interview", "exam"].contains(start.kind),
      start.kind != "quiz" || start.setup["questions"] == nil
    else { return nil }
    let tag: String? = start.setup["language"]?.string
    if openedEditions[tag] == nil {
      openedEditions[tag] = Editions(try classroom().translated(to: tag))
    }
    return openedEditions[tag]
  }

  package func installed(for start: SessionStart) throws -> Edition {
    try editions(for: start)?.installed(for: start) ?? Edition(material: .selfContained)
  }

  /// The editions that may reproduce a transcript, most likely first; never empty.
  package func candidates(for start: SessionStart) throws -> [Edition] {
    try editions(for: start)?.candidates(for: start, stateFolder) ?? [
      Edition(material: .selfContained)
    ]
  }

  /// The content on which an attempt continues: what a server saved for it, or else the installed one.
  func edition(continuing start: SessionStart, isUntouched: Bool) throws -> Edition {
    if start.assignment.isEmpty || start.kind == "lesson" && isUntouched {
      return try installed(for: start)
    }
    return try editions(for: start)?.saved(for: start, stateFolder) ?? installed(for: start)
  }

  /// A start record that names this engine and the installed content.
  package func identified(_ start: SessionStart) throws -> SessionStart {
    var start: SessionStart = start
    if let tag = Languages.contentTag { start.setup["language"] = .string(tag) }
    return try identified(start, on: installed(for: start))
  }

  func identified(_ start: SessionStart, on edition: Edition) throws -> SessionStart {
    var start = start
    if !edition.digest.isEmpty, try classroom().course.isStandalone {
      start.setup["standalone"] = true
    }
    start.provenance = Provenance()
    start.provenance.build = Engine.build
    start.provenance.content = edition.digest
    start.provenance.steps = edition.lesson.map(start.steps) ?? []
    return start
  }

  /// The session that a transcript begins with; `path` names it in messages.
  package func session(_ start: SessionStart, _ path: String) throws -> any Session {
    try session(start, path, on: installed(for: start))
  }

  package func session(
    _ start: SessionStart, _ path: String, on edition: Edition
  ) throws -> any Session {
    if let lesson = edition.lesson {
      var walkthrough = try classroom().begin(
        lesson, seed: start.seed, start.surroundings,
        after: start.carried == nil ? LoadedCourse.earlier(in: start.setup) : [])
      if start.firstStep != nil, start.setup["preview"] != true { walkthrough.beginStudy() }
      walkthrough.follow(start.steps(of: lesson))
      if let carried = start.carried { walkthrough.carry(over: carried) }
      return walkthrough
    }
    switch start.kind {
    case "sandbox": return try sandbox(start, path)
    case "quiz", "interview", "exam": return try practice(start, on: edition)
    default:
      throw ExitError(
        path: path, Text("unsupported session type \(start.kind)", "不支持的会话类型 \(start.kind)"))
    }
  }

  private func sandbox(_ start: SessionStart, _ path: String) throws -> any Session {
    let world: LessonStart = try Self.world(of: start, path)
    LargeHeap.prepare(forNodes: world.setup.nodes.count)
    let (console, problems) = world.sandbox(
      start.surroundings, isManual: start.setup["manual"] == true)
    guard let problem = problems.first else { return console }
    throw ExitError(Text("invalid world: \(problem)", "环境定义有误：\(problem)"), status: 3)
  }

  package static func world(of start: SessionStart, _ path: String) throws -> LessonStart {
    do throws(LessonProblem) {
      return try LessonStart(recorded: start.setup["world"] ?? .null)
    } catch {
      throw ExitError(
        path: path, Text("invalid world: \(error.message)", "环境定义有误：\(error.message)"), status: 3)
    }
  }
}

extension SessionStart {
  /// The step at which a review of a lesson begins. It is saved apart from the lesson's progress.
  package var firstStep: String? { setup["from"]?.string }

  fileprivate func steps(of lesson: Lesson) -> [String] {
    lesson.steps.dropFirst(firstStep.flatMap(lesson.index) ?? 0).map(\.id)
  }

  package mutating func begin(at step: String, of lesson: Lesson) throws {
    guard
      let id = Int(step).flatMap({ $0 > 0 ? lesson.steps.dropFirst($0 - 1).first?.id : nil })
        ?? lesson.index(of: step).map({ _ in step })
    else {
      throw ExitError(unknown: Text("step", "步骤"), step, choices: lesson.steps.map(\.id))
    }
    // A script that starts at the first step takes the whole lesson.
    if surroundings.isInteractive || id != lesson.steps.first?.id { setup["from"] = .string(id) }
  }
}
