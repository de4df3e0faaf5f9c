import Files
import Tree

// Reads and writes of a machine's `/proc/sys`, which run `sysctl` to get its effects and notes.
extension System {
  /// The prefix of the disks that hold redirected output until its command ends.
  private static let parameterDisk: String = "sysctl:"

  /// The sysctl name for a path in `/proc/sys`, whether or not it exists; nil for any other path.
  private mutating func kernelParameter(at path: String) -> String? {
    guard machineName != nil, let name = KernelParameterFiles.name(at: absolute(path)),
      simulatedFile(path) != .folder
    else { return nil }
    return name
  }

  /// The output of `sysctl`; nil if it fails.
  private mutating func sysctl(_ arguments: [String]) throws(Halt) -> String? {
    let errors = errorSink
    errorSink = .nowhere
    beginCapture()
    defer {
      _ = endCapture()
      errorSink = errors
    }
    return try runTool(["sysctl"] + arguments, input: []) == 0 ? capturedSoFar.text : nil
  }

  /// The text of a file in `/proc/sys`; nil for any other path.
  mutating func readKernelParameter(at path: String) throws(Halt) -> String? {
    guard let name = kernelParameter(at: path), !name.hasPrefix("-"), !name.contains("=")
    else { return nil }
    return try sysctl(["-n", name])
  }

  /// Opens a file in `/proc/sys` for writing; nil for any other path.
  /// What is written takes effect with `flushKernelParameter`.
  package mutating func openKernelParameter(
    at path: String
  ) throws(Halt) -> Result<FileLocation, FileProblem>? {
    guard let host = machineName, let name = kernelParameter(at: path)
    else { return nil }
    guard try readKernelParameter(at: path) != nil else { return .failure(.missing) }
    // The workstation's user may write other files without sudo, but not these.
    if context.place == .workstation, context.account == nil { return .failure(.denied) }
    let absolutePath = absolute(path)
    let answer = queryFiles { view, disks, user throws(FileProblem) in
      guard user.may(.write, try view.find(absolutePath, disks, as: user).node) else {
        throw .denied
      }
      return .unknown
    }
    if case .problem(let problem) = answer { return .failure(problem) }
    let location = FileLocation(disk: Self.parameterDisk + host, path: "/" + name)
    empty(location)
    return .success(location)
  }

  /// Sets the parameter that a sink writes to, if any; false when the kernel rejects the value.
  package mutating func flushKernelParameter(_ sink: Sink) throws(Halt) -> Bool {
    guard case .file(let location) = sink, location.disk.hasPrefix(Self.parameterDisk), !isPreview
    else { return true }
    let answer = queryFiles { _, disks, _ throws(FileProblem) in
      guard case .node(let node)? = disks[location.disk, location.path] else { return .unknown }
      return .found(path: location.path, node)
    }
    guard case .found(_, let node) = answer, let text = node.text, !text.isEmpty
    else { return true }
    empty(location)
    guard text.first(where: { !$0.isWhitespace }).map({ $0.isNumber || $0 == "-" }) == true
    else { return false }
    let value = text.split(whereSeparator: \.isWhitespace).joined(separator: "\t")
    return try sysctl(["-qw", "\(location.path.dropFirst())=\(value)"]) != nil
  }

  private mutating func empty(_ location: FileLocation) {
    if isPreview || effort.isSpent { return }
    make(.set(location, .node(FileNode(.text("")))))
  }
}
