import AppSupport
import Assignments
import Grades
import Scoring
import Submissions
import Terminal
import TranscriptFormat

/// Finds the transcripts in the paths of `grade`, and has them replayed.
package final class GradeCollector {
  private let gradebook: Gradebook
  private let pool: WorkerPool
  private let destination: ReportDestination
  private var hosted: HostedWork
  private var progress = Progress(profile: .current())
  package var assignment: AssignmentFile?
  package var passMark: PassMark?
  /// Where replay pages go.
  package var folder: ReportFolder?
  package var cache: (entries: ReplayCache, context: String)?
  /// False if the report has no use for the titles that cached results have.
  package var keepsOutlines: Bool = true

  package init(
    into gradebook: Gradebook, _ pool: WorkerPool, _ hosted: HostedWork,
    sparing destination: ReportDestination
  ) {
    self.gradebook = gradebook
    self.pool = pool
    self.hosted = hosted
    self.destination = destination
  }

  package func collect(_ paths: [String]) throws {
    defer { progress.finish() }
    let arguments = Set(paths)
    // Most of a class server's files belong to other assignments, or have a cached result.
    let reader = SubmissionReader(paths: paths) {
      arguments.contains($0) || StudentFolder.path(containing: $0) == nil
    }
    // A student who has two sign-ins has two folders.
    var groups: [(files: [AttemptFile], assignment: AssignmentFile?, path: String)] = []
    var positions: [[String]: Int] = [:]
    while let submission = reader.next() {
      if folder?.contains(submission) == true || ReplayCache.contains(submission.path) { continue }
      let path: String = submission.path
      switch arguments.contains(path) ? .unrelated : hosted.verdict(on: path) {
      case .unrelated: try add(submission)
      case .ignored: continue
      case .practice(let transcript): gradebook.addPractice(transcript, path: path)
      case .unassigned(let start, let isSameWork):
        progress.finish()
        Self.warn(path, AssignmentFolder.unknownID(start.assignment)[CLIMessages.language])
        guard isSameWork, let key = assignment?.enrollment.key(start.learner) else { continue }
        gradebook.formerAssignments[key] = start.assignment
      case .attempts(let files, let assignment):
        let student: Enrollment.Student? = assignment?.enrollment.student(
          files[0].start?.learner ?? "")
        let key: [String] = student.map { [assignment?.id ?? "", $0.id] } ?? [path]
        if let position = positions[key] {
          groups[position].files = (groups[position].files + files).oldestFirst
        } else {
          positions[key] = groups.count
          groups.append((files, assignment, path))
        }
      }
    }
    for group in groups { try add(group.files, group.assignment, foundAt: group.path) }
    try pool.finish()
    gradebook.signedIn = hosted.learners
  }

  private func add(_ submission: Submission) throws {
    let path: String = submission.path
    let add = { [name = submission.pathInCollection] (result: Grade) in
      var grade: Grade = result
      if !self.keepsOutlines { grade.outline = nil }
      try self.gradebook.add([grade], path: name, assignment: self.gradebook.assignment)
      self.report(grade)
    }
    switch submission.content {
    case .transcript(let bytes):
      try destination.protect(path)
      let text = String(decoding: bytes, as: UTF8.self)
      try pool.submit(
        text, file: path, window: assignment?.window(of: SessionStart(heading: text)),
        page: folder?.nextReplay(of: bytes), completion: add)
    case .unreadable(let reason):
      try pool.submit(
        Grade(path, status: .unreadable, problem: reason[CLIMessages.language]), completion: add)
    case .skipped(let reason):
      gradebook.skip(submission)
      progress.finish()
      Self.warn(path, localized("skipped: ", "已跳过：") + reason[CLIMessages.language])
    }
  }

  /// - Parameter path: one of the files, as the user would name it.
  private func add(_ files: [AttemptFile], _ assignment: AssignmentFile?, foundAt path: String)
    throws
  {
    let parent: String = Disk.folder(of: Disk.folder(of: path))
    var attempts: [Grade] = []
    for file in files {
      try destination.protect(file.path)
      let add = { [self] (result: Grade) in
        var grade: Grade = file.place(result, mark: passMark ?? self.assignment?.passMark)
        grade.file =
          Disk.realPath(parent).map { file.path.replacing($0, with: parent) } ?? file.path
        if !keepsOutlines { grade.outline = nil }
        attempts.append(grade)
        if attempts.count == files.count {
          try gradebook.add(attempts, path: nil, assignment: assignment)
        }
        report(grade)
      }
      let window: StudentWindow? = assignment?.window(of: file.start)
      if let cache {
        try cache.entries.grade(
          file, context: cache.context, window: window, on: pool, completion: add)
      } else {
        let text: String = file.text
        try pool.submit(
          text, file: file.path, window: window, page: folder?.nextReplay(of: Array(text.utf8)),
          completion: add)
      }
    }
  }

  private func report(_ grade: Grade) {
    if let problem = grade.problem ?? grade.pageProblem {
      progress.finish()
      Self.warn(grade.file, problem)
    }
    progress.report(
      localized("Graded \(gradebook.count): \(grade.file)", "已评 \(gradebook.count) 份：\(grade.file)")
    )
  }

  package static func warn(_ path: String, _ message: String) {
    Output.message(
      ["kubestep", path, message].joined(separator: localized(": ", "：")).inOneLine + "\n")
  }
}
