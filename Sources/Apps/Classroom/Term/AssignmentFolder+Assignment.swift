import AppSupport
import Assignments
import CourseFormat
import DiskReading
import Driver
import LessonContent
import PracticeSessions

extension AssignmentFolder {
  /// One version of an assignment, with its course and the class's roster.
  @MainActor
  package final class Assignment {
    package let file: AssignmentFile
    /// For the course that the file names.
    package let factory: SessionFactory
    /// The text that `file` was parsed from.
    package let text: String
    /// Changes with the text, the roster and the time zone.
    package let version: String

    /// The key under which this assignment's replays are cached.
    package private(set) lazy var context: String = ReplayCache.context(of: file, factory)

    /// The IDs of the lesson, or of every question or task that can be drawn or that shares a
    /// solution with one.
    package private(set) lazy var items: Set<String> = {
      if case .lesson(let id) = file.work { return [id] }
      guard let practice = try? factory.loadedCourse().practice(for: file.mode) else { return [] }
      return practice.idsSharingSolutions(with: (try? file.candidates(in: practice)) ?? [])
    }()

    package init(file: AssignmentFile, factory: SessionFactory, text: String, settings: String) {
      self.file = file
      self.factory = factory
      self.text = text
      version = settings + text
    }

    package func isFrom(_ course: SessionFactory) -> Bool {
      let root = { (course: SessionFactory) in
        Disk.realPath((try? course.loadedCourse().files.root) ?? "")
      }
      return root(factory) == root(course)
    }

    /// True if the solutions of either assignment can give away those of the other.
    package func overlaps(_ other: Assignment) -> Bool {
      file.mode == other.file.mode && isFrom(other.factory) && !items.isDisjoint(with: other.items)
    }
  }
}
