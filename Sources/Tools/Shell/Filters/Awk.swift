import Cluster
import Getopt
import Tree

/// A subset of awk: patterns, fields, variables, `print`, `printf`, `if`, `BEGIN` and `END`. Loops
/// and user-defined functions are not simulated.
struct Awk: IncrementalCommand {
  let name = "awk"

  private func parse(_ arguments: [String]) -> Arguments {
    // The arguments after the program are files, whatever they begin with.
    Arguments(arguments, for: name, flags: "", values: "Fv")
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.checked(parse(arguments), of: name, status: 2)
    guard let text = options.operands.first else {
      throw .exit(2, "usage: awk [-F fs][-v var=value] 'prog' [file ...]")
    }
    var parser = AwkParser(text)
    defer { if let feature = parser.unsupportedFeature { system.note("awk " + feature) } }
    let rules = try parser.rules()
    var run = AwkInterpreter(rules, separator: options["F"], system.effort)
    for word in options.all("v") {
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      if parts.count == 2 {
        run.variables[String(parts[0])] = .input(
          Escapes.decode(String(parts[1]), octalNeedsZero: false).text)
      }
    }
    let files = Array(options.operands.dropFirst())
    if files.contains(where: { $0.contains("=") && isName(String($0.prefix { $0 != "=" })) }) {
      throw system.unsimulated("awk NAME=VALUE without -v", status: 2)
    }
    if run.variables["RS"] != nil { throw system.unsimulated("awk RS", status: 2) }
    run.begin()
    var status: Int32 = 0
    if run.readsInput {
      let texts = try FilterInput(files, input: input, of: name, &system)
      if texts.hasFailed { status = 2 }
      let lines: [String] = texts.lines
      for line in lines where run.exit == nil { run.take(line) }
      if parser.hasExit { system.noteEarlyExit(isReached: run.count < lines.count) }
    }
    run.end()
    system.effort = run.effort
    try system.checkEffort()
    if let limit = run.failure?.limit { throw system.refuse(limit) }
    if let failure = run.failure { throw .exit(2, "awk: \(failure.message)") }
    system.print(run.output, terminator: "")
    return run.exit ?? status
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? {
    guard let options = parse(arguments).valid, options.operands.count == 1,
      !options.operands[0].contains("END")
    else { return nil }
    return .wantsMore
  }
}
