extension System {
  /// The permission bits of a folder's entries on the real disk, by name, where they differ from `FileNode`'s defaults.
  ///
  /// This is a separate read, of the path `FOLDER//`. A transcript that lacks it replays with the
  /// defaults.
  package mutating func diskModes(in folder: String) throws(Halt) -> [String: UInt16] {
    guard context.place == .workstation else { return [:] }
    let request: String = modeRequest(for: folder)
    let answer: SyscallResult =
      if let cached = prefetched[request] { cached } else { try perform(.diskFile(request)) }
    // A traversal needs the modes once for each file, so cache them until it ends.
    if diskTraversal != nil { prefetched[request] = answer }
    return Self.modes(in: answer)
  }

  /// The same for several folders, with a single wait.
  mutating func diskModes(in folders: [String]) throws(Halt) -> [[String: UInt16]] {
    try diskFiles(folders.map(modeRequest)).map(Self.modes)
  }

  private func modeRequest(for folder: String) -> String {
    let path: String = World.diskPath(absolute(folder))
    return path + (path == "/" ? "/" : "//")
  }

  private static func modes(in answer: SyscallResult) -> [String: UInt16] {
    guard case .file(let text?, _) = answer else { return [:] }
    var modes: [String: UInt16] = [:]
    for line in text.split(separator: "\n") {
      let digits = line.prefix { $0 != " " }
      modes[String(line.dropFirst(digits.count + 1))] = UInt16(digits, radix: 8).map { $0 & 0o777 }
    }
    return modes
  }
}
