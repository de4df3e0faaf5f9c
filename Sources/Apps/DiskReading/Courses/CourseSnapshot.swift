import CourseFormat
import Synchronization
import Tree

/// The files of a teacher's course as a server first read them. A saved snapshot lets an attempt
/// continue, and be graded, on the content that it began with, even if the teacher edits the
/// course.
package final class CourseSnapshot: Sendable {
  private let source: CourseFolder
  /// File contents by path. The value is nil for a file that did not exist.
  private let texts = Mutex<[String: String?]>([:])

  package init(of source: CourseFolder) { self.source = source }

  /// The course, with each file read only once.
  package var folder: CourseFolder {
    var files: LessonFiles = source.files
    // A saved snapshot stores a scenario's generated files, so here too it is read as an ordinary
    // lesson.
    files.scenarios = [:]
    files.read = { path in
      self.texts.withLock {
        if $0[path] == nil { $0[path] = .some(self.source.files.read(path)) }
        return $0[path] ?? nil
      }
    }
    return CourseFolder(files, lesson: source.lesson)
  }

  /// False once a file has changed on disk.
  package var isCurrent: Bool {
    texts.withLock {
      $0.allSatisfy { source.files.read($0.key) == $0.value }
    }
  }

  package var json: String {
    var files: Value = .emptyObject
    for (path, text) in texts.withLock({ $0 }).sorted(by: { $0.key < $1.key }) {
      files[path] = text.map(Value.string)
    }
    var tree: Value = [
      "format": 1, "standalone": .array(source.files.standaloneFolders.map(Value.string)),
      "files": files,
    ]
    tree["lesson"] = source.lesson.map(Value.string)
    return tree.json(escapingHTML: false)
  }

  /// The course in a saved snapshot.
  package static func course(json: String, root: String) -> LoadedCourse? {
    guard let tree = try? Value(json: json), tree["format"] == 1 else { return nil }
    var files = LessonFiles(root: root, isStrict: false) { tree["files"]?[$0]?.string }
    files.standaloneFolders = (tree["standalone"]?.array ?? []).compactMap(\.string)
    files.listFiles(among: tree["files"]?.object?.names ?? [])
    return try? LoadedCourse(CourseFolder(files, lesson: tree["lesson"]?.string))
  }
}
