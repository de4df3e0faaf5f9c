import AppSupport
import Assignments
import Driver
import Grades
import Platform
import Scoring
import TranscriptFormat
import Tree

/// One transcript in a student's state folder.
package struct AttemptFile {
  package let path: String
  let stateFolder: String
  package let stamp: String
  let size: Int
  /// The attempt's number, from its file name.
  package let number: Int
  /// Nil if the file is damaged.
  let start: SessionStart?
  /// When the attempt began, in Unix seconds.
  let date: Int64
  /// True if the attempt is for work that the teacher has replaced, and a current attempt exists.
  package var isSuperseded: Bool = false

  /// The file's text. A student's next input rewrites the end of the file, so it is read until two
  /// reads agree.
  package var text: String {
    var text: String? = try? Disk.transcript(at: path)
    for _ in 0..<5 {
      let again: String? = try? Disk.transcript(at: path)
      if again == text { break }
      text = again
    }
    return text ?? ""
  }

  /// False if the teacher has changed the work since this attempt.
  package func isCurrent(for assignment: AssignmentFile) -> Bool {
    let folder: String = Disk.folder(of: path)
    return ProgressFiles(in: Disk.folder(of: folder), assignment: assignment).folder == folder
  }

  /// True if the attempt would be current, had the assignment kept the ID that it was recorded for.
  func isSameWork(as assignment: AssignmentFile) -> Bool {
    var former: AssignmentFile = assignment
    former.id = start?.assignment ?? ""
    return start?.kind == assignment.mode && isCurrent(for: former)
  }

  /// Adds the attempt's number, whether it is superseded, and the pass mark to a replay's result.
  /// The server wrote this file, so its record wins a dispute.
  package func annotate(_ result: Grade, mark: PassMark?) -> Grade {
    var grade: Grade = result.trustingRecord
    grade.attemptNumber = number
    grade.isSuperseded = isSuperseded
    grade.passMark = mark ?? grade.passMark
    return grade
  }
}

