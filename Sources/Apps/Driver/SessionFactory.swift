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

/// Builds a session from its `SessionStart`, for a new run or for the replay of a transcript. It
/// also loads and caches the course.
///
/// To add a kind of session, add its case to `session`. It is then recorded, resumed, played and
/// graded like the others.
package final class SessionFactory {
  /// The course folder, or nil for the default course. Setting it clears the cached course.
  package var folder: String? {
    didSet {
      cachedCourse = nil
      cachedEditions = [:]
    }
  }
  private var cachedCourse: LoadedCourse?
  /// Keyed by the language tag of the content's translation.
  private var cachedEditions: [String?: Editions] = [:]
  /// The state folder of the server that may have saved the content of a transcript.
  package var stateFolder: String = Disk.stateFolder
  /// The files that have been read so far from the course folder that an assignment names.
  package private(set) var snapshot: CourseSnapshot?
  private var takesSnapshot: Bool = false

  package init(lessons folder: String? = nil) { self.folder = folder }

  /// Creates the factory for an assignment. It shares an already loaded course until `folder`
  /// changes.
  package init(sharing course: LoadedCourse?, folder: String?) {
    self.folder = folder
    cachedCourse = course
    takesSnapshot = true
  }

  /// Returns the course, loading it on first use.
  package func loadedCourse() throws -> LoadedCourse {
    if let cachedCourse { return cachedCourse }
    let location = try CourseFolder(CourseFiles.folder(folder))
    snapshot = takesSnapshot && !location.isBuiltIn ? CourseSnapshot(of: location) : nil
    let loaded = try LoadedCourse(snapshot?.folder ?? location)
    cachedCourse = loaded
    return loaded
  }

  /// Replaces the cached course with one that was reloaded from the same folder.
  package func use(_ course: LoadedCourse) {
    cachedCourse = course
    cachedEditions = [:]
  }

  /// Returns the command-line options that select this course and a learner.
  package func options(for learner: String) -> [String] {
    (learner.isEmpty ? [] : ["--learner", learner]) + (folder.map { ["--lessons", $0] } ?? [])
  }

  /// The course's editions; nil if the session needs no course.
  private func editions(for start: SessionStart) throws -> Editions? {
    guard start.kind != .sandbox,
      start.kind != .quiz || start.setup["questions"] == nil
    else { return nil }
    let tag: String? = start.setup["language"]?.string
    if cachedEditions[tag] == nil {
      cachedEditions[tag] = Editions(try loadedCourse().translated(to: tag))
    }
    return cachedEditions[tag]
  }

  package func installed(for start: SessionStart) throws -> Edition {
    try editions(for: start)?.installed(for: start) ?? Edition(material: .selfContained)
  }

  /// Why a recorded session needs its content again.
  package enum Purpose {
    case replay
    case resume(isUntouched: Bool)
  }

  /// The editions for a recorded session, most likely first; never empty. Throws the reason if the
  /// course has none.
  package func candidates(for start: SessionStart, to purpose: Purpose = .replay) throws
    -> [Edition]
  {
    guard let editions = try editions(for: start) else {
      return [Edition(material: .selfContained)]
    }
    guard case .resume(let isUntouched) = purpose else {
      return try editions.candidates(for: start, stateFolder)
    }
    // With other follow-ups, an interview's recorded inputs would answer the wrong questions.
    if start.kind == .interview, !start.provenance.content.isEmpty,
      var original = try editions.candidates(for: start, stateFolder).first, original.isExact
    {
      original.digest = start.provenance.content
      return [original]
    }
    // An attempt at an assignment stays on the content that its server saved.
    let isPinned: Bool = !start.assignment.isEmpty && !(start.kind == .lesson && isUntouched)
    let saved: Edition? = isPinned ? editions.saved(for: start, stateFolder) : nil
    return [try saved ?? editions.installed(for: start)]
  }

  /// Returns the start record with its provenance set to this build and the installed content.
  package func identified(_ start: SessionStart) throws -> SessionStart {
    var start: SessionStart = start
    if let tag = Languages.contentTag { start.setup["language"] = .string(tag) }
    return try identified(start, on: installed(for: start))
  }

  func identified(_ start: SessionStart, on edition: Edition) throws -> SessionStart {
    var start = start
    if !edition.digest.isEmpty, try loadedCourse().course.isStandalone {
      start.setup["standalone"] = true
    }
    start.provenance = Provenance()
    start.provenance.build = Engine.build
    start.provenance.content = edition.digest
    start.provenance.steps = edition.lesson.map(start.steps) ?? []
    return start
  }

  /// Builds the initial session for a start record. `path` names the transcript in error messages.
  package func session(_ start: SessionStart, _ path: String) throws -> any Session {
    try session(start, path, on: installed(for: start))
  }

  package func session(
    _ start: SessionStart, _ path: String, on edition: Edition
  ) throws -> any Session {
    if let lesson = edition.lesson {
      var walkthrough = try loadedCourse().begin(
        lesson, seed: start.seed, start.settings,
        after: start.carried == nil ? LoadedCourse.earlier(in: start.setup) : [])
      if start.firstStep != nil, start.setup["preview"] != true { walkthrough.beginStudy() }
      walkthrough.follow(start.steps(of: lesson))
      if let carried = start.carried { walkthrough.carry(over: carried) }
      return walkthrough
    }
    switch start.kind {
    case .sandbox: return try sandbox(start, path)
    case .lesson, .quiz, .interview, .exam: return try practice(start, on: edition)
    }
  }

  private func sandbox(_ start: SessionStart, _ path: String) throws -> any Session {
    let world: LessonStart = try Self.world(of: start, path)
    return SandboxSession(world.sandbox(start.settings, isManual: start.setup["manual"] == true))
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
  /// In study mode, the step at which the lesson begins. Such a session is saved separately from
  /// the lesson's progress.
  package var firstStep: String? { setup["from"]?.string }

  fileprivate func steps(of lesson: Lesson) -> [String] {
    lesson.steps.dropFirst(firstStep.flatMap(lesson.index) ?? 0).map(\.id)
  }

  /// Sets the step at which the lesson begins, given its ID or its number from 1.
  package mutating func begin(at step: String, of lesson: Lesson) throws {
    guard
      let id = Int(step).flatMap({ $0 > 0 ? lesson.steps.dropFirst($0 - 1).first?.id : nil })
        ?? lesson.index(of: step).map({ _ in step })
    else {
      throw ExitError(unknown: Text("step", "步骤"), step, choices: lesson.steps.map(\.id))
    }
    // A script that starts at the first step takes the whole lesson.
    if settings.isInteractive || id != lesson.steps.first?.id { setup["from"] = .string(id) }
  }
}
