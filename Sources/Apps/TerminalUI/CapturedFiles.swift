import AppSupport
import Messages

/// Writes the files of `capture` and `save` to disk: nothing else leaves the world.
///
/// Only file names that the user typed count. A lesson, a world or a transcript can have such lines too, but the user
/// did not ask for their files.
struct CapturedFiles {
  private var typed: [String] = []

  /// To be called with each line that somebody types, before it is run.
  mutating func note(_ line: String) {
    let words = line.split(separator: " ").map(String.init)
    switch words.first {
    case "capture": typed += words.dropFirst().prefix(2).filter { $0.hasSuffix(".pcapng") }
    case "save": typed += words.dropFirst().prefix(2).suffix(1)
    default: break
    }
  }

  /// Writes the files; gives back those that were not, each with the reason.
  func write(_ files: [(path: String, bytes: [UInt8])], _ language: Language) -> [(
    path: String, problem: String
  )] {
    files.compactMap { path, bytes in
      guard typed.contains(path) else {
        return (path, Text("its name was not typed in this session", "这个文件名不是在这里输入的")[language])
      }
      return Disk.put(path, bytes).map { (path, $0.english) }
    }
  }
}
