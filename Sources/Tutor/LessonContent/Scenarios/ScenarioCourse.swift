import CourseFormat
import Files
import Hashing
import Messages
import Tree

/// Finds the scenarios in a repository, in the order of its `structure.json` or pathway files, or else by name.
///
/// A scenario is a Killercoda or Katacoda tutorial: a folder with an `index.json`.
package struct ScenarioCourse {
  private static let maxDepth: Int = 4
  private static let mostFolders: Int = 5_000

  package private(set) var items: [CourseItem] = []
  package private(set) var warnings: [LessonProblem] = []
  private let files: LessonFiles
  private let name: String
  private var visited: Set<String> = []
  private var ids: Set<String> = []

  /// - Parameter name: the top folder's name, which gives the ID if that folder is itself a
  ///   scenario.
  package init(_ files: LessonFiles, name: String) throws(LessonProblem) {
    self.files = files
    self.name = name
    try visit(".", title: nil, group: nil, depth: 0)
  }

  /// True if a folder has a scenario's `index.json`, even an invalid one, and is not a lesson.
  package static func isScenario(_ files: LessonFiles) -> Bool {
    guard let text = files.contents(ScenarioIndex.name), !files.has("lesson.yaml") else {
      return false
    }
    guard let root = try? Value(json: text) else { return true }
    return root["details"] != nil || root["backend"] != nil
  }

  private mutating func visit(_ path: String, title: String?, group: String?, depth: Int)
    throws(LessonProblem)
  {
    let folder: String = path == "." ? path : String(FilePath.absolute(path, in: "/").dropFirst())
    guard depth <= Self.maxDepth, let names = files.list(path), visited.insert(folder).inserted
    else { return }
    guard visited.count <= Self.mostFolders else {
      throw LessonProblem(files.root, nil, "more than 5,000 folders; name the folder of a course")
    }
    let contents: LessonFiles = files.subfolder(folder)
    if Self.isScenario(contents) {
      return add(folder, title: title ?? (try? ScenarioIndex(in: contents))?.title, group: group)
    }
    let structure: Value? =
      contents.has("structure.json") ? try contents.json("structure.json") : nil
    let pathway: Value? = try? files.json(folder + "-pathway.json")
    // `structure.json` lists all children. Otherwise the pathway's come first, and then the rest.
    let children: [Value] =
      structure?["items"]?.array
      ?? (pathway?["courses"]?.array ?? [])
      + names.filter { !$0.hasPrefix(".") && $0 != "node_modules" }
      .sorted { Self.sortKey($0).precedes(Self.sortKey($1)) }.map { ["path": .string($0)] }
    let heading: String? =
      depth == 0 ? nil : title ?? ScenarioIndex.line((structure ?? pathway)?["title"]) ?? folder
    for child in children {
      guard let name = (child["path"] ?? child["course_id"])?.string else { continue }
      if structure?["items"] != nil, contents.list(name) == nil {
        warnings.append(
          LessonProblem(
            contents.location(of: "structure.json"), nil,
            "items: no folder \(name.withoutControlCharacters) in this course"))
      }
      try visit(
        folder + "/" + name, title: ScenarioIndex.line(child["title"]), group: heading,
        depth: depth + 1)
    }
  }

  private mutating func add(_ folder: String, title: String?, group: String?) {
    let last: String = folder == "." ? name : FilePath.split("/" + folder).name
    let id: String =
      [last, folder].map(Lesson.id).first { !ids.contains($0) } ?? Lesson.id(forName: folder + "…")
    ids.insert(id)
    items.append(
      CourseItem(
        id: id, folder: folder, title: Text(title ?? id, title ?? id), isPresent: true,
        group: group.map { Text($0, $0) }))
  }

  /// Puts `lab2` before `lab10`.
  private static func sortKey(_ name: String) -> String {
    let start: Substring = name.prefix { !$0.isNumber }
    let rest: Substring = name[start.endIndex...]
    return start + String(repeating: "0", count: max(0, 6 - rest.prefix(while: \.isNumber).count))
      + rest
  }
}

extension Lesson {
  /// Derives an ID, such as `config-maps` from `Config Maps`. A hash is appended if the name is too
  /// long or not ASCII.
  package static func id(forName name: String) -> String {
    let name: String = name.lowercased()
    let id: String = name.split { !$0.isASCII || !($0.isLetter || $0.isNumber) }.joined(
      separator: "-")
    if (1...40).contains(id.count), name.allSatisfy(\.isASCII) { return id }
    return "\(id.isEmpty ? "lesson" : id.prefix(33))-\(SHA256.hex(of: name).prefix(6))"
  }
}
