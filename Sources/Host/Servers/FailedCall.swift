import Files
import Messages

/// The failure that made a program exit, as reported by the code that failed. The `why` command
/// diagnoses from this value, not from the log.
package indirect enum FailedCall: Hashable, Sendable {
  /// Reading an absolute path.
  case open(String, FileProblem, FileUser = .root)
  /// Creating, changing or removing an absolute path.
  case write(String, FileProblem, FileUser)
  /// Starting a program, with the name as the caller wrote it.
  case exec(String, FileProblem)
  /// Mounting a volume at a path.
  case mount(String, FileProblem)
  /// Listening on a port that is in use.
  case bind(UInt16)
  /// A lookup or a connection. The container's latest request has the address and the error.
  case request
  /// Importing a Python or Node.js module.
  case module(String, isPython: Bool)
  /// Reading a variable that is unset or empty.
  case variable(String)
  /// Parsing a string as a number.
  case number(String)
  /// An error in a configuration file or a script, with the content that the file had.
  case source(file: String, line: Int?, error: String, FileNode.Content?)
  /// A setting that the program checks itself. The text continues a sentence about the container.
  case setting(Input, Text, fix: Text)
  case timeout

  package enum Input: Hashable, Sendable {
    case flag(String), variable(String), file(String), arguments, image
  }

  /// A flag that the program rejects, or its arguments as a whole.
  package static func rejected(flag: String? = nil, _ error: String) -> FailedCall {
    .setting(
      flag.map(Input.flag) ?? .arguments,
      Text(
        "rejects \(flag ?? "its arguments"): \(error)",
        "不接受\(flag.map { " " + $0 } ?? "它的参数")：\(error)"),
      fix: Text(
        "Correct \(flag ?? "the arguments") in its command",
        "改正命令中的\(flag.map { " " + $0 } ?? "参数")"))
  }
}

extension ServerHost {
  /// Records an error in a file as the reason for the exit that follows.
  mutating func reject(file: String, line: Int? = nil, _ error: String) {
    let path: String = FilePath.absolute(file, in: folder)
    failure = .source(file: path, line: line, error: error, files.entry(at: path)?.node.content)
  }

  /// Records a missing or inaccessible file as the reason for the exit that follows.
  mutating func failToOpen(_ path: String) {
    let problem: FileProblem =
      if files.isDenied(path) {
        .denied
      } else if files.entry(at: path)?.isFolder == true {
        .isFolder
      } else {
        .missing
      }
    failure = .open(path, problem, files.user)
  }
}
