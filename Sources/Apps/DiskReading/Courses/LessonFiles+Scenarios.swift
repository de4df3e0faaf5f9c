import CourseFormat
import LessonContent

extension LessonFiles {
  /// The files of a folder or a zip.
  init(folder: String, isStrict: Bool = false) {
    self.init(root: folder, isStrict: isStrict) { path in
      // A course without faults of its own has those of the built-in course.
      let builtIn: String? = path == FaultTable.path ? CourseFolder.builtInPath : nil
      return CourseDisk.read(path, in: folder) ?? builtIn.flatMap { CourseDisk.read(path, in: $0) }
    }
    list = { CourseDisk.list($0, in: folder) }
    folderFilter = { [plain = self] in WorldFolderRules($0, in: plain, isBuild: $1).reason(toOmit:)
    }
  }

  /// Adds the scenarios below the root as lessons. Each can read only its own folder.
  mutating func addScenarios() throws(LessonProblem) {
    let course = try ScenarioCourse(self, name: CourseDisk.name(of: root))
    let items: [CourseItem] = course.items
    discoveryWarnings += course.warnings
    guard !items.isEmpty else { return }
    standaloneFolders += items.map(\.folder)
    scenarios = Dictionary(items.map { ($0.folder, $0) }) { first, _ in first }
    let plain: LessonFiles = self
    read = { try? plain.readWithScenarios($0) }
    generationProblem = { path in
      do throws(LessonProblem) { _ = try plain.readWithScenarios(path) } catch { return error }
      return nil
    }
  }

  /// Warns about scenarios beside lessons. They are left out, so that such a folder remains the
  /// same course as in 0.7.0.
  mutating func warnAboutScenarios() {
    for name in list(".") ?? [] where ScenarioCourse.isScenario(subfolder(name)) {
      discoveryWarnings.append(
        LessonProblem(
          location(of: name), nil, "a scenario beside lessons is left out; open its own folder"))
    }
  }

  /// Reads a file, generating `lesson.yaml` and `en.md` for a path in a scenario's folder.
  private func readWithScenarios(_ path: String) throws(LessonProblem) -> String? {
    let item: CourseItem? = path.indices.lazy.filter { path[$0] == "/" }.compactMap {
      scenarios[String(path[..<$0])]
    }.first
    guard let item else { return read(path) }
    let scenarioFiles = LessonFiles(folder: location(of: item.folder))
    switch String(path.dropFirst(item.folder.count + 1)) {
    case "lesson.yaml": return try ScenarioLesson(id: item.id, scenarioFiles).definition
    case "en.md": return try ScenarioLesson(id: item.id, scenarioFiles).text
    case "zh-Hans.md": return nil
    case let name: return scenarioFiles.read(name)
    }
  }
}
