import Messages

/// A compiled regular expression. It runs as a Pike VM, which advances all states of a Thompson NFA
/// together, one scalar at a time.
///
/// Matching takes time proportional to the lengths of the text and the pattern multiplied. POSIX
/// syntax finds the leftmost longest match. Perl syntax finds the match that a backtracking search
/// would find first.
package struct Regex: Sendable {
  private enum Instruction: Sendable {
    case set(CharacterClass)
    case start, end
    case edge(Expression.WordEdge)
    case jump(Int)
    case split(Int, Int)
    case save(Int)
    case ahead(Int, isNegated: Bool)
    case match
  }

  private var code: [Instruction] = []
  package let groups: Int
  /// The groups that have names.
  package let names: [(name: String, group: Int)]
  private let takesFirst: Bool
  /// The compiled lookahead expressions.
  private var inner: [Regex] = []
  /// The number of expressions compiled so far, including each repeat and those in lookaheads.
  private var size: Int = 0
  private static let limit = Limit(
    20_000, "parts in a regular expression, counting repeats", "个部分（正则表达式，含重复）")

  package init(
    _ text: String, extended: Bool, foldsCase: Bool = false
  ) throws(Expression.Failure) {
    try self.init(text, extended ? .extended : .basic, foldsCase: foldsCase)
  }

  package init(
    _ text: String, _ syntax: Expression.Syntax, foldsCase: Bool = false
  ) throws(Expression.Failure) {
    var reader = ExpressionReader(text, syntax, foldsCase: foldsCase)
    let expression = try reader.expression()
    try self.init(expression, groups: reader.groups, reader.names, takesFirst: syntax == .perl)
  }

  private init(
    _ expression: Expression, groups: Int, _ names: [(name: String, group: Int)], takesFirst: Bool
  ) throws(Expression.Failure) {
    self.groups = groups
    self.names = names
    self.takesFirst = takesFirst
    try emit(.group(0, expression))
    code.append(.match)
  }

  /// An expression that matches a text literally.
  package init(literal text: String, foldsCase: Bool) throws(Expression.Failure) {
    var escaped = String.UnicodeScalarView()
    for scalar in text.unicodeScalars {
      if "\\.*[^$".unicodeScalars.contains(scalar) { escaped.append("\\") }
      escaped.append(scalar)
    }
    try self.init(String(escaped), extended: false, foldsCase: foldsCase)
  }

  /// Compiles an expression. `.match` is appended as a placeholder for a jump or split whose target
  /// is not known yet.
  private mutating func emit(_ expression: Expression) throws(Expression.Failure) {
    size += 1
    guard size <= Self.limit.count else { throw .exceeded(Self.limit) }
    switch expression {
    case .empty: break
    case .set(let set): code.append(.set(set))
    case .start: code.append(.start)
    case .end: code.append(.end)
    case .edge(let edge): code.append(.edge(edge))
    case .sequence(let items): for item in items { try emit(item) }
    case .group(let number, let inner):
      code.append(.save(2 * number))
      try emit(inner)
      code.append(.save(2 * number + 1))
    case .alternation(let branches):
      var ends: [Int] = []
      for (index, branch) in branches.enumerated() {
        guard index < branches.count - 1 else {
          try emit(branch)
          break
        }
        let fork = code.count
        code.append(.match)
        try emit(branch)
        ends.append(code.count)
        code.append(.match)
        code[fork] = .split(fork + 1, code.count)
      }
      for end in ends { code[end] = .jump(code.count) }
    case .repeated(let inner, let low, let high, let isLazy): try emit(inner, low, high, isLazy)
    case .lookahead(let expression, let isNegated):
      code.append(.ahead(inner.count, isNegated: isNegated))
      let lookahead = try Regex(expression, groups: groups, [], takesFirst: true)
      size += lookahead.size
      inner.append(lookahead)
    }
  }

  private mutating func emit(
    _ inner: Expression, _ low: Int, _ high: Int?, _ isLazy: Bool
  ) throws(Expression.Failure) {
    for _ in 0..<low { try emit(inner) }
    guard let high else {
      let fork = code.count
      code.append(.match)
      try emit(inner)
      code.append(.jump(fork))
      code[fork] = isLazy ? .split(code.count, fork + 1) : .split(fork + 1, code.count)
      return
    }
    var forks: [Int] = []
    for _ in low..<max(low, high) {
      forks.append(code.count)
      code.append(.match)
      try emit(inner)
    }
    for fork in forks {
      code[fork] = isLazy ? .split(code.count, fork + 1) : .split(fork + 1, code.count)
    }
  }

  // MARK: Matching

  private struct Thread {
    /// The index of the thread's next instruction.
    let pc: Int
    let saves: [Int]
  }

  /// Finds the first match at or after `from`. Returns the start and end offsets of the match and
  /// then of each group, with -1 for a group that did not participate.
  ///
  /// Returns nil once `effort` is spent. The caller must then stop the program.
  package func match(_ text: [Unicode.Scalar], from: Int = 0, _ effort: inout Effort) -> [Int]? {
    match(text, from: from, isAnchored: false, &effort)
  }

  /// For a short text, such as a name, which cannot exhaust an `Effort`.
  package func captures(in text: String) -> [String]? {
    var effort = Effort()
    return captures(in: text, &effort)
  }

  /// The text of the first match and of each group; nil if there is no match, or `effort` is spent.
  package func captures(in text: String, _ effort: inout Effort) -> [String]? {
    let scalars = Array(text.unicodeScalars)
    guard let found = match(scalars, &effort) else { return nil }
    return stride(from: 0, to: found.count, by: 2).map { index in
      found[index] < 0 || found[index + 1] < 0
        ? "" : String(String.UnicodeScalarView(scalars[found[index]..<found[index + 1]]))
    }
  }

  private func match(
    _ text: [Unicode.Scalar], from: Int, isAnchored: Bool, _ effort: inout Effort
  ) -> [Int]? {
    effort.spend(code.count / 256)
    var current: [Thread] = []
    var seen = [Int](repeating: -1, count: code.count)
    var best: [Int]?
    let empty = [Int](repeating: -1, count: 2 * (groups + 1))
    var position = from
    while position <= text.count {
      if effort.isSpent { return nil }
      effort.spend(1 + current.count)
      if best == nil, !isAnchored || position == from {
        _ = add(0, empty, text, position, &current, &seen, &best, &effort)
      }
      if current.isEmpty, best != nil || isAnchored { break }
      var next: [Thread] = []
      if position < text.count {
        for thread in current {
          if let best, thread.saves[0] > best[0] { continue }
          if case .set(let set) = code[thread.pc], set.contains(text[position]) {
            // Once a thread has matched, threads of lower priority are dropped.
            if add(thread.pc + 1, thread.saves, text, position + 1, &next, &seen, &best, &effort) {
              break
            }
          }
        }
      }
      current = next
      position += 1
    }
    return best
  }

  /// Adds the threads that are reachable from `start` without consuming input. `seen` ensures that
  /// each instruction is visited once per position. Returns true if a match ends the search for all
  /// threads of lower priority.
  private func add(
    _ start: Int, _ saves: [Int], _ text: [Unicode.Scalar], _ position: Int,
    _ threads: inout [Thread], _ seen: inout [Int], _ best: inout [Int]?,
    _ effort: inout Effort
  ) -> Bool {
    var stack = [Thread(pc: start, saves: saves)]
    while let thread = stack.popLast() {
      let pc = thread.pc
      if seen[pc] == position { continue }
      seen[pc] = position
      switch code[pc] {
      case .set: threads.append(thread)
      case .jump(let target): stack.append(Thread(pc: target, saves: thread.saves))
      case .split(let first, let second):
        stack.append(Thread(pc: second, saves: thread.saves))
        stack.append(Thread(pc: first, saves: thread.saves))
      case .save(let slot):
        var saves = thread.saves
        saves[slot] = position
        stack.append(Thread(pc: pc + 1, saves: saves))
      case .start:
        if position == 0 { stack.append(Thread(pc: pc + 1, saves: thread.saves)) }
      case .end:
        if position == text.count { stack.append(Thread(pc: pc + 1, saves: thread.saves)) }
      case .edge(let edge):
        if holds(edge, text, position) {
          stack.append(Thread(pc: pc + 1, saves: thread.saves))
        }
      case .ahead(let number, let isNegated):
        let isFound =
          inner[number].match(
            text, from: position, isAnchored: true, &effort) != nil
        if isFound != isNegated { stack.append(Thread(pc: pc + 1, saves: thread.saves)) }
      case .match where takesFirst:
        best = thread.saves
        return true
      case .match:
        guard let old = best else {
          best = thread.saves
          continue
        }
        if thread.saves[0] < old[0] || (thread.saves[0] == old[0] && thread.saves[1] > old[1]) {
          best = thread.saves
        }
      }
    }
    return false
  }

  private func holds(
    _ edge: Expression.WordEdge, _ text: [Unicode.Scalar], _ position: Int
  ) -> Bool {
    let before = position > 0 && CharacterClass.word.contains(text[position - 1])
    let after = position < text.count && CharacterClass.word.contains(text[position])
    switch edge {
    case .any: return before != after
    case .none: return before == after
    case .start: return !before && after
    case .end: return before && !after
    }
  }
}
