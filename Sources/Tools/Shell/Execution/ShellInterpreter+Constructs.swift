import Cluster
import Patterns

// Compound commands: groups, subshells, loops, `if` and `case`.
extension ShellInterpreter {
  mutating func run(_ statement: Statement, _ system: inout System) throws(Halt) -> Flow {
    line = statement.line
    if case .simple(let assignments, let words) = statement.kind {
      return try runSimple(assignments, words, statement.redirections, &system)
    }
    if case .function(let name, let body, let text) = statement.kind {
      functions.removeAll { $0.name == name }
      functions.append(Function(name: name, body: body, documents: documents))
      // Store the source in the session, so that later lines at this prompt can call the function.
      if system.isAtPrompt { system.session.functions[name] = text }
      system.session.status = 0
      return .next
    }
    isTail = false
    let isSubshell = if case .subshell = statement.kind { true } else { false }
    guard isSubshell || !statement.redirections.isEmpty else {
      return try runInner(statement.kind, &system)
    }
    let frame: Frame
    if case .frame(let saved)? = resumption.first {
      resumption.removeFirst()
      frame = saved
    } else {
      frame = Frame(system, input, session: isSubshell)
      guard try redirect(statement.redirections, &system) else {
        leave(frame, &system)
        system.session.status = 1
        return .next
      }
    }
    path.append(.frame(frame))
    let flow = try runInner(statement.kind, &system)
    path.removeLast()
    leave(
      frame, &system, restoringInput: statement.redirections.contains { $0.isInput })
    return isSubshell ? .next : flow
  }

  private mutating func runInner(
    _ kind: Statement.Kind, _ system: inout System
  ) throws(Halt) -> Flow {
    switch kind {
    case .group(let program): return try run(program, &system)
    case .subshell(let program): return try runSubshell(program, &system)
    case .arithmetic(let word):
      try requireBash(system)
      let value: Int = try evaluateArithmetic(word, &system)
      // The status is a further comparison, with zero, as in `while ((n--))`.
      system.track(comparisons: [(Int64(value), 0)], from: [word, Word()])
      system.session.status = value == 0 ? 1 : 0
      return .next
    case .loop(let loop): return try run(loop, &system)
    case .forClause(let name, let words, let body): return try runFor(name, words, body, &system)
    case .ifClause(let branches, let otherwise): return try runIf(branches, otherwise, &system)
    case .caseClause(let word, let cases): return try runCase(word, cases, &system)
    case .simple, .function: return .next
    }
  }

  private mutating func runSubshell(
    _ program: Program, _ system: inout System
  ) throws(Halt) -> Flow {
    let nesting = nestingState(system)
    let visible = system.enterSubshell()
    defer { system.visibleRunning = visible }
    if resumption.isEmpty { system.session.traps["EXIT"] = nil }
    do throws(Halt) { _ = try run(program, &system) } catch {
      restore(nesting, &system)
      guard case .exit(let status, let message) = error else { throw error }
      if !message.isEmpty { system.printError(message) }
      system.session.status = status
    }
    try runExitTrap(&system)
    return .next
  }

  /// Runs a `while` or `until` loop, and lists it in `system.loops` while it runs.
  private mutating func run(_ loop: Loop, _ system: inout System) throws(Halt) -> Flow {
    let location: String? = system.session.isScript ? "\(system.session.name):\(line)" : nil
    let level: Int = system.loops.count
    system.loops.append(
      resumedLoops.popFirst()
        ?? RunningLoop(text: loop.text, location: location, hasExit: hasExit(loop, system)))
    do throws(Halt) {
      let flow: Flow = try iterate(loop, level: level, &system)
      system.loops.removeSubrange(level...)
      return flow
    } catch {
      // A suspended program is still in its loop.
      if case .exit = error { system.loops.removeSubrange(level...) }
      throw error
    }
  }

  /// Runs the iterations of a loop. `level` is the loop's index in `system.loops`.
  private mutating func iterate(_ loop: Loop, level: Int, _ system: inout System) throws(Halt)
    -> Flow
  {
    let mayPoll: Bool = !loop.endsWithInput
    var isFirst = true
    var resumesInBody = false
    if case .iteration? = resumption.first {
      resumption.removeFirst()
      resumesInBody = !resumption.isEmpty
    }
    loopDepth += 1
    defer { loopDepth -= 1 }
    var status: Int32 = 0
    var nested: NestedLoop? = system.depth > 0 ? system.enterNestedLoop() : nil
    if let saved = nested?.state as? Iteration {
      self = saved.shell
      status = saved.status
    }
    while true {
      if !isFirst, mayPoll { system.loops[level].endIteration() }
      if !isFirst, let step = loop.step { _ = try evaluateArithmetic(step, &system) }
      if !isFirst {
        try beginIteration([], &system)
        system.save(Iteration(shell: self, status: status), in: &nested)
      }
      isFirst = false
      if !resumesInBody {
        let check = try runCondition(loop.condition, &system)
        if let flow = loopExit(check) { return flow }
        if check != .next { continue }
        guard (system.session.status == 0) != loop.isUntil else { break }
      }
      resumesInBody = false
      path.append(.iteration(words: []))
      let flow = try run(loop.body, &system)
      path.removeLast()
      status = system.session.status
      if let flow = loopExit(flow) { return flow }
    }
    system.session.status = status
    return .next
  }

