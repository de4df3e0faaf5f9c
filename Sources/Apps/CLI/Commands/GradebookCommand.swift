import AppSupport
import ArgumentParser
import Assignments
import Classroom
import Driver
import Grades
import Messages
import Platform
import Terminal
import Tree

/// `kubestep gradebook CLASS`.
struct GradebookCommand: ParsableCommand {
  enum Format: String, CaseIterable, ExpressibleByArgument { case text, csv, json }

  static let configuration = CommandConfiguration(
    commandName: "gradebook",
    abstract: localized("Print a class's grades for all assignments.", "输出全班所有作业的成绩。"),
    discussion: localized(
      "Results are stored in the class's cache folder, so a later run replays only the transcripts that are new or have changed. The exit code is 0 on success, and 2 if the class folder, its roster, its time zone or an assignment cannot be read.",
      "结果保存在班级的 cache 目录中，再次运行时只重放新增或有变化的记录。成功时退出码为 0；班级目录、名单、时区或作业无法读取时为 2。"))

  @Argument(
    help: .localized(
      "The class folder, which has assignments/ and data/.", "班级目录，其中应有 assignments/ 和 data/。",
      valueName: "class"))
  var folder: String
  @Option(help: .localized("Output format.", "输出格式。")) var format: Format = .text
  @Option(
    help: .localized(
      "Write to a file instead of standard output.", "写入文件，而不是标准输出。", valueName: "file"))
  var output: String?
  @OptionGroup var replays: ReplayOptions
  @Option(help: .language) var lang: String?
  @Option(help: .lessons) var lessons: String?
  /// For the teacher's server: skips active work and failed replays, and prints no gradebook.
  @Flag(help: .private) var background: Bool = false
  /// With `background`, repeats the failed replays too.
  @Flag(help: .private) var retry: Bool = false
  @OptionGroup var encoding: EncodingOption

  mutating func run() throws {
    let command: GradebookCommand = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    let language: Language = try Languages.chosen(lang)
    try replays.check()
    let assignmentsFolder: String = folder + "/assignments"
    let inputs: [String] = try Disk.at(assignmentsFolder) {
      try FileSystem.names(in: assignmentsFolder)
    }.map { assignmentsFolder + "/" + $0 }
    let destination = try ReportDestination(path: output, inputs: inputs)
    let course = SessionFactory(lessons: lessons)
    _ = try course.loadedCourse()
    let grades = ClassGrades(root: Disk.realPath(folder) ?? folder, course: course)
    grades.cache.acquire()
    let (valid, broken): ([AssignmentFolder.Assignment], [String]) = grades.assignments.current()
    grades.refresh()
    for file in grades.students.flatMap(\.files) where output != nil {
      try destination.protect(file.path)
    }
    for assignment in valid { try replay(assignment, grades) }
    let gradebook = try TermGradebook(grades, valid)
    for (file, entries) in gradebook.columns {
      PublishedResults(of: file, in: assignmentsFolder).write(
        entries.flatMap(\.record.work.attempts))
    }
    grades.cache.compact()
    if let problem = grades.cache.problem {
      CLIMessages.warn(path: grades.cache.folder, problem.text)
    }
    guard !background else { throw ExitError(status: grades.cache.problem == nil ? 0 : 2) }
    warn(grades, gradebook, folder: assignmentsFolder)
    switch format {
    case .text: try destination.write(gradebook.text(in: language))
    case .csv: try destination.write(gradebook.csv)
    case .json:
      let tree: Value = gradebook.tree(in: language) { $0.summary(in: language).tree }
      try destination.write(tree.indentedJSON(by: 2, escapingHTML: false).trimmed + "\n")
    }
    try destination.finish()
    if !broken.isEmpty || !grades.assignments.settingsProblems.isEmpty {
      throw ExitError(status: 2)
    }
  }

  /// Warns about entries that have no effect on the grades, and about deadlines that depend on this
  /// machine's time zone.
  @MainActor private func warn(
    _ grades: ClassGrades, _ gradebook: TermGradebook, folder assignmentsFolder: String
  ) {
    let roster: String = assignmentsFolder + "/" + ClassRoster.fileName
    (try? ClassRoster(besideAssignment: roster))?.roster.warnAboutUnusedCells(path: roster)
    for entry in grades.assignments.entries() {
      guard let file = entry.assignment?.file else { continue }
      let unmatched: [Text] = (gradebook.unmatched[file.id] ?? []).map { id, problem in
        Text("\(id): \(problem.english)".inOneLine, "\(id)：\(problem.chinese)".inOneLine)
      }
      for warning in [file.timeZoneWarning].compactMap(\.self) + unmatched {
        CLIMessages.warn(path: assignmentsFolder + "/" + entry.name, warning)
      }
      file.warnAboutEntries(path: assignmentsFolder + "/" + entry.name)
    }
    for (id, learners) in grades.unassignedWork {
      GradeCollector.warn(
        Text(listing: learners)[CLIMessages.language],
        AssignmentFolder.unknownID(id)[CLIMessages.language])
    }
  }

  @MainActor private func replay(_ assignment: AssignmentFolder.Assignment, _ grades: ClassGrades)
    throws
  {
    let files: [AttemptFile] = grades.gradable(assignment, includesActive: !background)
      .filter { $0.grade.isPending || $0.grade.canRetry && (retry || !background) }.map(\.file)
    let pool: WorkerPool = replays.pool(
      lessons: assignment.factory.folder, assignment: assignment.text, options: ["--titles"])
    var progress = Progress(profile: .current())
    defer { progress.finish() }
    let id: String = assignment.file.id.inOneLine
    var done: Int = 0
    for file in files where !background || grades.cache.problem == nil {
      try grades.replay(file, assignment, on: pool) {
        done += 1
        // Reporting to the parent also exits this process if the teacher's server has stopped.
        if background { ChildProcess.reply(done) }
        progress.report(
          localized(
            "Grading \(id): \(done) of \(files.count)", "正在为 \(id) 评分：\(done)/\(files.count)"))
      }
    }
    try pool.finish()
  }
}
