import AppSupport
import Assignments
import DiskReading
import Driver
import TranscriptFormat

/// Finds a hosted transcript's assignment in the `assignments/` folder beside `data/`, for grading
/// without `--assignment`.
final class ClassAssignments {
  private typealias Found = (file: AssignmentFile, factory: SessionFactory)

  private let course: SessionFactory
  private var folders: [String: [Found]] = [:]

  init(course: SessionFactory) { self.course = course }

  func file(_ id: String, near stateFolder: String) -> AssignmentFile? {
    find(id, near: stateFolder)?.file
  }

  /// True if the class has assignments, but none with this ID.
  func lacks(_ id: String, near stateFolder: String) -> Bool {
    find(id, near: stateFolder) == nil && folders[Self.folder(near: stateFolder)]?.isEmpty == false
  }

  /// The course that a transcript's assignment names, or else the default course.
  func factory(of assignment: @autoclosure () -> String, near stateFolder: String?)
    -> SessionFactory
  {
    guard let stateFolder,
      let factory = find(assignment(), near: stateFolder)?.factory, factory.folder != course.folder
    else { return course }
    return factory
  }

  /// - Parameter stateFolder: `CLASS/data/NAME/kubestep`.
  private static func folder(near stateFolder: String) -> String {
    Disk.folder(of: Disk.folder(of: Disk.folder(of: stateFolder))) + "/assignments"
  }

  /// As on the class server, a roster with an error is reported, and its last good version applies.
  private static func enrollment(in folder: String) -> Enrollment {
    let path: String = folder + "/" + ClassRoster.fileName
    do { return try ClassRoster(besideAssignment: path)?.enrollment ?? Enrollment() } catch {
      CLIMessages.message(ExitError(error).message + "\n")
      let copy: String? = LastGoodCopies(of: folder).texts(of: ClassRoster.fileName).first
      return copy.flatMap { try? ClassRoster(bytes: Array($0.utf8), path: path) }?.enrollment
        ?? Enrollment()
    }
  }

  private func find(_ id: String, near stateFolder: String) -> Found? {
    guard !id.isEmpty else { return nil }
    let folder: String = Self.folder(near: stateFolder)
    if folders[folder] == nil {
      let enrollment: Enrollment = Self.enrollment(in: folder)
      folders[folder] = (AssignmentFile.names(in: folder) ?? []).compactMap { name in
        let path = folder + "/" + name
        let factory = SessionFactory(lessons: course.folder)
        let zone: ClassTimeZone? =
          (try? ClassTimeZone(besideAssignment: path))
          ?? LastGoodCopies(of: folder).texts(of: ClassTimeZone.fileName).first.flatMap(
            ClassTimeZone.init(named:))
        let read = { try? AssignmentFile($0, path: path, factory, isGrading: false, zone: zone) }
        var file: AssignmentFile? =
          (try? AssignmentFile.text(at: path)).flatMap(read)
          ?? LastGoodCopies(of: folder).texts(of: name).first.flatMap(read)
        file?.enrollment = enrollment
        return file.map { ($0, factory) }
      }
    }
    return folders[folder]?.first { $0.file.id == id }
  }
}

extension Transcript {
  /// Parses only the first two lines of a transcript; nil unless they include its start record.
  init?(heading text: String) {
    let head: ArraySlice<Substring.UTF8View> = text[...].utf8.split(separator: 10, maxSplits: 2)
      .prefix(2)
    let lines: String = head.map { String(Substring($0)) + "\n" }.joined()
    guard let transcript = try? Transcript(parsing: lines), transcript.start != nil else {
      return nil
    }
    self = transcript
  }
}

extension SessionStart {
  init?(heading text: String) {
    guard let start = Transcript(heading: text)?.start else { return nil }
    self = start
  }
}
