import Resources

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

  /// Writes the files; gives back what is to be said of those that were not.
  func write(_ files: [(path: String, bytes: [UInt8])], _ language: Language) -> [String] {
    files.compactMap { path, bytes in
      guard typed.contains(path) else {
        return Text(
          "kubestep: \(path) is not written: nobody here has typed its name\n",
          "kubestep：未写入 \(path)：这个文件名不是在这里输入的\n")[language]
      }
      return Disk.put(path, bytes).map { "kubestep: \(path): \($0)\n" }
    }
  }
}
