import AppSupport
import Grades
import Platform
import Tree

/// Holds grades until the whole class is known: the first few hundred in memory, and the rest in
/// an unlinked temporary file.
final class GradeSpool {
  private static let inMemory: Int = 256

  private var first: [Grade] = []
  private var file: FileDescriptor?

  func append(_ grade: Grade) throws {
    if first.count == Self.inMemory, file == nil { file = try? FileSystem.makeTemporaryFile() }
    // Without a writable folder, everything stays in memory.
    guard let file else { return first.append(grade) }
    try Disk.at(FileSystem.temporaryDirectory) { try file.write(grade.workerTree.json() + "\n") }
  }

  func read(_ body: (Grade) throws -> Void) throws {
    for grade in first { try body(grade) }
    guard let file else { return }
    try file.seek(to: 0)
    var lines = LineBuffer(file)
    while let line = lines.wait() {
      if let grade = Grade(try Value(json: line)) { try body(grade) }
    }
  }
}
