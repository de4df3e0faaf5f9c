import Cluster

// Recognizes loops that can never end. Any syntax that is not listed here counts as a possible
// exit, because an error in it could end the shell.
extension Loop {
  /// True for `while true`, `while :`, `until false` and `while sleep 1`.
  fileprivate var hasConstantCondition: Bool {
    let commands: [Statement] = condition.items.flatMap(\.operands).flatMap(\.pipeline.stages)
    guard commands.count == 1, commands[0].redirections.isEmpty,
      case .simple(_, let words) = commands[0].kind, let name = words.first?.bare
    else { return false }
    return ["true", ":", "false", "sleep"].contains(name) && words.allSatisfy { $0.bare != nil }
  }
}

extension ShellInterpreter {
  /// Commands that cannot leave a loop. Any other one may, as `break` and `xargs kill` do.
  private static let plainCommands: Set<String> = [
    ":", "true", "false", "sleep", "echo", "date", "clear", "[", "[[", "test", "cat",
    "ls", "grep", "head", "tail", "cut", "tr", "sed", "sort", "uniq", "wc", "tee", "jq",
    "hostname", "curl", "wget", "ping", "nc", "dig", "nslookup", "kubectl", "docker",
  ]

  /// False for a loop such as `while true; do curl web; done`. A loop also ends with its container or its pipe.
  func hasExit(_ loop: Loop, _ system: System) -> Bool {
    if case .buffer = system.outputSink { return true }
    return isInContainer(system) || system.session.exitsOnError || system.session.refusesUnset
      || !loop.hasConstantCondition || !isPlain(loop.condition, system)
      || !isPlain(loop.body, system)
  }

  /// True if nothing in the program can leave the enclosing loop.
  private func isPlain(_ program: Program, _ system: System) -> Bool {
    program.items.allSatisfy { item in
      !item.isBackground
        && item.operands.flatMap(\.pipeline.stages).allSatisfy { isPlain($0, system) }
    }
  }

  private func isPlain(_ statement: Statement, _ system: System) -> Bool {
    for redirection in statement.redirections {
      guard redirection.operator != "<<<", case .file(let word) = redirection.target,
        isPlain(word, system)
      else { return false }
    }
    switch statement.kind {
    case .simple(let assignments, let words):
      guard assignments.allSatisfy({ isCounter($0, system) }),
        words.allSatisfy({ isPlain($0, system) })
      else { return false }
      guard let name = words.first?.bare else { return words.isEmpty }
      return Self.plainCommands.contains(name) && system.session.functions[name] == nil
        && !functions.contains { $0.name == name }
    case .ifClause(let branches, let otherwise):
      return branches.allSatisfy { isPlain($0.condition, system) && isPlain($0.body, system) }
        && isPlain(otherwise ?? Program(), system)
    case .group(let body): return isPlain(body, system)
    default: return false
    }
  }

  private func isPlain(_ word: Word, _ system: System) -> Bool {
    word.parts.allSatisfy { part in
      switch part {
      case .text: true
      case .parameter(let parameter, _): parameter.operator.isEmpty && parameter.index == nil
      case .command(let program, _): isPlain(program, system)
      case .arithmetic, .process, .outputProcess: false
      }
    }
  }

  /// True for `n=$((n + 1))` where `n` is a writable number. No other assignment is accepted, so
  /// `n` stays numeric and the arithmetic cannot fail.
  private func isCounter(_ assignment: Assignment, _ system: System) -> Bool {
    let name: String = assignment.name
    guard assignment.isPlain, assignment.value.parts.count == 1,
      case .arithmetic(let sum, _) = assignment.value.parts[0], sum.parts.count == 1,
      case .text(let text, _) = sum.parts[0]
    else { return false }
    let terms: [Substring] = text.split(separator: "+", omittingEmptySubsequences: false)
    // The shell provides some uppercase variables itself.
    let value: String = system.session.variables[name] ?? (name == name.uppercased() ? "" : "0")
    return terms.map { String($0).trimmed } == [name, "1"] && Int64(value) != nil
      && !system.session.readOnly.contains(name)
  }
}
