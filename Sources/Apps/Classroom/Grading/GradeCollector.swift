import AppSupport
import Assignments
import Grades
import Scoring
import Submissions
import Terminal
import TranscriptFormat

/// Finds the transcripts in the paths passed to `grade`, replays them in a worker pool, and adds
/// the results to a `Gradebook`.
package final class GradeCollector {
  private let gradebook: Gradebook
  private let pool: WorkerPool
  private let destination: ReportDestination
  private let handIns = HandIns()
  private var hosted: HostedWork
  /// The paths that were passed to `grade`.
  private var arguments: Set<String> = []
  private var progress = Progress(profile: .current())
  package var assignment: AssignmentFile?
  package var passMark: PassMark?
  /// The folder for replay pages; nil if none are needed.
  package var folder: ReportFolder?
  /// The class's replay cache, with the assignment's `ReplayCache.context`.
  package var cache: (entries: ReplayCache, context: String)?
  /// False to drop each grade's `StepOutline`, if the report does not need the titles in cached
  /// results.
  package var keepsOutlines: Bool = true

  /// - Parameter destination: the report's output, which is checked not to overwrite any input.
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
    arguments = Set(paths)
    // Only list a class server's files, because most belong to other assignments or have a cached
    // result.
    let reader = SubmissionReader(paths: paths) { [arguments, namedClass = hosted.namedClass] in
      arguments.contains($0) || namedClass.stateFolder(containing: $0) == nil
    }
    // A student with two sign-ins has two folders, whose attempts are merged into one group.
    var groups: [(files: [AttemptFile], assignment: AssignmentFile?, path: String)] = []
    var positions: [[String]: Int] = [:]
    while let submission = reader.next() {
      if folder?.contains(submission) == true || ReplayCache.contains(submission.path) { continue }
      let path: String = submission.path
      if let warning = submission.warning, !submission.isMetadata {
        progress.finish()
        Self.warn(path, warning[CLIMessages.language])
      }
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
    try pool.finish()
    try handIns.add(to: gradebook)
    for group in groups { try add(group.files, group.assignment, foundAt: group.path) }
    try pool.finish()
    gradebook.signedIn = hosted.learners
  }

  private func add(_ submission: Submission) throws {
    let path: String = submission.path
    let stateFolder: String? = hosted.namedClass.stateFolder(containing: path)
    let add = { [name = submission.pathInCollection] (result: Grade) in
      var grade: Grade = stateFolder == nil ? result : result.trustingRecord
      if !self.keepsOutlines { grade.outline = nil }
      try self.handIns.append(grade, path: name)
      self.report(grade)
    }
    switch submission.content {
    case .transcript(let bytes):
      try destination.protect(path)
      if arguments == [path] { gradebook.isGradedAlone = true }
      let text = String(decoding: bytes, as: UTF8.self)
      try pool.submit(
        text, file: path, stateFolder: stateFolder,
        window: assignment?.window(of: SessionStart(heading: text)),
        page: folder?.nextReplay(of: bytes), completion: add)
    case .unreadable(let reason):
      try pool.submit(
        Grade(path, status: .unreadable, problem: reason[CLIMessages.language]), completion: add)
    case .skipped(let reason):
      handIns.skip(submission)
      progress.finish()
      Self.warn(path, localized("skipped: ", "已跳过：") + reason[CLIMessages.language])
    }
  }

  /// Replays one student's attempts on a class server, and adds them to the gradebook together.
  ///
  /// - Parameter path: one of the files as the user would write it, before links are resolved.
  private func add(_ files: [AttemptFile], _ assignment: AssignmentFile?, foundAt path: String)
    throws
  {
    let parent: String = Disk.folder(of: Disk.folder(of: path))
    var attempts: [Grade] = []
    for file in files {
      try destination.protect(file.path)
      let add = { [self] (result: Grade) in
        var grade: Grade = file.annotate(result, mark: passMark ?? self.assignment?.passMark)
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
          text, file: file.path, stateFolder: file.stateFolder, window: window,
          page: folder?.nextReplay(of: Array(text.utf8)),
          completion: add)
      }
    }
  }

  private func report(_ grade: Grade) {
    if let problem = grade.problem ?? grade.pageProblem {
      progress.finish()
      Self.warn(grade.file, problem)
    }
    let count: Int = max(handIns.count, gradebook.count)
    progress.report(localized("Graded \(count): \(grade.file)", "已评 \(count) 份：\(grade.file)"))
  }

  package static func warn(_ path: String, _ message: String) {
    Output.message(
      ["kubestep", path, message].joined(separator: localized(": ", "：")).inOneLine + "\n")
  }
}
