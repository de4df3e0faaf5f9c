import AppSupport
import Assignments
import DiskReading
import Driver
import Hashing
import Messages
import Platform
import Submissions
import TranscriptFormat
import Tree

/// The folder that `--assignments` names. It is listed again on each use, so a teacher can add
/// files at any time. While a file has an error, its last good version stays in effect.
@MainActor
package final class AssignmentFolder {
  /// One file in the folder.
  package struct Entry {
    package let name: String
    /// The version in effect: the file's, or else its last good version.
    package var assignment: Assignment?
    /// The error in the file's current text, if any.
    package var problem: ExitError?
  }

  private typealias Loaded = (
    assignment: Assignment?, problem: ExitError?, snapshot: CourseSnapshot?
  )

  /// The order in which files claim their IDs. If two files have the same ID, the one that had it
  /// first keeps it, rather than a copy or an edited file.
  private enum Precedence: Comparable { case unchanged, edited, new }

  private let path: String?
  private let course: SessionFactory
  /// The result of the last `entries` call, by file name.
  private var previous: [String: Entry] = [:]
  /// By file name and text.
  private var loaded: [String: [String: Loaded]] = [:]

  private let isTrial: Bool
  /// Changes with the roster and the time zone.
  private var settingsStamp: String = ""
  /// The roster and the time zone, from their files as `entries` last read them, or else from their
  /// last good versions.
  package private(set) var enrollment = Enrollment()
  package private(set) var zone: ClassTimeZone = .machine
  /// The errors in the roster and time zone files.
  package private(set) var settingsProblems: [(file: String, error: ExitError)] = []

  /// Why the roster has no version that can be read. No assignment starts then, because students
  /// would lose their accommodations.
  private var missingRoster: ExitError?

  /// - Parameter isTrial: true for a teacher's own attempts.
  package init(_ path: String?, course: SessionFactory, isTrial: Bool = false) {
    self.path = path
    self.course = course
    self.isTrial = isTrial
  }

  package func assignment(_ parsed: AssignmentFile, factory: SessionFactory, text: String)
    -> Assignment
  {
    var file: AssignmentFile = isTrial ? parsed.trial : parsed
    file.enrollment = enrollment
    return Assignment(file: file, factory: factory, text: text, settings: settingsStamp)
  }

  private func readSettings(in folder: String, _ copies: LastGoodCopies) {
    let stamp: String = [ClassRoster.fileName, ClassTimeZone.fileName].map {
      (try? FileStatus(of: folder + "/" + $0).stamp) ?? ""
    }.joined(separator: " ")
    guard stamp != settingsStamp else { return }
    settingsStamp = stamp
    settingsProblems = []
    loaded = [:]
    /// Reads a file, or else its last good version.
    func read<Setting>(
      _ name: String, with load: (String) throws -> Setting?, or parse: (String) -> Setting?
    ) -> Setting? {
      do { return try load(folder + "/" + name) } catch {
        settingsProblems.append((name, ExitError(error)))
        CLIMessages.message(ExitError(error).message + "\n")
        return copies.texts(of: name).first.flatMap(parse)
      }
    }
    let roster: ClassRoster? = read(ClassRoster.fileName, with: ClassRoster.init(besideAssignment:))
    {
      try? ClassRoster(bytes: Array($0.utf8), path: folder)
    }
    if let roster { copies.save(roster.roster.text, as: ClassRoster.fileName) }
    enrollment = roster?.enrollment ?? Enrollment()
    missingRoster = roster == nil ? settingsProblems.first?.error : nil
    zone =
      read(
        ClassTimeZone.fileName, with: ClassTimeZone.init(besideAssignment:),
        or: ClassTimeZone.init(named:)) ?? .machine
    if let name = zone.name { copies.save(name, as: ClassTimeZone.fileName) }
  }

  /// The assignments in the order of their file names, and the names of the files that have never
  /// been valid.
  package func current() -> (valid: [Assignment], broken: [String]) {
    let entries: [Entry] = entries()
    return (entries.compactMap(\.assignment), entries.filter { $0.assignment == nil }.map(\.name))
  }

  /// The assignments as `entries` last found them, in no order.
  package var latest: [Assignment] { previous.values.compactMap(\.assignment) }

  package var latestIDs: Set<String> { Set(latest.map(\.file.id)) }

  package nonisolated static func unknownID(_ id: String) -> Text {
    Text(
      "not graded: this work is for \(id), and no assignment has that ID",
      "未评分：这份作答属于 \(id)，但没有作业使用该 ID")
  }

  package func find(_ id: String) throws(WebError) -> Assignment {
    guard let assignment = current().valid.first(where: { $0.file.id == id }) else {
      throw .notFound
    }
    return assignment
  }

  /// Every file, by name. A new error is also reported on standard error.
  package func entries() -> [Entry] {
    guard let path, let names = AssignmentFile.names(in: path) else { return [] }
    let copies = LastGoodCopies(of: path)
    readSettings(in: path, copies)
    if let missingRoster { return names.map { Entry(name: $0, problem: missingRoster) } }
    if Set(names) != Set(previous.keys) { copies.keep(only: names) }
    let texts: [(name: String, text: Result<String, any Error>, rank: Precedence)] = names.map {
      name in
      let text = Result<String, any Error> { try AssignmentFile.text(at: path + "/" + name) }
      guard let lastGood = previous[name]?.assignment?.text ?? copies.texts(of: name).first else {
        return (name, text, .new)
      }
      return (name, text, lastGood == (try? text.get()) ? .unchanged : .edited)
    }
    var entries: [String: Entry] = [:]
    var owners: [String: String] = [:]
    let cache: [String: [String: Loaded]] = loaded
    loaded = [:]
    for (name, text, _) in texts.sorted(by: { $0.rank < $1.rank }) {
      let location: String = path + "/" + name
      let known: Entry? = previous[name]
      func read(_ text: String) -> Entry {
        let result: Loaded = load(text, at: location, cached: cache[name]?[text], copies)
        loaded[name, default: [:]][text] = result
        guard let id = result.assignment?.file.id, let owner = owners[id] else {
          return Entry(name: name, assignment: result.assignment, problem: result.problem)
        }
        return Entry(name: name, problem: ExitError(path: location, sameIDAs: owner))
      }
      var entry = Entry(name: name)
      do { entry = read(try text.get()) } catch { entry.problem = ExitError(error) }
      if let text = entry.assignment?.text {
        if text != known?.assignment?.text { copies.save(text, as: name) }
      } else {
        let fallbacks: [String] =
          copies.texts(of: name) + [known?.assignment?.text].compactMap(\.self)
        for text in fallbacks where entry.assignment == nil {
          entry.assignment = read(text).assignment
        }
      }
      if let message = entry.problem?.message, message != known?.problem?.message {
        CLIMessages.message(message + "\n")
      }
      if let id = entry.assignment?.file.id { owners[id] = name }
      entries[name] = entry
    }
    previous = entries
    return names.compactMap { entries[$0] }
  }

  /// The factory with which to validate a file. Most edits change only dates or decisions, so a
  /// quiz or an exam reuses its loaded course as long as that is unchanged on disk.
  package func factory(for file: AssignmentFile?) -> SessionFactory {
    if let file, file.mode != .lesson,
      let known = previous.values.compactMap(\.assignment).first(where: { $0.file.id == file.id }),
      known.file.work == file.work, known.file.folder == file.folder,
      known.factory.snapshot?.isCurrent == true
    {
      return known.factory
    }
    return SessionFactory(sharing: try? course.loadedCourse(), folder: course.folder)
  }

  /// Validates a text against its course. If the teacher's own course is broken, the result has
  /// both the problem and an assignment on the last good snapshot.
  private func load(_ text: String, at path: String, cached: Loaded?, _ copies: LastGoodCopies)
    -> Loaded
  {
    // Retry a failure that has no snapshot, because the course's folder may have been added since.
    if let cached, cached.snapshot?.isCurrent ?? (cached.problem == nil) { return cached }
    let written: AssignmentFile? = try? AssignmentFile(text, path: path, zone: zone)
    var factory: SessionFactory = factory(for: written)
    let folder: String =
      if case .lesson(let name)? = written?.work { name } else { written?.folder ?? "" }
    // The name of a small file that holds the name of this course's latest snapshot.
    let pointer: String = "\(written?.mode.rawValue ?? "")-" + SHA256.hex(of: folder).prefix(12)
    do {
      let file = try AssignmentFile(text, path: path, factory, isGrading: false, zone: zone)
      // Parsing the built-in questions is slow, so skip it if any server of the class has validated
      // this text.
      let name = String(path.split(separator: "/").last ?? "")
      if try !factory.loadedCourse().isBuiltIn || !copies.texts(of: name).contains(text) {
        try file.validate(path: path, factory)
      }
      if let snapshot = factory.snapshot {
        var start = SessionStart(kind: file.mode)
        if case .lesson(let id) = file.work { start.setup["lesson"] = .string(id) }
        let version: String = try factory.identified(start).provenance.content + ".json"
        copies.save(snapshot.json, as: version)
        copies.save(version, as: pointer)
      }
      return (assignment(file, factory: factory, text: text), nil, factory.snapshot)
    } catch {
      var result: Loaded = (cached?.assignment, ExitError(error), factory.snapshot)
      let root: String = AssignmentFile.resolve(folder, relativeTo: path)
      guard let json = copies.texts(of: pointer).flatMap(copies.texts).first,
        let saved = CourseSnapshot.course(json: json, root: root)
      else { return result }
      factory = SessionFactory(sharing: saved, folder: root)
      if let file: AssignmentFile = try? .validated(text, path: "", factory, zone: zone) {
        result.assignment = assignment(file, factory: factory, text: text)
      }
      return result
    }
  }
}
