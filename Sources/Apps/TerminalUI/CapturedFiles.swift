import AppSupport
import Messages
import Platform

/// Writes the files of `capture` and `save` to disk. No other simulated file leaves the world.
///
/// A file is written only if the user typed its name. A lesson, a world or a transcript can contain
/// such commands too, but the user did not ask for their files.
struct CapturedFiles {
  private var typedNames: [String] = []

  /// Remembers the file names in a typed line. Call this before the line runs.
  mutating func note(_ line: String) {
    let words = line.split(separator: " ").map(String.init)
    switch words.first {
    case "capture": typedNames += words.dropFirst().prefix(2).filter { $0.hasSuffix(".pcapng") }
    case "save": typedNames += words.dropFirst().prefix(2).suffix(1)
    default: break
    }
  }

  /// Writes the files, and returns each one that was not written with the reason.
  func write(_ files: [(path: String, bytes: [UInt8])], _ language: Language) -> [(
    path: String, problem: String
  )] {
    files.compactMap { path, bytes in
      guard typedNames.contains(path) else {
        return (path, Text("its name was not typed in this session", "这个文件名不是在这里输入的")[language])
      }
      let isExisting: Bool = (try? FileStatus(of: path)) != nil
      guard let error = Disk.put(path, bytes) else { return nil }
      // `save` recognizes an existing file by the English error, and prints its own advice instead.
      return (path, isExisting ? error.english : error[language])
    }
  }
}
