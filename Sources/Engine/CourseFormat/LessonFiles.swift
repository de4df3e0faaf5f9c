import Manifest
import Tree

/// Where the course's files are read from; who drives the lessons gives access to them.
package struct LessonFiles: Sendable {
  /// A file as it is stored. `text` also checks and normalizes it.
  package var read: @Sendable (String) -> String?
  /// The course's folder, as messages name it.
  package let root: String
  /// The lesson folders of a course without `course.yaml`; `.` if the root is itself a lesson.
  package var standaloneFolders: [String] = []
  /// The names in a folder; nil for a file, or if the course is not on a disk.
  package var list: @Sendable (String) -> [String]? = { _ in nil }
  /// The read policy's filter for a folder that a world uses. Archived revisions and replays have none.
  package var folderFilter: (@Sendable (_ folder: String) -> WorldFolder.Filter)?
  /// The scenarios among `standaloneFolders`, whose `lesson.yaml` and `en.md` are generated.
  package var scenarios: [String: CourseItem] = [:]
  /// What the search for lessons and scenarios left out.
  package var discoveryWarnings: [LessonProblem] = []
  /// Why a generated file is missing.
  package var generationProblem: @Sendable (String) -> LessonProblem? = { _ in nil }
  /// The language of the content while the tutor speaks English, such as `es`.
  package var languageTag: String?
  /// True if the built-in course's style rules apply, such as having both languages.
  package var isStrict: Bool
  /// True for the course that ships with kubestep, which is strict without being asked.
  package let isBuiltIn: Bool
  /// Keeps what is built from these files, such as worlds; nil where each is needed only once.
  package var cache: (any Sendable)?
  /// Takes the problems in these files; without it, the first one is thrown.
  package var log: ProblemLog?
  /// The Kubernetes release of worlds that name none, from the enclosing `lesson.yaml`, `practice.yaml` or `course.yaml`.
  package var releaseName: String?
  /// True if worlds without CoreDNS get hosted DNS, from the same files.
  package var hostedDNS: Bool = false
  /// True if tasks have the shared guards, from the same files.
  package var isGuarded: Bool = false
  /// The `guardSettings` field of `practice.yaml`.
  package var guardsSettings: Bool = false

  /// - Parameter read: the text of a file by its path inside the root, such as `course.yaml`; nil where there is none.
  package init(
    root: String = "lessons", isStrict: Bool = true, _ read: @escaping @Sendable (String) -> String?
  ) {
    self.root = root
    self.isStrict = isStrict
    isBuiltIn = isStrict
    self.read = read
  }

  /// The path by which the user can open a file or folder of the course.
  package func location(of path: String) -> String {
    let names: [Substring] = path.split(separator: "/").filter { $0 != "." }
    return root + names.map { "/" + $0 }.joined()
  }

  package func subfolder(_ folder: String) -> LessonFiles {
    var files = LessonFiles(root: location(of: folder), isStrict: isStrict) {
      read(folder + "/" + $0)
    }
    files.list = { list($0 == "." ? folder : folder + "/" + $0) }
    return files
  }

  /// The paths of all files, outside `.git`; nil if there are too many files and folders.
  ///
  /// - Parameter isIncluded: false for a file or a whole folder to skip, which then does not count.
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

  /// Makes `list` answer from the paths of files that are not on a disk.
  package mutating func listFiles(among paths: [String]) {
    list = { folder in
      let names: [String] = paths.filter { $0.hasPrefix(folder + "/") }.map {
        String($0.dropFirst(folder.count + 1).prefix { $0 != "/" })
      }
      return names.isEmpty ? nil : Set(names).sortedByBytes()
    }
  }

  /// A text as `text` gives it, or a binary file as it is.
  package func contents(_ path: String) -> String? { (try? text(path)) ?? read(path) }

  package func has(_ path: String) -> Bool { read(path) != nil }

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
  /// Counted from 1; nil when the whole file is meant.
  package var line: Int?
  package var message: String
  /// The path of the field that is wrong, such as `exam.tasks`; empty if it is no single field.
  package var field: String
  /// True if it only follows from a problem that is in the log already.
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
