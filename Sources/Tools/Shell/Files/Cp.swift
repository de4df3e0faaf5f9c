import Cluster
import Files
import Getopt

/// Copies (`cp`) or moves (`mv`) files and folders.
struct Cp: Command {
  let name: String

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "rRafvpnTi", long: ["recursive": "r", "force": "f"], ignored: "i")
    guard options.operands.count > 1, let target = options.operands.last else {
      throw .exit(
        1,
        options.operands.isEmpty
          ? "\(name): missing file operand"
          : "\(name): missing destination file operand after '\(options.operands[0])'")
    }
    let isFolder = try system.isFolder(target)
    if options.operands.count > 2, !isFolder {
      throw .exit(1, "\(name): target '\(target)': No such file or directory")
    }
    let takesFolders = name == "mv" || options.has("r") || options.has("R") || options.has("a")
    let keepsOwner = name == "mv" || options.has("p") || options.has("a")
    var status: Int32 = 0
    for source in options.operands.dropLast() {
      // `dir/.` stands for the contents of the folder.
      let isContents = FilePath.split(source).name == "." || options.has("T")
      let place =
        isFolder && !isContents
        ? target + "/" + FilePath.split(system.absolute(source)).name : target
      if options.has("n"), case .text? = system.known(place) { continue }
      if options.has("v") {
        system.print((name == "mv" ? "renamed " : "") + "'\(source)' -> '\(place)'")
      }
      // Only a recursive copy keeps a link to a file, and a trailing slash follows one to a folder.
      let isFollowed = isContents || source.hasSuffix("/")
      let origin = isFollowed && system.isLink(source) ? system.realPath(source) ?? source : source
      if let problem = try copy(origin, place, takesFolders, keepsOwner, &system) {
        system.printError("\(name): \(problem)")
        status = 1
      } else if name == "mv" {
        try Rm.removeTree(system.absolute(source), &system)
      }
    }
    return status
  }

  /// A copy has the mode of what it was made from; what was moved, and a copy with `-p` or `-a`, its owner too.
  private func keep(_ source: String, _ target: String, _ keepsOwner: Bool, _ system: inout System)
  {
    guard case .success(let old) = system.node(at: source) else { return }
    _ = system.changeNode(at: target) { $0.mode = old.mode }
    guard keepsOwner else { return }
    _ = system.changeNode(at: target) {
      ($0.user, $0.group, $0.changed) = (old.user, old.group, old.changed)
    }
  }

  /// Gives back what was wrong.
  private func copy(
    _ source: String, _ target: String, _ takesFolders: Bool, _ keepsOwner: Bool,
    _ system: inout System
  ) throws(Halt) -> String? {
    if system.absolute(source) == system.absolute(target) {
      return "'\(source)' and '\(target)' are the same file"
    }
    try system.spend(20)
    if takesFolders, let link = (try? system.node(at: source, followsLast: false).get())?.target {
      if system.known(target) != .folder { system.removeFile(target) }
      return system.make(.link(link), at: target).map {
        "cannot create symbolic link '\(target)': \($0.text)"
      }
    }
    switch try system.lookUp(source) {
    case .missing(FileProblem.denied.text):
      return "cannot open '\(source)' for reading: Permission denied"
    case .missing: return "cannot stat '\(source)': No such file or directory"
    case .text(let text):
      if let problem = system.writeFile(target, text) {
        return "cannot create regular file '\(target)': \(problem.text)"
      }
      keep(source, target, keepsOwner, &system)
      if system.known(source) == nil {
        let mode = try system.diskMode(of: source)
        _ = system.changeNode(at: target) { $0.mode = mode }
      }
    case .folder:
      guard takesFolders else { return "-r not specified; omitting directory '\(source)'" }
      if (system.absolute(target) + "/").hasPrefix(system.absolute(source) + "/") {
        return "cannot copy a directory, '\(source)', into itself, '\(target)'"
      }
      let names = try system.entries(in: source).map(\.name)
      if let problem = system.makeFolder(target), problem != .exists {
        return "cannot create directory '\(target)': \(problem.text)"
      }
      keep(source, target, keepsOwner, &system)
      // An entry that cannot be copied does not stop the others. The caller prints the last error.
      var last: String?
      for entry in names {
        guard
          let problem = try copy(
            source + "/" + entry, target + "/" + entry, true, keepsOwner, &system)
        else { continue }
        if let last { system.printError("\(name): \(last)") }
        last = problem
      }
      return last
    }
    return nil
  }
}
