import Cluster
import Resources
import Tree

/// The files of `--env-file` and `--label-file` (docker/cli, pkg/kvfile). Quotes and trailing
/// spaces are part of a value.
enum EnvFile {
  /// Parses a file. If `inherits` is true, a name without `=` takes its value from the shell.
  static func read(
    _ path: String, inherits: Bool = true, _ docker: inout DockerClient
  ) throws(Halt) -> (text: String, entries: [DockerSources.Assignment]) {
    let text: String
    switch try docker.system.find(path) {
    case .bytes(let bytes): text = bytes.text
    case .folder:
      throw docker.usageError("invalid env file (\(path)): read \(path): is a directory")
    case .missing:
      throw docker.usageError("open \(path): no such file or directory")
    }
    let environment = inherits ? docker.system.session.environment : StringMap()
    var entries: [DockerSources.Assignment] = []
    for (index, raw) in text.scannedLines.enumerated() {
      func invalid(_ reason: String) -> Halt {
        docker.usageError("invalid env file (\(path)): \(reason)")
      }
      guard raw.utf8.count < 65_536 else { throw invalid("bufio.Scanner: token too long") }
      guard raw.isValidUTF8 else {
        let bytes = raw.bytes.map { String($0) }.joined(separator: " ")
        throw invalid("invalid utf8 bytes at line \(index + 1): [\(bytes)]")
      }
      let line = (index == 0 ? raw.withoutByteOrderMark : raw).unicodeScalars
        .drop(while: \.properties.isWhitespace)
      if line.isEmpty || line.first == "#" { continue }
      let key = line.prefix { $0 != "=" }
      let name = String(key)
      if key.isEmpty { throw invalid("no variable name on line '\(String(line))'") }
      if key.contains(" ") || key.contains("\t") {
        throw invalid("variable '\(name)' contains whitespaces")
      }
      let isBareName = key.endIndex == line.endIndex
      if let value = isBareName ? environment[name] : String(line[key.endIndex...].dropFirst()) {
        entries.append(
          DockerSources.Assignment(name, value, path: docker.system.absolute(path), line: index + 1)
        )
      }
    }
    return (text, entries)
  }

  /// Returns the `NAME=VALUE` entries of `--env-file` and then of `--env` (`words`), and records
  /// their origins in `sources`.
  static func variables(
    files: [String], words: [String], _ sources: inout DockerSources, _ docker: inout DockerClient
  ) throws(Halt) -> [String] {
    var result: [String] = []
    for path in files {
      let file = try read(path, &docker)
      result += file.entries.map { "\($0.name)=\($0.value)" }
      sources.assignments += file.entries
      sources.files[docker.system.absolute(path)] = .text(file.text)
    }
    for argument in words {
      if argument.isEmpty || argument.hasPrefix("=") {
        throw docker.invalid(
          argument, for: "-e, --env", "invalid environment variable: \(argument)")
      }
      if argument.contains("=") {
        result.append(argument)
      } else if let value = docker.system.session.environment[argument] {
        result.append("\(argument)=\(value)")
      }
    }
    var environment = Fields()
    for (name, value) in result.map(RunFlags.splitAssignment) { environment[name] = .string(value) }
    sources.definition = ["environment": .object(environment)]
    return result
  }
}
