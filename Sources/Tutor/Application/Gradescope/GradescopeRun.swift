import PracticeSessions
import Resources
import Submissions
import Terminal
import Transcripts
import Tree

/// Grades one submission in the folders that Gradescope gives an autograder.
struct GradescopeRun {
  private let root: String
  private let settings: GradescopeSettings
  private let metadata: Value
  private let roster: Roster?

  init(root: String) throws {
    func json(_ name: String) -> Value {
      Disk.read(root + "/" + name).text.flatMap { try? Value(json: $0) } ?? .null
    }
    self.root = root
    settings = GradescopeSettings(json("source/" + GradescopeSettings.fileName))
    _ = try Languages.chosen(settings.language.rawValue)
    metadata = json("submission_metadata.json")
    let path: String = root + "/source/roster.csv"
    roster = Disk.isRegularFile(path) ? try Roster(file: path) : nil
  }

  func writeResults() throws {
    var grades: [Grade] = try replayed().map(checkingSubmitter)
    for index in grades.indices {
      checkUploadTime(&grades[index])
      grades[index].translate(to: settings.language)
      // Only instructors see the standard output.
      for remark in grades[index].remarks {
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

  /// Runs `grade`, whose workers bound the time and memory that a submission can use.
  private func replayed() throws -> [Grade] {
    let child = try ChildProcess(
      [
        "grade", root + "/submission", "--assignment=\(root)/source/assignment.yaml",
        "--format=json", "--titles", "--lang=" + settings.language.rawValue,
      ] + (settings.lessons.map { ["--lessons=\(root)/source/" + $0] } ?? []))
    var report: String = ""
    var isOpen: Bool = true
    while isOpen {
      isOpen = child.receive()
      while let line = child.nextLine() { report += line }
    }
    let exitCode: Int32 = child.end(isKilled: false).exitCode
    if let rows = (try? Value(json: report))?.array { return rows.compactMap(Grade.init) }
    // An upload without a transcript is a usage error.
    guard exitCode == 2 else {
      throw ExitError(status: 3, message: "kubestep grade exited with \(exitCode)")
    }
    return []
  }

  /// An uploader's own due date includes their extension.
  private func checkUploadTime(_ grade: inout Grade) {
    let time = { (value: Value?) -> Deadline? in
      value?.string.flatMap { Deadline($0, zone: .machine) }
    }
    let standard: Deadline? = time(metadata["assignment"]?["due_date"])
    let own: [Deadline] = (metadata["users"]?.array ?? []).compactMap {
      time($0["assignment"]?["due_date"]) ?? standard
    }
    guard let due = own.max() ?? standard, let upload = time(metadata["created_at"]), upload > due
    else { return }
    grade.add(
      .late, "late: uploaded at \(upload.text), due \(due.text) in Gradescope",
      "迟交：上传时间是 \(upload.text)，Gradescope 中的截止时间是 \(due.text)")
  }

  /// Credits a transcript only if its learner ID is that of someone who uploaded it.
  private func checkingSubmitter(_ grade: Grade) -> Grade {
    var grade: Grade = grade
    grade.file = String(grade.file.trimmingPrefix(root + "/submission/"))
    guard grade.status != .unreadable else { return grade }
    let ids: [String] = (metadata["users"]?.array ?? []).flatMap { user -> [String] in
      let email: String = user["email"]?.string ?? ""
      let number: String = user["sid"]?.string ?? user["sid"]?.int.map(String.init) ?? ""
      return [number, email, String(email.prefix { $0 != "@" })].filter { !$0.isEmpty }
    }
    let author: Roster.Student? = roster?.student(id: grade.learner)
    let isSubmitter: Bool = ids.contains {
      Roster.canonical(id: $0) == Roster.canonical(id: grade.learner)
        || author != nil && roster?.student(id: $0) == author
    }
    if !isSubmitter {
      let submitter: String = ids.first ?? localized("an unknown user", "未知用户")
      grade.add(
        .wrongLearner, "handed in by \(submitter), but recorded by \(grade.learner)",
        "由 \(submitter) 提交，但记录属于 \(grade.learner)")
    }
    return grade
  }
}
