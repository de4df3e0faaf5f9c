import AppSupport
import Grades
import Messages
import Platform

/// Holds grades until the whole class is known: the first few hundred in memory, and the rest in
/// an unlinked temporary file.
final class GradeSpool {
  private enum Entry {
    indirect case inMemory(Grade)
    /// The bytes of its JSON in the file.
    case onDisk(Range<Int>)
  }

  private static let memoryLimit: Int = 256

  private var entries: [Entry] = []
  private var file: FileDescriptor?
  private var fileSize: Int = 0

  var count: Int { entries.count }

  /// Appends a grade that stays in memory.
  func keep(_ grade: Grade) { entries.append(.inMemory(grade)) }

  func append(_ grade: Grade) throws {
    if count >= Self.memoryLimit, file == nil { file = try? FileSystem.makeTemporaryFile() }
    // Without a writable folder, everything stays in memory.
    guard let file else { return keep(grade) }
    let bytes = JSONLine.encoded(grade)
    try Disk.at(FileSystem.temporaryDirectory) {
      try file.seek(to: fileSize)
      try file.write(bytes)
    }
    entries.append(.onDisk(fileSize..<fileSize + bytes.count))
    fileSize += bytes.count
  }

  func grade(at position: Int) throws -> Grade {
    switch entries[position] {
    case .inMemory(let grade): return grade
    case .onDisk(let range):
      try file?.seek(to: range.lowerBound)
      guard let bytes = try file?.read(upTo: range.count),
        let grade: Grade = JSONLine.decoded(bytes)
      else {
        throw ExitError(
          path: FileSystem.temporaryDirectory, Text("a temporary file is damaged", "临时文件已损坏"))
      }
      return grade
    }
  }
}
