import Files

extension System {
  /// Fewer files than this are cheap enough to read one by one.
  private static let smallestBatch: Int = 16

  /// Reads files from the disk with a single wait. The caller must then `find` each of them.
  ///
  /// A program cannot look ahead past the disk, so one wait per file would cost quadratic time.
  package mutating func prefetch(_ paths: [String]) throws(Halt) {
    guard paths.count >= Self.smallestBatch else { return }
    let diskPaths = paths.filter { simulatedFile($0) == nil }.map { World.diskPath(absolute($0)) }
    for (path, file) in zip(diskPaths, try diskFiles(diskPaths)) { prefetched[path] = file }
  }

  mutating func diskFile(_ path: String) throws(Halt) -> SyscallResult {
    if let file = prefetched.removeValue(forKey: path) { return file }
    return diskTraversal == nil ? try perform(.diskFile(path)) : try diskFiles([path])[0]
  }

  mutating func diskFiles(_ requests: [String]) throws(Halt) -> [SyscallResult] {
    if requests.isEmpty { return [] }
    guard case .batch(let files) = try perform(.diskFiles(requests, diskTraversal)) else {
      preconditionFailure("files were answered by something else")
    }
    return files
  }
}

extension SyscallResult {
  /// The content in a response from the disk, if it has any.
  var fileContent: FileNode.Content? {
    switch self {
    case .file(let text?, _): .text(text)
    case .deferredFile(let file): .deferred(file)
    default: nil
    }
  }
}

extension Process {
  /// Takes the file that `awaitedFile` names; returns true if the program can now resume.
  mutating func receive(file: SyscallResult) -> Bool {
    guard case .diskFiles(let paths, _)? = tape.pending else {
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
