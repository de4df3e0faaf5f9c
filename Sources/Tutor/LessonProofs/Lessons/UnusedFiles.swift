import CourseFormat
import Judging
import LessonContent
import Messages
import Timeline
import Tree

/// Finds the files of a course that nothing loads.
struct UnusedFiles {
  private static let lessonNames: [String] = [
    "lesson.yaml", "en.md", "zh-Hans.md", "questions.yaml",
  ]
  private static let courseNames: [String] = [
    "course.yaml", "practice.yaml", "glossary.yaml", "coverage.yaml", "claims.yaml",
    FaultTable.path,
  ]
  private static let ignored: [String] = [
    ".*", "*~", "*.bak", "*.orig", "README*", "LICENSE*", "revisions", "search", "*.cast", "*.csv",
    "*.schema.json",
  ]

  private let files: LessonFiles
  private let language: Language
  /// The files that `practice.yaml` lists, or would list by default.
  private let practicePaths: [String]

  init(_ files: LessonFiles, _ language: Language) {
    self.files = files
    self.language = language
    let index: Entry? = try? Practice.index(of: files)
    practicePaths = ["questions", "tasks", "interview"].flatMap { name -> [String] in
      (try? index?[name]?.lines()) ?? []
    }.map(Self.normalized)
  }

  func findings(in lesson: Lesson) -> [Finding] {
    var names: [String] = Self.lessonNames + Self.fileNames(in: lesson.definition.value)
    names += files.otherLanguages(in: lesson.folder).map { $0 + ".md" }
    let loaded: [String] =
      lesson.texts.flatMap { $0.imagePaths + $0.includedPaths }
      + attachments(of: lesson.definition.value, at: lesson.definition.file.path)
    if lesson.phrases.root != nil { names.append(PhraseFile.name) }
    return findings(
      among: paths(in: lesson.folder, depth: 3),
      used: names.map { lesson.folder + "/" + $0 } + loaded,
      declaredIn: "lesson.yaml")
  }

  /// Looks in the top folder, and in folders of questions and tasks that belong to no lesson.
  func findings(in course: Course) -> [Finding] {
    guard let root = try? DataFile("course.yaml", in: files).root else { return [] }
    let folders: [String] = Set(practicePaths.map(Self.folder) + ["."]).filter { folder in
      !course.items.contains { (folder + "/").hasPrefix("./\($0.folder)/") }
    }
    return findings(
      among: folders.flatMap { paths(in: $0, depth: 0) }.filter { $0.hasSuffix(".yaml") },
      used: Self.fileNames(in: root.value), declaredIn: "course.yaml")
  }

  private func findings(among paths: [String], used: [String], declaredIn index: String)
    -> [Finding]
  {
    var unused: [String] = paths.sortedByBytes()
    func remove(_ patterns: [String]) {
      for pattern in patterns.map(Self.normalized) { unused.removeAll { $0.isLike(pattern) } }
    }
    remove(used + Self.courseNames + practicePaths)
    for path in practicePaths where !unused.isEmpty {
      // A file that cannot be parsed may refer to any of them, so report none.
      guard let file = try? DataFile(path, in: files) else { return [] }
      remove(attachments(of: file.root.value, at: path))
      // Markdown refers to an image as `![…](NAME)`.
      let text: String = files.contents(path) ?? ""
      unused.removeAll { text.contains(($0.split(separator: "/").last ?? "") + ")") }
      remove(Self.fileNames(in: file.root.value).map { Self.folder(of: path) + "/" + $0 })
    }
    let message = Text(
      "this file is not used; list it in practice.yaml or in a world's files or objects, or declare it in unusedFiles in \(index)",
      "这个文件没有被使用；请把它列入 practice.yaml 或 world 的 files、objects，或在 \(index) 的 unusedFiles 中声明")
    return unused.filter { !isAssignment($0) }.map {
      Finding(files.location(of: $0), nil, message[language])
    }
  }

  /// The files that a definition's worlds load, and patterns for those that they leave out of a folder.
  private func attachments(of definition: Value, at path: String) -> [String] {
    let found = Attachments(of: [(path, definition)], in: files)
    return found.paths + found.omissions.flatMap { [$0.path, $0.path + "/*"] }
  }

  private func paths(in folder: String, depth: Int) -> [String] {
    (files.list(folder) ?? []).flatMap { name -> [String] in
      if Self.ignored.contains(where: { name.isLike($0) }) { return [] }
      let path: String = Self.normalized(folder + "/" + name)
      if files.list(path) == nil { return [path] }
      return depth > 0 ? paths(in: path, depth: depth - 1) : []
    }
  }

  private func isAssignment(_ path: String) -> Bool {
    guard path.hasSuffix(".yaml"), let text = try? files.text(path),
      let root = try? DataFile(path, text: text, allowsDates: true).root
    else { return false }
    return root.value["id"] != nil && ["lesson", "quiz", "exam"].contains { root.value[$0] != nil }
  }

  /// The names that a definition loads or declares as unused, with `*` for each variable.
  private static func fileNames(in value: Value) -> [String] {
    guard case .object(let fields) = value else { return (value.array ?? []).flatMap(fileNames) }
    var items: [Value] = ["files", "objects", "unusedFiles"].flatMap { value.list($0) }
    items.append(value["unusedFiles"] ?? .null)
    let names: [String] = items.compactMap(\.string).map { name in
      guard let start = name.firstIndex(of: "<"), let end = name.lastIndex(of: ">") else {
        return name
      }
      return "\(name[..<start])*\(name[end...].dropFirst())"
    }
    return names + fields.values.flatMap(fileNames)
  }

  private static func folder(of path: String) -> String {
    ("./" + path).split(separator: "/").dropLast().joined(separator: "/")
  }

  private static func normalized(_ path: String) -> String {
    var names: [Substring] = []
    for name in path.split(separator: "/") where name != "." {
      if name == ".." { _ = names.popLast() } else { names.append(name) }
    }
    return names.joined(separator: "/")
  }
}
