import Files
import Resources

/// Why execve(2) cannot run a script that exists.
package enum ExecProblem: Hashable, Sendable {
  case notExecutable
  case noShebang
  /// The `#!` line ends in CR, which becomes part of the interpreter's name.
  case carriageReturn
  case missingInterpreter(String)

  /// What runc logs when the final execve fails; nil if it refuses to create the process at all.
  package func message(_ path: String) -> String? {
    switch self {
    case .notExecutable: nil
    case .noShebang: "exec \(path): exec format error"
    case .carriageReturn, .missingInterpreter: "exec \(path): no such file or directory"
    }
  }

  /// Returns a shell line that prints `message` and exits with code 255, as runc does.
  package func failingLine(_ path: String) -> String? {
    message(path).map { "echo \(shellQuoted($0)) >&2; exit 255" }
  }

  /// runc's error message for a program that it cannot find.
  package static func absence(of program: String) -> String {
    "exec: \(quoted(program)): "
      + (program.contains("/")
        ? "stat \(program): no such file or directory" : "executable file not found in $PATH")
  }

  /// runc's error message for a file without the execute bit.
  package static func denial(of program: String) -> String {
    program.contains("/")
      ? "exec: \(quoted(program)): permission denied"
      : "exec: \(quoted(program)): executable file not found in $PATH"
  }
}

/// Decides which programs a container can start.
package struct ProgramLookup {
  package let search: ProgramSearch
  let registry: ImageRegistry

  package init(
    view: FileView, disks: Disks, folder: String, searchPath: String, image: Image?,
    registry: ImageRegistry
  ) {
    search = ProgramSearch(
      view: view, disks: disks, folder: folder, searchPath: searchPath, image: image)
    self.registry = registry
  }

  package func file(_ program: String) -> (path: String, node: FileNode)? { search.file(program) }

  /// True for a file from the real disk, whose content a diagnosis should not put into the transcript.
  func isDeferred(_ program: String) -> Bool {
    if case .deferred? = file(program)?.node.content { true } else { false }
  }

  /// True if the program is a script. A deferred file is assumed to be one, so that it is not read.
  func isScript(_ program: String) -> Bool { isDeferred(program) || script(program) != nil }

  package func script(_ program: String) -> (path: String, text: String, isExecutable: Bool)? {
    search.script(program)
  }

  /// True when the container has a program, from its image or installed since.
  package func has(_ program: String) -> Bool {
    file(program) != nil || program.hasPrefix("/bin/") && file("/usr" + program) != nil
      || registry.canStart(program, search.image?.stock) && !search.isLost(program)
  }

  /// Why a script cannot be executed, with its path; nil if it can, or if the program is not a script.
  package func problem(_ program: String) -> (path: String, problem: ExecProblem)? {
    guard let (path, text, isExecutable) = script(program) else { return nil }
    guard isExecutable else { return (path, .notExecutable) }
    guard let interpreter = Shebang(text)?.interpreter else { return (path, .noShebang) }
    if interpreter.utf8.last == 13 { return (path, .carriageReturn) }
    return has(interpreter) ? nil : (path, .missingInterpreter(interpreter))
  }
}
