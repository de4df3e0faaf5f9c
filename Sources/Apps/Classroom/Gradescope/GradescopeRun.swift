import AppSupport
import Assignments
import Driver
import Grades
import Messages
import Scoring
import Submissions
import Terminal
import Tree

/// Grades one submission in the folders that Gradescope gives an autograder.
package struct GradescopeRun {
  private let root: String
  private let settings: GradescopeSettings
  private let metadata: Value
  private let rosters: Enrollment
  /// The IDs of each student who made the submission.
  private let uploaders: [[String]]

  package init(root: String) throws {
    func json(_ name: String) -> Value {
      Disk.read(root + "/" + name).text.flatMap { try? Value(json: $0) } ?? .null
    }
    self.root = root
    settings = GradescopeSettings(json("source/" + GradescopeSettings.fileName))
    _ = try Languages.chosen(settings.language.rawValue)
    metadata = json("submission_metadata.json")
    let path: String = root + "/source/roster.csv"
    let roster: Roster? = Disk.isRegularFile(path) ? try Roster(file: path) : nil
    rosters = Enrollment(
      [try ClassRoster(besideAssignment: path)?.roster, roster].compactMap(\.self))
    // Only `email` is documented, so everything works without `sid`.
    uploaders = (metadata["users"]?.array ?? []).map { user in
      let email: String = user["email"]?.string ?? ""
      let number: String = user["sid"]?.string ?? user["sid"]?.int.map(String.init) ?? ""
      return [number, email, String(email.prefix { $0 != "@" })].filter { !$0.isEmpty }
    }
  }

  package func writeResults() throws {
    var grades: [Grade] = try replayed()
    for index in grades.indices {
      grades[index].file = String(grades[index].file.trimmingPrefix(root + "/submission/"))
      grades[index].translate(to: settings.language)
      // Only instructors see the standard output.
      for remark in grades[index].flags {
        Output.write(
          "\(grades[index].file): \(remark.code.rawValue): \(remark.message)".inOneLine + "\n")
      }
    }
    if grades.isEmpty {
      var missing = Grade("")
      missing.add(
        .missing, "no transcript was uploaded; upload the file that --record wrote",
        "没有上传记录文件；请上传 --record 写入的文件")
      missing.translate(to: settings.language)
      grades = [missing]
    }
    let total: Value? = metadata["assignment"]?["total_points"]
    let platformTotal: Int? = total.flatMap { Int(points: $0.string.map(Value.decimal) ?? $0) }
    let results = GradescopeResults(
      language: settings.language,
      total: settings.points.map { $0 * 1_000 } ?? platformTotal ?? 100_000,
      visibility: settings.visibility)
    let path: String = root + "/results/results.json"
    try Disk.at(path) { try AtomicFile.write(results.text(for: grades), to: path, mode: 0o644) }
  }

  private func replayed() throws -> [Grade] {
    let path: String = root + "/source/assignment.yaml"
    let factory = SessionFactory(lessons: settings.lessons.map { root + "/source/" + $0 })
    let text: String = try AssignmentFile.text(at: path)
    var file = try AssignmentFile(text, path: path, factory)
    file.enrollment = rosters
    for ids in uploaders where !ids.isEmpty {
      file.enrollment.add(
        Enrollment.Student(id: ids[0], name: ""), ids: ids,
        knownAs: ids.first { rosters.student($0) != nil })
    }
    if let due = extendedDueDate { file.extend(uploaders.flatMap(\.self), until: due) }
    let gradebook = Gradebook(roster: nil, assignment: file)
    gradebook.isGradedAlone = true
    gradebook.upload = upload
    gradebook.list.uploaders = uploaders.flatMap(\.self)
    // The workers bound the time and memory that a submission can use.
    let pool: WorkerPool = .graders(
      jobs: nil, limits: Limits(seconds: nil), lessons: factory.folder, assignment: text,
      options: ["--titles"])
    let collector = GradeCollector(
      into: gradebook, pool,
      HostedWork(
        in: NamedClass(assignment: nil, paths: []), assignment: file, includesPractice: false,
        course: factory),
      sparing: try ReportDestination(path: nil, inputs: []))
    collector.assignment = file
    try collector.collect([root + "/submission"])
    var rows: [Grade] = []
    try gradebook.read { row, _ in rows.append(row) }
    return rows
  }

  private static func time(_ value: Value?) -> Deadline? {
    value?.string.flatMap { Deadline($0, zone: .machine) }
  }

  private var dueDate: Deadline? { Self.time(metadata["assignment"]?["due_date"]) }

  /// The latest due date of an uploader, if it is after the assignment's. Gradescope does not
  /// document this field. Without it, an extension needs an accommodation in the assignment file.
  private var extendedDueDate: Deadline? {
    let dueDates: [Deadline] = (metadata["users"]?.array ?? []).compactMap {
      Self.time($0["assignment"]?["due_date"])
    }
    return dueDates.filter { $0.unixSeconds > dueDate?.unixSeconds ?? .min }.max()
  }

  private var upload: Upload? {
    guard let due = extendedDueDate ?? dueDate, let time = Self.time(metadata["created_at"]) else {
      return nil
    }
    return Upload(
      time > due ? .late(seconds: time.unixSeconds - due.unixSeconds) : .onTime,
      hasExtension: extendedDueDate != nil,
      evidence: Text(
        "uploaded at \(time.text), due \(due.text) in Gradescope",
        "上传时间是 \(time.text)，Gradescope 中的截止时间是 \(due.text)"))
  }
}
