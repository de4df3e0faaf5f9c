import Manifest
import Tree

/// Access to a course's files, with the settings for reading them. The caller supplies the closures
/// that do the I/O.
package struct LessonFiles: Sendable {
  /// Returns a file's raw content. `text` also validates and normalizes it.
  package var read: @Sendable (String) -> String?
  /// The course's folder, as error messages show it.
  package let root: String
  /// The lesson folders of a course without `course.yaml`; `.` if the root is itself a lesson.
  package var standaloneFolders: [String] = []
  /// Returns the names in a folder; nil for a file, or if the course is not on a disk.
  package var list: @Sendable (String) -> [String]? = { _ in nil }
  /// The read policy's filter for a folder that a world loads. Archived revisions and replays have
  /// no filter.
  package var folderFilter: (@Sendable (_ folder: String, _ isBuild: Bool) -> WorldFolder.Filter)?
  /// The scenarios among `standaloneFolders`, whose `lesson.yaml` and `en.md` are generated.
  package var scenarios: [String: CourseItem] = [:]
  /// Warnings about what was skipped while searching the folder for lessons and scenarios.
  package var discoveryWarnings: [LessonProblem] = []
  /// Returns the reason why the generated file at a path is missing.
  package var generationProblem: @Sendable (String) -> LessonProblem? = { _ in nil }
  /// The preferred language of the content, such as `es`, while the tutor's messages are in
  /// English.
  package var languageTag: String?
  /// True if the built-in course's style rules apply, such as having both languages.
  package var isStrict: Bool
  /// True for the course that ships with kubestep, which is always strict.
  package let isBuiltIn: Bool
  /// A cache for what is built from these files, such as worlds; nil if each is needed only once.
  package var cache: (any Sendable)?
  /// Collects the problems in these files. Without a log, the first problem is thrown.
  package var log: ProblemLog?
  /// The default Kubernetes release of worlds, from the enclosing `lesson.yaml`, `practice.yaml` or
  /// `course.yaml`.
  package var releaseName: String?
  /// True if worlds without CoreDNS get hosted DNS, from the same files.
  package var hostedDNS: Bool = true
  /// True if tasks have the shared guards, from the same files.
  package var isGuarded: Bool = false
  /// The `guardSettings` field of `practice.yaml`.
  package var guardsSettings: Bool = false

  /// - Parameter read: returns the text of a file, given a path relative to the root such as
  ///   `course.yaml`; nil if the file does not exist.
  package init(
    root: String = "lessons", isStrict: Bool = true, _ read: @escaping @Sendable (String) -> String?
  ) {
    self.root = root
    self.isStrict = isStrict
    // Only the built-in course is created strict. `check --strict` sets `isStrict` afterward.
    isBuiltIn = isStrict
    self.read = read
  }

  /// The path by which the user can open a file or folder of the course.
  package func location(of path: String) -> String {
    let names: [Substring] = path.split(separator: "/").filter { $0 != "." }
    return root + names.map { "/" + $0 }.joined()
  }

  /// The files in one folder, for listing and reading them. The result's `isBuiltIn` copies
  /// `isStrict`, so under `check --strict` it is true for any course. That is harmless as long as
  /// no caller decodes a lesson or a translated text from a subfolder.
  package func subfolder(_ folder: String) -> LessonFiles {
    var files = LessonFiles(root: location(of: folder), isStrict: isStrict) {
      read(folder + "/" + $0)
    }
    files.list = { list($0 == "." ? folder : folder + "/" + $0) }
    return files
  }

  /// The paths of all files outside `.git`; nil if there are more than `limit` files and folders.
  ///
  /// - Parameter isIncluded: returns false to skip a file or a whole folder, which then does not
  ///   count toward the limit.
  package func allPaths(atMost limit: Int, where isIncluded: (String) -> Bool = { _ in true })
    -> [String]?
  {
    var paths: [String] = []
    var pending: [String] = (list(".") ?? []).filter(isIncluded).reversed()
    for _ in 0...limit {
      guard let path = pending.popLast() else { return paths }
      guard path != ".git" else { continue }
      if let names = list(path) {
        pending += names.map { path + "/" + $0 }.filter(isIncluded).reversed()
      } else if has(path) {
        paths.append(path)
      }
    }
    return nil
  }

  /// Implements `list` with a fixed set of paths, for a course that is not on a disk.
  package mutating func listFiles(among paths: [String]) {
    list = { folder in
      let names: [String] = paths.filter { $0.hasPrefix(folder + "/") }.map {
        String($0.dropFirst(folder.count + 1).prefix { $0 != "/" })
      }
      return names.isEmpty ? nil : Set(names).sortedByBytes()
    }
  }

  /// The normalized content of a text file, or the raw content of a binary file.
  package func contents(_ path: String) -> String? { (try? text(path)) ?? read(path) }

  package func has(_ path: String) -> Bool { read(path) != nil }

  /// Reads a text file, without a byte order mark and with Unix line endings.
  package func text(_ path: String) throws(LessonProblem) -> String {
    guard let text = read(path) else {
      throw generationProblem(path)
        ?? LessonProblem(location(of: path), nil, "file not found or not readable")
    }
    let decoded = text.decodingByteOrderMark
    if let error = StrictYAML.encodingProblem(in: decoded) {
      throw LessonProblem(location(of: path), error.line, error.problem)
    }
    return decoded.withUnixLineEndings
  }
}

/// An error in a course file: its location, the problem and the remedy.
package struct LessonProblem: Error, Hashable, Sendable, CustomStringConvertible {
  package var file: String
  /// Counted from 1; nil for a problem with the whole file.
  package var line: Int?
  package var message: String
  /// The path of the invalid field, such as `exam.tasks`; empty if no single field is at fault.
  package var field: String
  /// True if this is only a consequence of a problem that is already in the log.
  package var isFollowUp: Bool = false

  package init(_ file: String, _ line: Int?, _ message: String, field: String = "") {
    self.field = field
    self.file = file
    self.line = line
    self.message = message
  }

  package var description: String {
    "\(file):" + (line.map { "\($0):" } ?? "") + " " + message
  }
}