/// The state folder that `kubestep web --hosted` writes for one student.
package struct StudentFolder {
  /// This file holds the user's name, because a hub may name the folder in any way.
  private static let marker: String = "/hosted"

  package private(set) var learner: String
  package private(set) var files: [AttemptFile]

  /// - Parameter known: the result of an earlier reading, whose unchanged files are not read again.
  package init(_ state: String, includesPractice: Bool = false, known: StudentFolder? = nil) {
    let earlier = Dictionary((known?.files ?? []).map { ($0.path, $0) }) { $1 }
    files = Self.transcripts(in: state + "/progress", depth: 3, includesPractice).compactMap {
      path in
      // An empty file is left over from a full disk.
      guard let status = try? FileStatus(of: path), status.isRegular, status.size > 1 else {
        return nil
      }
      if let file = earlier[path], file.stamp == status.stamp { return file }
      let name: [Substring] = path.dropFirst(Disk.folder(of: path).count).split(separator: ".")
      let heading: Transcript? = Self.heading(at: path)
      return AttemptFile(
        path: path, stateFolder: state, stamp: status.stamp, size: status.size,
        number: name.dropFirst().first.flatMap { Int($0) } ?? 1, start: heading?.start,
        date: heading?.startDate ?? 0)
    }
    let names: [String?] =
      [Disk.read(state + Self.marker).text?.trimmed] + files.map(\.start?.learner)
    learner =
      names.compactMap(\.self).first { !$0.isEmpty }
      ?? Self.decoded(Disk.folder(of: state).split(separator: "/").last ?? "")
  }

  /// Splits the folder by learner ID, in case several servers were given the same state folder.
  var byStudent: [StudentFolder] {
    let owner: String = AssignmentFile.normalized(learner: learner)
    var groups = Dictionary(grouping: files) {
      AssignmentFile.normalized(learner: $0.start?.learner ?? owner)
    }
    groups[owner] = groups[owner] ?? []
    return groups.sorted { $0.key < $1.key }.map { key, files in
      var part: StudentFolder = self
      part.files = files
      if key != owner { part.learner = files.first?.start?.learner ?? key }
      return part
    }
  }

  /// Adds the work that the student did under another sign-in.
  mutating func merge(_ other: StudentFolder) { files += other.files }

  /// The work for assignments whose ID is not among these.
  func unassignedWork(_ ids: Set<String>) -> [AttemptFile] {
    files.filter {
      $0.start.map { !$0.assignment.isEmpty && !ids.contains($0.assignment) } ?? false
    }
  }

  /// See `GradeRecord.Work.formerAssignment`.
  package func formerAssignment(of assignment: AssignmentFile, among ids: Set<String>) -> String? {
    unassignedWork(ids).last { $0.isSameWork(as: assignment) }?.start?.assignment
  }

  /// Marks this process's state folder as a hosted student's.
  package static func mark(for learner: String) throws {
    let folder: String = Disk.stateFolder
    if let problem = Disk.makeFolder(folder) { throw ExitError(path: folder, problem) }
    // An empty file needs no space, so this also works on a full disk.
    _ = try Disk.at(folder) { try FileDescriptor.open(folder + marker, [.writeOnly, .create]) }
    guard Disk.read(folder + marker).text != learner + "\n" else { return }
    try? AtomicFile.write(learner + "\n", to: folder + marker)
  }

  /// The class server's state folder that contains a file.
  static func path(containing file: String) -> String? {
    sequence(first: Disk.realPath(file) ?? "", next: Disk.folder).dropFirst().prefix(5)
      .first { $0.hasSuffix("/kubestep") && Disk.isRegularFile($0 + marker) }
  }

  /// The attempts at an assignment, oldest first, including damaged ones.
  package func attempts(at assignment: AssignmentFile) -> [AttemptFile] {
    let isCurrent = { (file: AttemptFile) in file.isCurrent(for: assignment) }
    var attempts: [AttemptFile] = files.filter { file in
      file.start.map { $0.assignment == assignment.id } ?? isCurrent(file)
    }
    let hasSeveralFolders: Bool = Set(attempts.map { Disk.folder(of: $0.path) }).count > 1
    if hasSeveralFolders, attempts.contains(where: isCurrent) {
      for index in attempts.indices { attempts[index].isSuperseded = !isCurrent(attempts[index]) }
    }
    return attempts.oldestFirst
  }

  private static func heading(at path: String) -> Transcript? {
    guard let file = try? FileDescriptor.open(path) else { return nil }
    let head: [UInt8] = (try? file.read(upTo: 2_048)) ?? []
    return Transcript(heading: String(decoding: head, as: UTF8.self))
      ?? (try? Disk.transcript(at: path)).flatMap { Transcript(heading: $0) }
  }

  private static func transcripts(in folder: String, depth: Int, _ includesPractice: Bool)
    -> [String]
  {
    guard depth > 0 else { return [] }
    return (Disk.list(folder) ?? []).flatMap { name -> [String] in
      guard includesPractice || depth != 2 || name.hasPrefix("assignment-") else { return [] }
      let path: String = folder + "/" + name
      return name.hasSuffix(".cast")
        ? [path] : transcripts(in: path, depth: depth - 1, includesPractice)
    }
  }

  /// Percent-decodes a folder's name, which up to 0.7.0 was the only record of its owner.
  private static func decoded(_ name: Substring) -> String {
    String(name).percentDecoded
  }
}

extension [AttemptFile] {
  var oldestFirst: [AttemptFile] {
    // Each sign-in numbers its attempts separately, so with several, the start date decides.
    let hasOneSignIn: Bool = Set(map { Disk.folder(of: Disk.folder(of: $0.path)) }).count == 1
    let rank = { (file: AttemptFile) -> (Int, Int64, Int, Int) in
      (file.isSuperseded ? 0 : 1, hasOneSignIn ? 0 : file.date, file.number, file.size)
    }
    return sorted { rank($0) < rank($1) }
  }
}
