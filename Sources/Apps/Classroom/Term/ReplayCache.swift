import AppSupport
import Assignments
import CourseFormat
import DiskReading
import Driver
import Grades
import Hashing
import LessonContent
import Platform
import Replay
import TranscriptFormat
import Tree

/// A class's `cache/` folder. It stores the result of each replay, named by the digests of the
/// transcript, the content and the program. A missing or damaged entry only costs another replay.
package final class ReplayCache {
  package let folder: String
  /// Transcripts' digests by `FileStatus.stamp`, so that an unchanged file is not read again.
  private var digests: [String: String] = [:]
  private var usedStamps: Set<String> = []
  private var usedEntries: Set<String> = []
  private var hasNewDigests: Bool = false
  /// True once `acquire` has been called.
  private var hasWaited: Bool = false
  private var lock: FileDescriptor?
  /// Why an entry could not be written.
  package private(set) var problem: SystemError?

  private var indexPath: String { folder + "/digests" }

  init(class root: String) {
    folder = root + "/cache"
    for line in (Disk.read(indexPath).text ?? "").utf8Lines {
      let words: [String] = line.split(separator: 32).map { String(decoding: $0, as: UTF8.self) }
      if words.count == 2 { digests[words[0]] = words[1] }
    }
  }

  /// Opens the existing cache of the class that an assignment file belongs to. A cache is never
  /// located through a transcript's path, so a student cannot supply a forged one.
  package convenience init?(besideAssignment path: String) {
    guard let folder = Disk.realPath(path).map(Disk.folder), folder.hasSuffix("/assignments"),
      Disk.isRegularFile(Disk.folder(of: folder) + "/cache/digests")
    else { return nil }
    self.init(class: Disk.folder(of: folder))
  }

  /// True for a cache's own files, which are found when a whole class folder is graded.
  static func contains(_ path: String) -> Bool {
    (path.hasSuffix(".replay") || path.hasSuffix("/digests"))
      && Disk.isRegularFile(Disk.folder(of: path) + "/digests")
  }

  /// Everything apart from the transcript that a replay's result depends on.
  package static func context(of file: AssignmentFile, _ factory: SessionFactory) -> String {
    var start = SessionStart(kind: file.mode)
    if case .lesson(let id) = file.work { start.setup["lesson"] = .string(id) }
    let loaded: LoadedCourse? = try? factory.loadedCourse()
    // A teacher can correct a check in an archived revision.
    let revisions: [String] = [".", loaded?.course.find(start.lesson)?.folder].compactMap(\.self)
      .flatMap { stamps(in: "\(loaded?.files.root ?? "")/\($0)/revisions", depth: 3) }
    let content: String = (try? factory.installed(for: start).digest) ?? ""
    return SHA256.hex(
      of: ([Engine.build, content, file.id, "\(file.work)"] + revisions).joined(separator: "\n"))
  }

  private static func stamps(in path: String, depth: Int) -> [String] {
    guard depth > 0, let status = try? FileStatus(of: path) else { return [] }
    guard status.isDirectory else { return ["\(status.size) \(status.modified)"] }
    return (Disk.list(path) ?? []).flatMap { stamps(in: path + "/" + $0, depth: depth - 1) }
  }

  package func create() {
    Disk.makeFolder(folder, mode: 0o770)
    _ = try? FileDescriptor.open(indexPath, [.writeOnly, .create], mode: 0o644)
  }

  /// Locks the cache, waiting for any other process that is grading this class.
  package func acquire() {
    hasWaited = true
    create()
    lock = try? FileDescriptor.open(folder, [.directory])
    _ = lock?.lock(waiting: true)
  }

  /// Reads a cached result. An entry has two JSON lines: the grade, and its outline.
  package func result(of file: AttemptFile, context: String, withOutline: Bool) -> Grade? {
    usedStamps.insert(file.stamp)
    if digests[file.stamp] == nil {
      digests[file.stamp] = SHA256.hex(of: file.text)
      hasNewDigests = true
    }
    let path: String = entry(digests[file.stamp] ?? "", context)
    let lines: [ArraySlice<UInt8>] = ((try? Disk.bytes(path, limit: 64 << 20)) ?? []).split(
      separator: 10)
    guard lines.count == 2, var grade: Grade = JSONLine.decoded(Bytes(lines[0])) else { return nil }
    if withOutline { grade.outline = JSONLine.decoded(Bytes(lines[1])) }
    return grade
  }

  /// Delivers the stored result, or else replays the transcript and stores that.
  func grade(
    _ file: AttemptFile, context: String, window: StudentWindow?, on pool: WorkerPool,
    completion: @escaping WorkerPool.Completion
  ) throws {
    if let known = result(of: file, context: context, withOutline: true), !known.canRetry,
      known.history.covers(window?.schedule.deadline)
    {
      return try pool.submit(known, completion: completion)
    }
    guard hasWaited else {
      // Another process may be replaying this transcript, so take the lock and look again.
      acquire()
      return try grade(file, context: context, window: window, on: pool, completion: completion)
    }
    let text: String = file.text
    let path: String = entry(SHA256.hex(of: text), context)
    try pool.submit(text, file: file.path, stateFolder: file.stateFolder, window: window) { grade in
      // The outline is more than half of an entry, and a grade does not need it.
      var brief: Grade = grade
      brief.outline = nil
      let entry: Bytes = JSONLine.encoded(brief) + [10] + JSONLine.encoded(grade.outline) + [10]
      self.write(String(decoding: entry, as: UTF8.self), to: path)
      try completion(grade)
    }
  }

  /// Stores the digests, and removes the unused entries. Call it only after reading the whole
  /// class.
  package func compact() {
    if hasNewDigests {
      write(usedStamps.sorted().map { "\($0) \(digests[$0] ?? "")\n" }.joined(), to: indexPath)
    }
    for name in Disk.list(folder) ?? []
    where name.hasSuffix(".replay") && !usedEntries.contains(name) {
      FileSystem.removeFile(folder + "/" + name)
    }
  }

  private func entry(_ digest: String, _ context: String) -> String {
    let name: String = SHA256.hex(of: digest + context).prefix(32) + ".replay"
    usedEntries.insert(name)
    return folder + "/" + name
  }

  private func write(_ text: String, to path: String) {
    create()
    do { try AtomicFile.write(text, to: path, mode: 0o644) } catch { problem = error }
  }
}

extension Grade {
  /// True if the replay did not finish, which may be the fault of the machine or the course.
  package var canRetry: Bool { problem != nil && status != .unreadable }
}
