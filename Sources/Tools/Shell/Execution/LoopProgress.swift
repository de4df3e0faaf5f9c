import Cluster

// Tells a loop that approaches its end from one that polls.
extension Loop {
  /// True for `while read`.
  var endsWithInput: Bool {
    guard !isUntil, let pipeline = condition.items.last?.operands.first?.pipeline,
      !pipeline.isNegated, let first = pipeline.stages.first,
      case .simple(_, let words) = first.kind
    else { return false }
    return words.first?.bare == "read" && !first.redirections.contains(where: \.isInput)
  }

  /// True for `while true`, `while :`, `until false` and `while sleep 1`.
  fileprivate var hasConstantCondition: Bool {
    let commands: [Statement] = condition.items.flatMap(\.operands).flatMap(\.pipeline.stages)
    guard commands.count == 1, commands[0].redirections.isEmpty,
      case .simple(_, let words) = commands[0].kind, let name = words.first?.bare
    else { return false }
    return ["true", ":", "false", "sleep"].contains(name) && words.allSatisfy { $0.bare != nil }
  }
}

extension Interpretation {
  /// Commands that cannot leave a loop. Any other one may, as `break` and `xargs kill` do.
  private static let plainCommands: Set<String> = [
    ":", "true", "false", "sleep", "echo", "printf", "date", "clear", "[", "[[", "test", "cat",
    "ls", "grep", "head", "tail", "cut", "tr", "sed", "sort", "uniq", "wc", "tee", "jq",
    "hostname", "curl", "wget", "ping", "nc", "dig", "nslookup", "kubectl", "docker",
  ]

  /// False for a loop such as `while true; do curl web; done`. A loop also ends with its container or its pipe.
  func hasExit(_ loop: Loop, _ system: System) -> Bool {
    if case .buffer = system.outputSink { return true }
    return isInContainer(system) || system.session.exitsOnError || !loop.hasConstantCondition
      || mayExit(loop.condition, system) || mayExit(loop.body, system)
  }

  private func mayExit(_ word: Word, _ system: System) -> Bool {
    word.parts.contains { part in
      switch part {
      case .text: false
      case .parameter(let parameter, _):
        parameter.operator.hasSuffix("?") || mayExit(parameter.word, system)
      case .arithmetic(let word, _): mayExit(word, system)
      case .command(let program, _), .process(let program): mayExit(program, system)
      }
    }
  }

  private func mayExit(_ program: Program, _ system: System) -> Bool {
    program.items.lazy.flatMap(\.operands).flatMap(\.pipeline.stages).contains { statement in
      switch statement.kind {
      case .simple(let assignments, let words):
        if (assignments.map(\.value) + words).contains(where: { mayExit($0, system) }) {
          return true
        }
        guard let word = words.first else { return false }
        guard let name = word.bare else { return true }
        return !Self.plainCommands.contains(name) || system.session.functions[name] != nil
          || functions.contains { $0.name == name }
      case .choice(let branches, let otherwise):
        return branches.contains { mayExit($0.condition, system) || mayExit($0.body, system) }
          || mayExit(otherwise ?? Program(), system)
      case .group(let body), .each(_, _, let body): return mayExit(body, system)
      default: return true
      }
    }
  }
}

extension System {
  private static let comparisons: Set<String> = [
    "-lt", "-le", "-gt", "-ge", "-eq", "-ne", "=", "==", "!=",
  ]

  /// Shows the running loops the numbers that a command compares, if it is `test`.
  mutating func trackComparisons(in fields: [String], from words: [Word]) {
    guard !loops.isEmpty, fields.count > 3, ["[", "[[", "test"].contains(fields[0]) else { return }
    // `[[` also takes the name of a variable.
    let numbers: [Int64?] = fields.map { Int64(session.variables[$0] ?? $0) }
    let pairs: [(Int64, Int64)] = (2..<fields.count - 1).compactMap { index in
      guard Self.comparisons.contains(fields[index]), let left = numbers[index - 1],
        let right = numbers[index + 1]
      else { return nil }
      return (left, right)
    }
    track(comparisons: pairs, from: words)
  }

  mutating func track(comparisons: [(Int64, Int64)], from words: [Word]) {
    guard !loops.isEmpty, !comparisons.isEmpty else { return }
    let site: String = words.map(\.outline).joined(separator: " ")
    for (index, (left, right)) in comparisons.enumerated() {
      for level in loops.indices { loops[level].compare(left, right, at: "\(index) \(site)") }
    }
  }
}

extension Word {
  /// A text that identifies the word, whatever it expands to.
  fileprivate var outline: String {
    parts.map { part -> String in
      switch part {
      case .text(let text, _): text
      case .parameter(let parameter, _): parameter.name
      case .arithmetic(let word, _): word.outline
      case .command(let program, _), .process(let program): program.items.first?.text ?? ""
      }
    }.joined()
  }
}
