import Cluster
import Getopt
import Tree

/// `jq` 1.6: filters and transforms JSON. `def` and modules are not simulated.
struct JQ: Command {
  let name = "jq"

  private static let unknownOption: String =
    "Unknown arguments\nUse jq --help for help with command-line options,"

  fileprivate struct Options {
    var isRaw = false
    var isJoined = false
    var isCompact = false
    var isSorted = false
    var isSlurping = false
    var isWithoutInput = false
    var showsStatus = false
    var indent = 2
    var variables: JQInterpreter.Variables = [:]
    var operands: [String] = []
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try options(arguments, &system)
    // Without a filter, jq formats its input, unless both input and output are the terminal.
    let isInteractive: Bool =
      input.isEmpty && system.context.isTerminal && system.outputSink == .screen(.output)
    guard let filter = options.operands.first ?? (isInteractive ? nil : ".") else {
      throw .exit(2, "Usage:\tjq [OPTIONS] FILTER [FILES...]")
    }
    let node: JQNode
    do throws(JQFailure) { node = try JQParser.parse(filter) } catch {
      throw Self.compileError(error, filter, &system)
    }
    let files: [String] = Array(options.operands.dropFirst())
    let texts: FilterInput =
      options.isWithoutInput && files.isEmpty
      ? FilterInput() : try FilterInput(files, input: input, of: name, &system)
    var status: Int32 = texts.hasFailed ? 2 : 0
    var last: Datum?
    var inputs = [(value: Datum.null, location: "<unknown>")]
    var problem = nil as String?
    if !options.isWithoutInput { (inputs, problem) = Self.documents(texts.text) }
    if options.isSlurping {
      inputs = [(.array(inputs.map(\.value)), inputs.last?.location ?? "<stdin>:0")]
    }
    for (value, location) in inputs {
      let effort = JQEffort(system.effort)
      let before = system.effort.steps
      do throws(JQFailure) {
        try JQInterpreter(options.variables, effort).run(
          node, JQInterpreter.LocatedValue(value: value)
        ) {
          spot throws(JQFailure) in
          try effort.spend(reading: spot.value)
          print(spot.value, options, &system)
          last = spot.value
        }
      } catch {
        if case .limit(let limit) = error { throw system.refuse(limit) }
        if case .syntax = error { throw Self.compileError(error, filter, &system) }
        if case .value(let value) = error {
          system.printError(Self.errorMessage(value, location))
        }
        status = 5
      }
      try system.spend(effort.sum.steps - before)
    }
    if let problem {
      system.printError("parse error: \(problem)")
      // Debian 12's jq 1.6.
      return 4
    }
    if status == 0, options.showsStatus { status = last.map { $0.isTrue ? 0 : 1 } ?? 4 }
    return status
  }

  private func options(_ arguments: [String], _ system: inout System) throws(Halt) -> Options {
    var options = Options()
    var rest = arguments[...]
    while let word = rest.popFirst() {
      switch word {
      case "--arg", "--argjson":
        guard let name = rest.popFirst(), let text = rest.popFirst() else {
          throw .exit(2, "jq: \(word) takes two parameters (e.g. \(word) varname value)")
        }
        if word == "--arg" {
          options.variables[name] = .string(text)
        } else if let value = try? Value(json: text) {
          options.variables[name] = Datum(value)
        } else {
          throw .exit(2, "jq: Invalid JSON text passed to --argjson")
        }
      case "--indent":
        guard let count = rest.popFirst().flatMap({ Int($0) }), (0...7).contains(count) else {
          throw .exit(2, "jq: Cannot indent more than 7 characters")
        }
        options.indent = count
      case "--unbuffered": break
      case _ where word.hasPrefix("--"):
        guard let letter = Self.long[String(word.dropFirst(2))] else {
          throw system.rejection(of: word, by: name, Self.unknownOption, status: 2)
        }
        _ = options.set(letter)
      case _ where word.hasPrefix("-") && word.count > 1:
        for letter in word.dropFirst() where !options.set(letter) {
          throw system.rejection(of: "-\(letter)", by: name, Self.unknownOption, status: 2)
        }
      default: options.operands.append(word)
      }
    }
    return options
  }

  private static let long: [String: Character] = [
    "raw-output": "r", "join-output": "j", "compact-output": "c", "sort-keys": "S", "slurp": "s",
    "null-input": "n", "exit-status": "e", "color-output": "C", "monochrome-output": "M",
  ]

  private func print(_ value: Datum, _ options: Options, _ system: inout System) {
    let isText = if case .string = value { options.isRaw || options.isJoined } else { false }
    let indent = options.isCompact ? 0 : options.indent
    system.print(
      isText ? value.text : value.json(indent: indent, sorted: options.isSorted),
      terminator: options.isJoined ? "" : "\n")
  }

  /// Parses a stream of JSON values, each with its location for error messages. `problem` is the
  /// parse error that ended the stream, if any.
  private static func documents(
    _ text: String
  ) -> (values: [(value: Datum, location: String)], problem: String?) {
    let bytes = Array(text.utf8)
    var reader = JSONReader(bytes)
    var values: [(value: Datum, location: String)] = []
    var line = 0
    var seen = 0
    let newline = UInt8(ascii: "\n")
    do throws(JSONError) {
      var start: Int = 0
      while try reader.next() != nil {
        var source: ArraySlice<UInt8> = bytes[start..<reader.offset]
        start = reader.offset
        // jq reads whole lines, so its line count includes the line on which the value ends.
        while seen < bytes.count, seen < reader.offset || seen > 0 && bytes[seen - 1] != newline {
          if bytes[seen] == newline { line += 1 }
          seen += 1
        }
        values.append((Datum(validJSON: &source), "<stdin>:\(line)"))
      }
    } catch { return (values, error.message) }
    return (values, nil)
  }

  private static func compileError(_ failure: JQFailure, _ filter: String, _ system: inout System)
    -> Halt
  {
    if case .limit(let limit) = failure { return system.refuse(limit) }
    guard case .syntax(let text) = failure else { return .exit(3, "") }
    let word = String(text.prefix { $0 != "/" && $0 != " " })
    if FlagTables.shell["jq"].contains(word) { return system.unsimulated("jq " + word, status: 3) }
    return .exit(3, "jq: error: \(text) at <top-level>, line 1:\n\(filter)\njq: 1 compile error")
  }

  private static func errorMessage(_ value: Datum, _ location: String) -> String {
    if case .string(let text) = value { return "jq: error (at \(location)): \(text)" }
    return "jq: error (at \(location)) (not a string): \(value.json())"
  }
}

extension JQ.Options {
  /// Applies a short option. Returns false if the letter is unknown.
  fileprivate mutating func set(_ letter: Character) -> Bool {
    switch letter {
    case "r": isRaw = true
    case "j": isJoined = true
    case "c": isCompact = true
    case "S": isSorted = true
    case "s": isSlurping = true
    case "n": isWithoutInput = true
    case "e": showsStatus = true
    case "C", "M": break
    default: return false
    }
    return true
  }
}
