import CourseFormat
import Messages
import Tree

extension Lesson {
  /// Reads a lesson's folder: `lesson.yaml` and a text in one or both languages.
  package init(folder: String, in course: LessonFiles) throws(LessonProblem) {
    // When problems are being collected, the texts are read first, so that an unreadable
    // `lesson.yaml` does not hide their problems.
    if course.log != nil { _ = try Self.texts(in: folder, course) }
    let file = try DataFile(folder + "/lesson.yaml", in: course)
    let root = try file.root.only(
      "format", "id", "version", "title", "minutes", "needs", "world", "scene", "steps",
      "kubernetes", "hostedDNS", "guards", "summary", "primer", "parts", "unusedFiles",
      "unsimulated")
    try root.checkFormat()
    _ = try root["unusedFiles"]?.lines()
    let files: LessonFiles = try course.inheritingDefaults(of: root)
    self.folder = folder
    definition = root
    isScenario = course.scenarios[folder] != nil
    id = try root.required("id").identifier()
    version = try root.required("version").integer(in: 1...1_000_000)
    title = try root.required("title").bothLanguages()
    summary = try root["summary"]?.bothLanguages()
    primer = try root["primer"]?.bothLanguages()
    unsimulated =
      try root["unsimulated"]?.list().mapping { item throws(LessonProblem) in
        try item.bothLanguages()
      } ?? []
    parts = try LessonPart.list(in: root)
    needs =
      try root["needs"]?.list().mapping { entry throws(LessonProblem) in try entry.identifier() }
      ?? []
    // Decode the starting world, and then the steps.
    let world = try root.required("world")
    let entries = try root.required("steps").list()
    let additions: String = folder + "/" + ScenarioLesson.worldFile
    if isScenario, files.has(additions) {
      // Decoding this file separately reports its errors with its own name and line numbers.
      _ = try LessonStart(DataFile(additions, in: files).root, folder: folder, files)
    }
    let start = try LessonStart(world, folder: folder, files)
    self.start = start
    scene = try root["scene"]?.scene()
    var steps: [Step] = []
    // After a problem in a step's setup or solution, the state of the world is unknown. The
    // following steps then become stand-ins, until one starts a new world.
    var isStateKnown: Bool = !world.isDamaged
    for entry in entries {
      let step: Step? = try entry.recovering { () throws(LessonProblem) in
        try Step(entry, start: start, folder: folder, files)
      }
      if let stepWorld = entry["world"] {
        isStateKnown = stepWorld.value != "fresh" || !world.isDamaged
      }
      if let id = step?.id, steps.contains(where: { $0.id == id }) {
        try entry.report(
          LessonProblem(file.location, entry.line, "\(entry.path): duplicate step ID \(id)"))
      }
      if step == nil || Step.setupFields.contains(where: { entry[$0]?.isDamaged == true }) {
        isStateKnown = false
      }
      if let step, isStateKnown, !entry.isDamaged {
        steps.append(step)
      } else {
        // A stand-in is a placeholder that lets `kubestep check` go on to report later problems.
        steps.append(Step(standingInFor: isStateKnown ? step : nil, entry))
      }
      // The solution is missing, or under a misspelled name.
      if let step, step.kind == .task, step.lines.isEmpty, entry.isDamaged { isStateKnown = false }
    }
    guard !steps.isEmpty else { throw root.problem("a lesson needs at least one step") }
    self.steps = steps
    phrases = try PhraseFile(folder: folder, in: files)
    (languages, texts) = try Self.texts(in: folder, files)
    guard !texts.isEmpty else {
      throw LessonProblem(
        files.location(of: folder), nil, "a lesson needs en.md, zh-Hans.md or another LANGUAGE.md")
    }
  }

  /// Loads the Markdown to show with each interface language. A strict course must have both
  /// English and Chinese. Any other may have either, or a third language.
  static func texts(in folder: String, _ files: LessonFiles) throws(LessonProblem)
    -> ([Language], [LessonText])
  {
    var languages: [Language] = []
    var texts: [LessonText] = []
    let tags: [String] = Language.allCases.map(\.rawValue).filter {
      files.isStrict || files.has("\(folder)/\($0).md")
    }
    let all: [String] =
      tags + (tags.isEmpty || files.languageTag != nil ? files.otherLanguages(in: folder) : [])
    for language in Language.allCases {
      // A text in any other language is shown with the English interface.
      let fallback: String? = tags.isEmpty && language == .english ? all.first : nil
      guard
        let tag = LessonFiles.tag(for: language, preferring: files.languageTag, among: all)
          ?? fallback,
        let text = try files.recovering({ () throws(LessonProblem) in
          try LessonText("\(folder)/\(tag).md", in: files)
        })
      else { continue }
      languages.append(language)
      texts.append(text)
    }
    return (languages, texts)
  }
}
