import Cluster
import Files
import Tree

/// `ip [-all] netns exec`, which runs any program in a named network namespace.
struct NamespaceCommand {
  private let isForAll: Bool
  /// The words after `exec`.
  private let operands: [String]

  /// Nil if the arguments of `ip` are another command.
  init?(_ arguments: [String]) {
    let options: ArraySlice<String> = arguments.prefix { $0.hasPrefix("-") }
    let words: [String] = Array(arguments.dropFirst(options.count))
    guard words.count >= 2, ["net", "netn", "netns"].contains(words[0]),
      !words[1].isEmpty, "exec".hasPrefix(words[1])
    else { return nil }
    isForAll = options.contains { ["-a", "-all", "--all"].contains($0) }
    operands = Array(words.dropFirst(2))
  }

  func run(input: Bytes, _ system: inout System) throws(Halt) -> Int32 {
    if operands.isEmpty, !isForAll { throw .exit(1, "No netns name specified") }
    let command: [String] = isForAll ? operands : Array(operands.dropFirst())
    guard let program = command.first else { throw .exit(1, "No command specified") }
    var status: Int32 = 0
    for name in isForAll ? system.networkNamespaceNames() : [operands[0]] {
      if isForAll { system.print("\nnetns: " + name) }
      guard let network = system.networkNamespace(named: name) else {
        throw .exit(255, "Cannot open network namespace \"\(name)\": No such file or directory")
      }
      guard system.has(.sysAdmin) else {
        throw .exit(
          255, "setting the network namespace \"\(name)\" failed: Operation not permitted")
      }
      let search: String = "command -v \(shellQuoted(program)) >/dev/null"
      guard try Self.run(search, in: network, input: [], &system) == 0 else {
        system.report(MissingPrograms.limitation(onMachine: FilePath.programName(program)))
        throw .exit(1, "exec of \"\(program)\" failed: No such file or directory")
      }
      let line: String = command.map(shellQuoted).joined(separator: " ")
      status = try Self.run(line, in: network, input: input, &system)
    }
    // With `-all`, the exit codes of the individual commands are ignored.
    return isForAll ? 0 : status
  }

  /// Runs a line as a child process in the network namespace of the `Place` `network`.
  static func run(_ line: String, in network: Place, input: Bytes, _ system: inout System)
    throws(Halt) -> Int32
  {
    var context: ProcessContext = system.context
    context.network = network
    system.standardInput = input
    return try system.run(line, in: context, isChild: true)
  }
}
