import AppSupport
import ArgumentParser
import CourseFormat
import DiskReading
import LessonContent
import LessonProofs
import Server
import Terminal
import Tree

/// `kubestep check [LESSON…]`: tests a course by running its lessons, questions and tasks.
struct CheckCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: localized("Check lessons, questions and assignment files.", "检查课程、题目和作业文件是否有误。"),
    discussion: localized(
      "Lessons and questions are checked by running them. Exit code: 0 no errors, 1 a check failed, 2 an assignment file cannot be parsed, 3 a course file is invalid. A warning fails the check only with --strict or --warnings-as-errors, or in the built-in course.",
      "课程和题目通过实际运行来检查。退出码：0 没有错误，1 有检查未通过，2 作业文件无法解析，3 课程文件格式有误。只有使用 --strict 或 --warnings-as-errors，或者检查内置课程时，警告才会导致检查不通过。"
    ))

  @Argument(
    help: .localized(
      "Lessons (ID, number, folder or file), question or exam task IDs, assignment or world files, 'practice' for all questions and tasks, or 'docs' for the examples of docs (default: everything).",
      "课程（ID、编号、目录或文件）、题目或考试任务的 ID、作业文件、环境文件；practice 表示所有题目和任务，docs 表示 docs 命令的示例（默认检查全部）。"))
  var names: [String] = []
  @Option(
    help: .localized(
      "Number of random seeds to try for each question and task.", "每道题目和任务要尝试的随机数种子个数。"))
  var seeds: Int = 1
  @Flag(
    help: .localized(
      "Apply the built-in course's style rules, which make most warnings errors.",
      "采用内置课程的风格规范，并把大多数警告视为错误。"))
  var strict: Bool = false
  @Flag(
    help: .localized(
      "Treat every warning as an error, without the style rules.", "把所有警告视为错误，但不采用风格规范。"))
  var warningsAsErrors: Bool = false
  @Flag(
    help: .localized(
      "Play solutions and claims once, in one language and without detours, and try only a sample of the questions and tasks.",
      "只用一种语言把参考解答和断言运行一遍，不尝试其他操作路径，题目和任务只做抽查。"))
  var quick: Bool = false
  @Flag(help: .localized("List the computed answers.", "列出计算得到的答案。"))
  var answers: Bool = false
  @Option(help: .language) var lang: String?
  @Option(help: .lessons) var lessons: String?
  /// For a worker process: checks the shard `INDEX/COUNT` of `practice`, and prints JSON.
  @Option(help: .private) var shard: String?
  /// For a worker process: leaves the problems of `course.yaml` for its parent to report.
  @Flag(help: .private) var worker: Bool = false
  /// For `UploadCheck`: checks a zip in this one process, so that its limits cover all the work.
  @Flag(help: .private) var upload: Bool = false
  @OptionGroup var encoding: EncodingOption

  mutating func run() throws {
    if upload { try UploadCheck.begin(zip: names.first ?? "") }
    _ = try Languages.chosen(
      lang,
      lessons: lessons ?? names.first.flatMap { try? CourseFolder.path(named: $0, lessons: nil) })
    var status: Int32 = 0
    var targets: [ParallelCheck.Target] = []
    if names.isEmpty { targets = try self.targets(in: CourseFiles.folder(lessons), &status) }
    let worlds: [String] = names.filter(WorldCheck.isWorld)
    for world in worlds { status = max(status, try WorldCheck.run(world)) }
    let assignments: [String] = names.filter { !worlds.contains($0) }.flatMap(AssignmentCheck.files)
    status = max(status, AssignmentCheck(lessons: lessons).run(assignments))
    let names: [String] = names.filter { AssignmentCheck.files(named: $0).isEmpty }
    let paths = try names.map { try CourseFolder.path(named: $0, lessons: lessons) }
    for (name, path) in zip(names, paths) {
      if let path {
        targets += try self.targets(in: path, &status)
      } else {
        let files = try CourseFiles.find(lessons ?? paths.compactMap { $0 }.first)
        let proof = try courseProof(files)
        if proof.isListBroken, !worker { throw ExitError(status: report(proof.proofOfCourse())) }
        targets.append(ParallelCheck.Target(name: try id(of: name, proof), folder: files.root))
      }
    }
    if shard == nil, !quick { targets = targets.map(\.sharded) }
    if upload || targets.count == 1 && targets[0].shardCount == 1 {
      for target in targets { status = max(status, try check(target)) }
    } else if !targets.isEmpty {
      var options: [String] = [
        "--seeds=\(seeds)", "--lang=" + (Languages.contentTag ?? CLIMessages.language.rawValue),
      ]
      if strict { options.append("--strict") }
      if warningsAsErrors { options.append("--warnings-as-errors") }
      if quick { options.append("--quick") }
      if answers { options.append("--answers") }
      status = max(status, try ParallelCheck(targets: targets, options: options).run())
    }
    if status > 0 { throw ExitError(status: status) }
  }

  /// Returns the lessons and practice to check in a folder. For a whole course, this first checks
  /// the files that its lessons share, and raises `status` if they fail.
  private func targets(in path: String, _ status: inout Int32) throws -> [ParallelCheck.Target] {
    let folder = try CourseFolder(path)
    let proof = try courseProof(folder.files)
    if folder.lesson == nil || proof.course.isStandalone && folder.files.has("glossary.yaml") {
      status = max(status, report(proof.proofOfCourse()))
    }
    var ids = proof.course.present.filter { $0.folder == folder.lesson ?? $0.folder }.map(\.id)
    if folder.lesson == nil || proof.course.isStandalone, Practice.exists(in: folder.files),
      !ids.contains("practice")
    {
      ids.append("practice")
    }
    return ids.map { ParallelCheck.Target(name: $0, folder: folder.files.root) }
  }

  /// Resolves an argument to the ID of a lesson, a question or an exam task, or to `practice` or
  /// `docs`.
  private func id(of name: String, _ proof: CourseChecker) throws -> String {
    let course = proof.course
    let files = proof.files
    if name == "practice" || name == PracticeProof.docsTarget && course.hasExamples { return name }
    if let known = try? Practice(files), known.question(name) ?? known.task(name) != nil {
      return name
    }
    // The name may be a question in a file that cannot be parsed. If so, report that error.
    if course.find(name) == nil, Practice.exists(in: files) {
      _ = try PracticeFiles.practice(files)
    }
    return try CourseFiles.item(name, in: course).id
  }

  private func check(_ target: ParallelCheck.Target) throws -> Int32 {
    let proof = try courseProof(CourseFiles.find(target.folder))
    let isPractice = target.name == "practice"
    var status: Int32 = 0
    if let item = proof.course.present.first(where: { $0.id == target.name }) {
      status = report(proof.proof(of: item))
      // A lesson may itself be called `practice`.
      guard isPractice, Practice.exists(in: proof.files) else { return status }
    }
    let result = PracticeProof.proof(
      proof.files, seeds: 1...UInt64(max(1, min(seeds, 100_000))),
      only: isPractice ? [] : [target.name], shard: shard.flatMap(Shard.init(parsing:)) ?? .whole,
      options: proofOptions)
    return max(status, report(result))
  }

  private var proofOptions: ProofOptions {
    var options = ProofOptions()
    options.isQuick = quick
    options.listsAnswers = answers
    options.language = CLIMessages.language
    return options
  }

  private func courseProof(_ files: LessonFiles) throws -> CourseChecker {
    var files = files
    if strict { files.isStrict = true }
    do throws(LessonProblem) { return try CourseChecker(files, options: proofOptions) } catch {
      throw ExitError(broken: error)
    }
  }

  /// Prints a result and returns its exit code.
  private func report(_ proof: CheckReport) -> Int32 {
    let proof: CheckReport = warningsAsErrors ? proof.withWarningsAsErrors : proof
    if upload {
      for finding in proof.findings {
        ChildProcess.reply(UploadCheck.Reply.failure(finding.description))
      }
    } else {
      Output.write(shard == nil ? proof.text : proof.json)
    }
    return proof.exitCode
  }
}

extension CheckReport {
  /// 0 if every check passed, 1 if one failed, and 3 if a course file is invalid.
  var exitCode: Int32 {
    if isBroken { return 3 }
    return holds ? 0 : 1
  }
}