  /// Runs the condition of `if` or a loop. A checkpoint's path cannot lead into a condition, so
  /// `depth` is raised to keep loops in it from making checkpoints.
  private mutating func runCondition(
    _ condition: Program, _ system: inout System
  ) throws(Halt) -> Flow {
    conditionDepth += 1
    system.depth += 1
    let flow = try run(condition, &system)
    system.depth -= 1
    conditionDepth -= 1
    return flow
  }

  private mutating func runFor(
    _ name: String, _ words: [Word]?, _ body: Program, _ system: inout System
  ) throws(Halt) -> Flow {
    var remaining: ArraySlice<String>
    var resumesInBody = false
    var nested: NestedLoop? = system.depth > 0 ? system.enterNestedLoop() : nil
    let saved: Iteration? = nested?.state as? Iteration
    if let saved {
      remaining = saved.words
    } else if case .iteration(let savedWords)? = resumption.first {
      resumption.removeFirst()
      remaining = savedWords
      resumesInBody = !resumption.isEmpty
    } else if let words {
      remaining = try expandToFields(words, &system)[...]
    } else {
      remaining = system.session.arguments[...]
    }
    loopDepth += 1
    defer { loopDepth -= 1 }
    var isFirst = true
    if let saved { self = saved.shell } else if !resumesInBody { system.session.status = 0 }
    while resumesInBody || !remaining.isEmpty {
      if !resumesInBody {
        if !isFirst {
          try beginIteration(remaining, &system)
          system.save(Iteration(shell: self, words: remaining), in: &nested)
        }
        system.session.variables[name] = remaining.removeFirst()
      }
      resumesInBody = false
      isFirst = false
      path.append(.iteration(words: remaining))
      let flow = try run(body, &system)
      path.removeLast()
      if let flow = loopExit(flow) { return flow }
    }
    return .next
  }

  /// The flow with which the loop ends after its body returned `flow`; nil if the loop continues.
  private func loopExit(_ flow: Flow) -> Flow? {
    switch flow {
    case .next: nil
    case .breakLoop(let count): count > 1 ? .breakLoop(count - 1) : .next
    case .continueLoop(let count): count > 1 ? .continueLoop(count - 1) : nil
    case .returnFromFunction, .exit: flow
    }
  }

  private mutating func runIf(
    _ branches: [(condition: Program, body: Program)], _ otherwise: Program?,
    _ system: inout System
  ) throws(Halt) -> Flow {
    if case .branch(let index)? = resumption.first {
      resumption.removeFirst()
      guard index < branches.count else {
        guard let otherwise else { return .next }
        return try runBranch(index, otherwise, &system)
      }
      return try runBranch(index, branches[index].body, &system)
    }
    for (index, branch) in branches.enumerated() {
      let check = try runCondition(branch.condition, &system)
      if check != .next { return check }
      if system.session.status == 0 { return try runBranch(index, branch.body, &system) }
    }
    system.session.status = 0
    guard let otherwise else { return .next }
    return try runBranch(branches.count, otherwise, &system)
  }

  private mutating func runBranch(
    _ index: Int, _ body: Program, _ system: inout System
  ) throws(Halt) -> Flow {
    path.append(.branch(index))
    let flow = try run(body, &system)
    path.removeLast()
    return flow
  }

  private mutating func runCase(
    _ word: Word, _ cases: [(patterns: [Word], body: Program)], _ system: inout System
  ) throws(Halt) -> Flow {
    if case .branch(let index)? = resumption.first {
      resumption.removeFirst()
      return try runBranch(index, cases[index].body, &system)
    }
    let subject = Array(try expandToString(word, &system).unicodeScalars)
    system.session.status = 0
    for (index, (patterns, body)) in cases.enumerated() {
      for pattern in patterns {
        let glob = Glob(try expandToPattern(pattern, &system))
        if glob.matches(subject[...], &system.effort) { return try runBranch(index, body, &system) }
        try system.checkEffort()
      }
    }
    return .next
  }
}
