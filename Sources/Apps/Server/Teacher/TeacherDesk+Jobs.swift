import AppSupport
import Assignments
import Classroom
import Driver
import Grades
import HTTPServer
import Platform
import Tree

/// Replays and exports. Each runs a `kubestep` command at low priority, within the grader's limits.
extension TeacherDesk {
  /// The URL of a replay page. It contains digests of the IDs, because proxies change some
  /// characters that an ID may have.
  func replayLink(_ request: WebRequest) throws -> Value {
    var keys: [String] = try ["id", "learner"].map { Self.digest(try request.string($0)) }
    if let attempt = request.integer("attempt") { keys.append(String(attempt)) }
    _ = try transcript(keys, request)
    return ["url": .string((["replay", request.language.rawValue] + keys).joined(separator: "/"))]
  }

  private func transcript(_ keys: [String], _ request: WebRequest) throws -> (
    path: String, lessons: String?
  ) {
    guard
      let assignment = assignments.current().valid
        .first(where: { Self.digest($0.file.id) == keys.first }),
      let student = grades.students.first(where: {
        Self.digest($0.learner) == keys.dropFirst().first
      })
    else { throw WebError.noTranscript }
    let files: [AttemptFile] = student.attempts(at: assignment.file)
    let number: Int = keys.count > 2 ? Int(keys[2]) ?? 0 : files.count
    guard number > 0, number <= files.count else { throw WebError.noTranscript }
    return (files[number - 1].path, assignment.factory.folder)
  }

  func startReplay(_ request: WebRequest) throws {
    let (path, lessons): (String, String?) = try transcript(request.strings("keys"), request)
    try start(request) { folder in
      try Self.response(page: WebJob.page(of: path, lessons: lessons, in: folder, request))
    }
  }

  /// Serves a generated page, repeating the content security policy from its head as a header.
  nonisolated static func response(page html: String) throws -> ServerResponse {
    guard
      let policy = html.utf8Lines.prefix(8).map({ String(decoding: $0, as: UTF8.self) })
        .first(where: { $0.contains("Content-Security-Policy") })?
        .split(separator: "\"").dropLast().last
    else { throw WebError.noPage }
    return .content(html, type: "text/html", policy: policy + "; frame-ancestors 'none'")
  }

  func startExport(_ request: WebRequest) throws {
    let valid: [AssignmentFolder.Assignment] = assignments.current().valid
    guard
      valid.contains(where: {
        grades.gradable($0, includesActive: false).contains(where: \.grade.isPending)
      })
    else {
      return request.respond(Self.download(try TermGradebook(grades, valid).csv))
    }
    try start(request) { [command = grading.command] folder in
      try WebJob.run(command + ["--format=csv"], in: folder, request)
      guard let csv = Disk.read(folder + "/output").text else {
        throw WebError(
          422, "Grading failed. Run kubestep gradebook on the server for the reason.",
          "评分失败。请在服务器上运行 kubestep gradebook 查看原因。")
      }
      return Self.download(csv)
    }
  }

  private nonisolated static func download(_ csv: String) -> ServerResponse {
    // Excel needs a byte order mark for names outside ASCII.
    let mark: String = csv.utf8.allSatisfy { $0 < 128 } ? "" : "\u{FEFF}"
    let result: Value = [
      "name": "gradebook.csv", "base64": .string(Base64.encoded(Array((mark + csv).utf8))),
    ]
    return .json(result.json(), status: 200)
  }

  func startWorksheet(_ request: WebRequest) throws {
    let (entry, _) = try find(request)
    if let problem = entry.problem.map(describe) {
      throw WebError(409, problem.english, problem.chinese)
    }
    let sheet = try Upload(request)
    let name = String(try request.string("name").inOneLine.suffix(200))
    var options: [String] = [data, "--assignment=" + path(of: entry.name)]
    options.append("--jobs=\(min(CurrentProcess.processorCount, 4))")
    if let lessons = settings.lessons { options.append("--lessons=" + lessons) }
    if let encoding = sheet.encoding { options.append("--encoding=" + encoding.name) }
    for name in ["column", "replace"] {
      if let value = request.fields[name]?.string { options.append("--\(name)=" + value.inOneLine) }
    }
    try start(request) { [options] folder in
      let upload: String = folder + "/upload.csv"
      let held: String = folder + "/held.json"
      if let reason = Disk.put(upload, sheet.bytes) { throw WebError.notSaved(reason) }
      try WebJob.run(
        ["grade", "--gradebook=" + upload, "--held-json=" + held] + options, in: folder, request)
      guard var result = Disk.read(held).text.flatMap({ try? Value(json: $0) }) else {
        throw WebError(
          422, "Grading failed. Run kubestep grade on the server for the reason.",
          "评分失败。请在服务器上运行 kubestep grade 查看原因。")
      }
      for key in ["problem", "summary"] {
        if let text = result[key]?.string {
          result[key] = .string(text.replacing(upload, with: name))
        }
      }
      let filled: [UInt8] = (try? Disk.bytes(folder + "/output", limit: 64 << 20)) ?? []
      result["name"] = .string(name)
      result["base64"] = .string(Base64.encoded(filled))
      return .json(result.json(escapingHTML: true), status: 200)
    }
  }

  func start(
    _ request: WebRequest, _ job: @escaping @Sendable (String) throws -> ServerResponse
  ) throws {
    guard WebJob.count < 3 else {
      throw WebError(
        409, "Three replays or worksheets are being prepared. Try again when one is ready.",
        "已有三个回放或评分表正在生成。请等其中一个完成后再试。")
    }
    try WebJob.start(request, job)
  }
}
