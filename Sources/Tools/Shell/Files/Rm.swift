import Cluster
import Files
import Getopt
import Tree

/// `rm` and `rmdir`. A file on the real disk is only hidden from the world, never deleted.
struct Rm: Command {
  let name: String

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "rRfivdp",
      long: ["recursive": "r", "force": "f", "verbose": "v", "dir": "d"], ignored: "ip")
    if options.operands.isEmpty, !options.has("f") { throw .exit(1, "\(name): missing operand") }
    var status: Int32 = 0
    let removesEmptyOnly: Bool =
      name == "rmdir" || options.has("d") && !"rR".contains(where: options.has)
    // The real disk must be listed to see whether a directory is empty, or to name each file.
    var depth: Int = options.has("v") ? .max : 0
    if removesEmptyOnly { depth = 1 }
    let disk: DiskSurvey = try system.survey(options.operands, depth: depth)
    func refuse(_ path: String, _ reason: String) {
      let what = name == "rmdir" ? "failed to remove" : "cannot remove"
      system.printFileError("\(name): \(what) '\(path)': \(reason)")
      status = 1
    }
    for path in options.operands {
      if name == "rm", "rR".contains(where: options.has),
        [".", ".."].contains(path.split(separator: "/").last)
      {
        system.printError("rm: refusing to remove '.' or '..' directory: skipping '\(path)'")
        status = 1
        continue
      }
      // Remove the link itself, not its target.
      if case .success(let node) = system.node(at: path, followsLast: false), node.target != nil {
        if let problem = Self.remove(path, options.has("v"), disk, &system) {
          refuse(path, problem.text)
        }
        continue
      }
      switch system.node(at: path, or: disk) {
      case .failure: if !options.has("f") { refuse(path, "No such file or directory") }
      case .success(let node) where node.isFolder:
        let isEmpty = system.names(in: path, or: disk)?.isEmpty ?? true
        if removesEmptyOnly {
          let problem = isEmpty ? Self.remove(path, options.has("v"), disk, &system) : .notEmpty
          if let problem { refuse(path, problem.text) }
        } else if !options.has("r"), !options.has("R") {
          refuse(path, "Is a directory")
        } else if system.absolute(path) != "/" {
          if let problem = try Self.removeTree(
            path, isVerbose: options.has("v"), over: disk, &system)
          {
            refuse(path, problem.text)
          }
        }
      case .success:
        if name == "rmdir" {
          refuse(path, "Not a directory")
        } else if let problem = Self.remove(path, options.has("v"), disk, &system) {
          refuse(path, problem.text)
        }
      }
    }
    return status
  }

  /// Removes a directory and its contents. Returns the first error, or nil on success.
  @discardableResult
  static func removeTree(
    _ path: String, isVerbose: Bool = false, over disk: DiskSurvey = DiskSurvey(),
    _ system: inout System
  )
    throws(Halt) -> FileProblem?
  {
    try system.spend(20)
    for name in system.isLink(path) ? [] : system.names(in: path, or: disk) ?? [] {
      if let problem = try removeTree(
        FilePath.joined(path, name), isVerbose: isVerbose, over: disk, &system)
      {
        return problem
      }
    }
    let problem: FileProblem? = remove(path, isVerbose, disk, &system)
    if problem == nil { system.hideDisk(below: path) }
    return problem
  }

  private static func remove(
    _ path: String, _ isVerbose: Bool, _ disk: DiskSurvey, _ system: inout System
  )
    -> FileProblem?
  {
    let kind: String =
      isVerbose
        && (try? system.node(at: path, followsLast: false, or: disk).get())?.isFolder == true
      ? "directory " : ""
    let problem: FileProblem? = system.removeFile(path)
    if isVerbose, problem == nil { system.print("removed \(kind)'\(path)'") }
    return problem
  }
}
