extension System {
  /// Fewer files than this are cheap enough to read one by one.
  private static let smallestBatch: Int = 16

  /// Reads files from the disk with a single wait. The caller must then `find` each of them.
  ///
  /// A program cannot look ahead past the disk, so one wait per file would cost quadratic time.
  package mutating func prefetch(_ paths: [String]) throws(Halt) {
    guard paths.count >= Self.smallestBatch else { return }
    let wanted = paths.filter { known($0) == nil }.map { World.diskPath(absolute($0)) }
    guard !wanted.isEmpty, case .batch(let files) = try perform(.diskFiles(wanted)) else { return }
    for (path, file) in zip(wanted, files) { prefetched[path] = file }
  }

  mutating func diskFile(_ path: String) throws(Halt) -> SyscallResult {
    if let file = prefetched.removeValue(forKey: path) { return file }
    return try perform(.diskFile(path))
  }
}

extension Process {
  /// Takes the file that `wantedFile` names; returns true if the program can now resume.
  mutating func receive(file: SyscallResult) -> Bool {
    guard case .diskFiles(let paths)? = tape.pending else {
      tape.resolve(file)
      return true
    }
    receivedFiles.append(file)
    guard receivedFiles.count == paths.count else { return false }
    tape.resolve(.batch(receivedFiles))
    receivedFiles = []
    return true
  }
}
