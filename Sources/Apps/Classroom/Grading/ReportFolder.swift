import AppSupport
import Hashing
import Messages
import Platform
import Submissions

/// The folder of `grade --format html`.
///
/// Each page ends with a comment that states its name and size. Only a file whose comment still
/// matches is replaced or deleted, so other files, and pages that were edited or renamed, are safe.
package final class ReportFolder {
  private static let index: String = "index.html"
  private static let replayPrefix: String = "replay-"
  private static let lessonPrefix: String = "lesson-"

  private let path: String
  private var isCreated: Bool = false
  /// The page names that have been assigned in this run.
  private var issued: Set<String> = []
  /// The replay pages that the new index links to.
  private var linked: Set<String> = []

  var indexPath: String { location(of: Self.index) }

  /// Creates the folder if necessary, and checks it before any work is done.
  package init(path: String) throws {
    self.path = path
    isCreated = try Disk.at(path) { try FileSystem.makeDirectory(path, mode: 0o777) }
    guard Disk.isFolder(path) else {
      throw ExitError(
        path: path,
        Text("not a folder; --format html writes several files", "不是目录；--format html 会写入多个文件"))
    }
    try Disk.at(path) { try FileSystem.checkWritable(directory: path) }
    try checkIndex()
  }

  /// A run that fails before it writes anything leaves no empty folder behind.
  deinit { if isCreated { FileSystem.removeEmptyDirectory(path) } }

  /// Writes a page with the comment that identifies it.
  static func write(_ page: String, to path: String) throws(SystemError) {
    let name = String(path.split(separator: "/").last ?? "")
    try AtomicFile.write(page + signature(name: name, size: page.utf8.count), to: path)
  }

  /// The path for the next replay page. Its digest keeps the links of an earlier index from leading
  /// to another student's work if this run is interrupted.
  func nextReplay(of transcript: [UInt8]) -> String { nextPath(Self.replayPrefix, for: transcript) }

  /// Writes the page of a lesson, and returns its file name.
  func add(lessonPage page: String) throws -> String {
    let path: String = nextPath(Self.lessonPrefix, for: Array(page.utf8))
    try Disk.at(path) { try Self.write(page, to: path) }
    let name = String(path.split(separator: "/").last ?? "")
    keep(name)
    return name
  }

  private static func isPage(_ name: some StringProtocol) -> Bool {
    name.hasPrefix(replayPrefix) || name.hasPrefix(lessonPrefix)
  }

  private func nextPath(_ prefix: String, for content: [UInt8]) -> String {
    let count = String(issued.count + 1)
    let number = String(repeating: "0", count: max(0, 4 - count.count)) + count
    let digest = SHA256.bytes(of: content).prefix(4)
      .map { String(Int($0) + 256, radix: 16).dropFirst() }.joined()
    let stem = prefix + number + "-" + digest
    var name = stem + ".html"
    var copy = 1
    while !isAvailable(name) {
      copy += 1
      name = "\(stem)-\(copy).html"
    }
    issued.insert(name)
    return location(of: name)
  }

  /// Marks a page as linked from the new index, so that `finish` does not delete it.
  func keep(_ replay: String) { linked.insert(replay) }

  /// True for the report's own files, which are found when the folder is inside an input folder.
  func contains(_ submission: Submission) -> Bool {
    if case .transcript = submission.content { return false }
    let name = submission.path.split(separator: "/").last ?? ""
    guard name == Self.index || Self.isPage(name) && name.contains(".html") else {
      return false
    }
    let parent = Disk.folder(of: submission.path)
    return Disk.realPath(parent.isEmpty ? "." : parent) == Disk.realPath(path)
  }

  /// Writes the index, and then deletes the replay pages that only an earlier report linked to.
  func finish(index: String) throws {
    try checkIndex()
    try Disk.at(indexPath) { try Self.write(index, to: indexPath) }
    for name in Disk.list(path) ?? []
    where Self.isPage(name) && !linked.contains(name) {
      if isOurs(name) || isAbandoned(name) { FileSystem.removeFile(location(of: name)) }
    }
  }

  /// True for the temporary file of a worker that was killed while it wrote a page.
  private func isAbandoned(_ name: String) -> Bool {
    let parts = name.split(separator: ".")
    return parts.count == 4 && parts[3] == "new" && Int(parts[2]) != nil
      && issued.contains("\(parts[0]).\(parts[1])")
  }

  private func checkIndex() throws {
    guard !isAvailable(Self.index) else { return }
    throw ExitError(
      path: indexPath,
      Text(
        "not written by kubestep grade, or edited since; move it or choose another --output",
        "该文件不是 kubestep grade 生成的，或生成后被修改过；请移走它，或用 --output 指定其他目录"))
  }

  private func location(of name: String) -> String {
    path + (path.hasSuffix("/") ? "" : "/") + name
  }

  private func isAvailable(_ name: String) -> Bool {
    (try? FileStatus(of: location(of: name), followingLinks: false)) == nil || isOurs(name)
  }

  /// True for an unmodified page that `write` created under this name.
  private func isOurs(_ name: String) -> Bool {
    guard let status = try? FileStatus(of: location(of: name), followingLinks: false),
      status.isRegular,
      let file = try? FileDescriptor.open(location(of: name), [.noFollow])
    else { return false }
    let length = Self.signature(name: name, size: 0).utf8.count
    let size = status.size - length
    return (try? file.seek(to: size)) != nil
      && (try? file.read(upTo: length)) == Array(Self.signature(name: name, size: size).utf8)
  }

  /// The size has a fixed width, so that the comment can be found from the end of the file.
  private static func signature(name: String, size: Int) -> String {
    "<!-- kubestep grade: \(name), \(String(1_000_000_000_000 + size).dropFirst()) bytes -->\n"
  }
}
