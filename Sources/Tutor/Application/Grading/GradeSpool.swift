import FoundationEssentials
import Glibc
import Terminal
import Transcripts
import Tree

/// Holds grades until the whole class is known: the first few hundred in memory, and the rest in
/// an unlinked temporary file.
final class GradeSpool {
  private static let inMemory: Int = 256

  private let folder: String = ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp"
  private var first: [Grade] = []
  private var file: Int32 = -1

  deinit { if file >= 0 { close(file) } }

  func append(_ grade: Grade) throws {
    if first.count == Self.inMemory, file < 0 {
      var template = Array((folder + "/kubestep-XXXXXX").utf8CString)
      file = mkstemp(&template)
      if file >= 0 { unlink(template) }
    }
    // Without a writable folder, everything stays in memory.
    guard file >= 0 else { return first.append(grade) }
    guard Output.writeAll((grade.tree.json() + "\n").utf8, to: file) else {
      throw AtomicFile.Failure(path: folder)
    }
  }

  func read(_ body: (Grade) throws -> Void) throws {
    for grade in first { try body(grade) }
    guard file >= 0 else { return }
    lseek(file, 0, SEEK_SET)
    var lines = LineBuffer(file)
    while let line = lines.wait() {
      if let grade = Grade(try Value(json: line)) { try body(grade) }
    }
  }
}
