import CourseFormat
import Messages
import Scoring
import Tree

/// A course's quiz questions, exam tasks and interview questions. `practice.yaml` lists their
/// files.
package struct Practice: Sendable {
  package struct Topic: Sendable {
    package let id: String
    package let name: Text
    /// True if an exam draws its tasks only when it names the topic or the task.
    var isOnRequest: Bool = false
  }

  /// The topics of exam tasks.
  package let topics: [Topic]
  package let exams: [Curriculum]
  package private(set) var questions: [Template]
  package let tasks: [Template]
  /// The paths of the files with interview questions.
  package let interview: [String]
  package let files: LessonFiles

  /// - Parameter mode: `quiz`, `exam` or `interview`, to parse only the files that it needs.
  package init(_ course: LessonFiles, for mode: SessionMode? = nil) throws(LessonProblem) {
    let root = try Practice.index(of: course)
      .only(
        "format", "topics", "exams", "questions", "tasks", "interview", "kubernetes", "hostedDNS",
        "guards", "guardSettings")
    try root.checkFormat()
    let files: LessonFiles = try course.inheritingDefaults(of: root)
    var topics = try (root["topics"]?.list() ?? []).mapping { item throws(LessonProblem) in
      try item.only("id", "name", "onRequest")
      return Topic(
        id: try item.required("id").identifier(),
        name: try item.required("name").bothLanguages(),
        isOnRequest: try item["onRequest"]?.flag() ?? false)
    }
    self.files = files
    interview = try root["interview"]?.lines() ?? []
    // Without a mode, both are true.
    let isQuiz = mode ?? .quiz == .quiz
    let isExam = mode ?? .exam == .exam
    questions = isQuiz ? try Practice.templates(root["questions"], "questions", topics, files) : []
    tasks = isExam ? try Practice.templates(root["tasks"], "tasks", topics, files) : []
    // Without a list, the topics are those that the tasks name.
    for task in tasks where !topics.contains(where: { $0.id == task.topic }) {
      topics.append(Topic(id: task.topic, name: Text(task.topic, task.topic)))
    }
    self.topics = topics
    let templates: [Template] = tasks
    exams = try (isExam ? root["exams"]?.list() ?? [] : []).mapping { item throws(LessonProblem) in
      try Curriculum(item, topics: topics, tasks: templates)
    }
  }

  /// True if the course has anything to practice.
  package static func exists(in files: LessonFiles) -> Bool {
    files.has("practice.yaml") || !questionFiles(in: files).isEmpty
  }

  /// `practice.yaml`. If it is missing or lists no `questions`, they are the `questions.yaml` in each lesson's folder.
  package static func index(of files: LessonFiles) throws(LessonProblem) -> Entry {
    if files.has("practice.yaml") {
      let root: Entry = try DataFile("practice.yaml", in: files).root
      guard root.value.object != nil, root["questions"] == nil else { return root }
      var index: Value = root.value
      let paths: [String] = questionFiles(in: files)
      if !paths.isEmpty { index["questions"] = .array(paths.map(Value.string)) }
      return Entry(value: index, path: "", file: root.file)
    }
    let paths = questionFiles(in: files)
    guard !paths.isEmpty else {
      throw LessonProblem(files.root, nil, "no questions: add questions.yaml to a lesson's folder")
    }
    let index: Value = ["format": 1, "questions": .array(paths.map(Value.string))]
    return try DataFile("practice.yaml", text: index.json(escapingHTML: false), in: files).root
  }

  package static func questionFiles(in files: LessonFiles) -> [String] {
    ((try? Course(files.collectingProblems))?.items ?? []).map { $0.folder + "/questions.yaml" }
      .filter(files.has)
  }

  init(questions: [Template]) {
    topics = []
    exams = []
    tasks = []
    interview = []
    files = LessonFiles { _ in nil }
    self.questions = questions
  }

  /// Reads the templates from each file that `names` lists.
  /// - Parameter member: the field that holds the templates, `questions` or `tasks`.
  private static func templates(
    _ names: Entry?, _ member: String, _ topics: [Topic], _ files: LessonFiles
  ) throws(LessonProblem) -> [Template] {
    var templates: [Template] = []
    var ids: Set<String> = []
    let paths: [Entry] =
      try names.mapping { names throws(LessonProblem) in
        names.value.string == nil ? try names.list() : [names]
      } ?? []
    let lists: [[Template]] = try paths.mapping { name throws(LessonProblem) in
      let path = try name.string()
      guard files.has(path) else {
        throw name.problem("file not found: \(files.location(of: path))")
      }
      let root = try DataFile(path, in: files).root
      if member == "tasks", !topics.isEmpty,
        !topics.contains(where: { $0.id == root.value["topic"]?.string })
      {
        let known: String = topics.map(\.id).joined(separator: ", ")
        try files.report(
          LessonProblem(
            root.file.location, (root["topic"] ?? root).line,
            "topic must be one of the topics in practice.yaml: \(known)"))
      }
      return try self.templates(in: root, member, files)
    }
    // A fault can be selected by its ID, so it shares one namespace with tasks.
    for template in lists.joined().flatMap({ [$0] + $0.faults }) {
      if !ids.insert(template.id).inserted,
        let other = templates.first(where: { $0.id == template.id })
      {
        try files.report(template.problem("duplicate ID, also used in \(other.location)"))
        continue
      }
      templates.append(template)
    }
    let items: [Template] = templates.filter { $0.variant.fault == nil }
    guard member == "tasks" else { return items }
    // A task with `combines` takes its setup from another task, which is now known.
    return try items.mapping { task throws(LessonProblem) -> Template? in
      guard task.entry["combines"] != nil else { return task }
      return try task.entry.recovering { () throws(LessonProblem) in try task.combined(among: items)
      }
    }.compactMap(\.self)
  }

  static func templates(
    in root: Entry, _ member: String, _ files: LessonFiles
  ) throws(LessonProblem) -> [Template] {
    if member == "tasks" {
      try root.only("format", "lesson", "topic", "worlds", "tasks").checkFormat()
    } else {
      try root.only("format", "lesson", "topic", "worlds", "onRequest", member).checkFormat()
      _ = try root["onRequest"]?.flag()
    }
    let lesson = try root.required("lesson").identifier()
    let topic = try root["topic"]?.identifier() ?? (member == "tasks" ? lesson : "")
    return try root.required(member).list().mapping { entry throws(LessonProblem) in
      try Template(entry, lesson: lesson, topic: topic, worlds: root["worlds"], files)
    }
  }

  /// The same practice with only some of its quiz questions.
  package func keepingQuestions(where isKept: (Template) -> Bool) -> Practice {
    var practice: Practice = self
    practice.questions = questions.filter(isKept)
    return practice
  }

  package func question(_ id: String) -> Template? { questions.first { $0.id == id } }

  /// A task by its own ID, or by the ID of one of its faults.
  package func task(_ id: String) -> Template? {
    tasks.first { $0.id == id } ?? tasks.lazy.flatMap(\.faults).first { $0.id == id }
  }

  /// The questions of a quiz that names no topic.
  package var defaultQuestions: [Template] { questions.filter { !$0.isOnRequest } }

  /// The topics of an exam that names none.
  package var defaultTopics: [String] { topics.filter { !$0.isOnRequest }.map(\.id) }
}
