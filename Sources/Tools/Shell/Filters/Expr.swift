import Cluster
import Messages
import Patterns
import Tree

/// `expr`: evaluates an expression with one token in each argument (POSIX.1-2017, expr).
struct Expr: Command {
  let name = "expr"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    guard !arguments.isEmpty else {
      throw .exit(
        2,
        system.imageBase.isBusybox
          ? "expr: syntax error" : "expr: missing operand\nTry 'expr --help' for more information.")
    }
    var evaluator = Evaluator(rest: arguments[...], effort: system.effort)
    let value = try evaluator.value(above: 0)
    system.effort = evaluator.effort
    try system.checkEffort()
    if let word = evaluator.rest.first {
      throw .exit(
        2,
        system.imageBase.isBusybox
          ? "expr: syntax error" : "expr: syntax error: unexpected argument ‘\(word)’")
    }
    system.print(value)
    return value.isEmpty || Int(value) == 0 ? 1 : 0
  }

  private struct Evaluator {
    var rest: ArraySlice<String>
    var effort: Effort
    var depth = 0

    private static let depthLimit: Limit = .nesting(100)
    private static let levels: [String: Int] = [
      "|": 1, "&": 2, "=": 3, "==": 3, "!=": 3, "<": 3, "<=": 3, ">": 3, ">=": 3, "+": 4, "-": 4,
      "*": 5, "/": 5, "%": 5, ":": 6,
    ]

    /// Evaluates the following tokens while their operators have a precedence above `level`.
    mutating func value(above level: Int) throws(Halt) -> String {
      var left = try operand()
      while let word = rest.first, let precedence = Self.levels[word], precedence > level {
        rest.removeFirst()
        left = try apply(word, left, try value(above: precedence))
      }
      return left
    }

    private mutating func operand() throws(Halt) -> String {
      depth += 1
      defer { depth -= 1 }
      guard depth <= Self.depthLimit.count else { throw .exceeded(Self.depthLimit, by: "expr") }
      guard let word = rest.popFirst() else { throw .exit(2, "expr: syntax error") }
      switch word {
      case "(":
        let inner = try value(above: 0)
        guard rest.popFirst() == ")" else {
          throw .exit(2, "expr: syntax error: expecting ')' after ‘\(inner)’")
        }
        return inner
      case "length" where !rest.isEmpty: return String(try operand().unicodeScalars.count)
      case "match" where rest.count > 1: return try match(try operand(), try operand())
      case "substr" where rest.count > 2:
        let text = Array(try operand().unicodeScalars)
        let from = try number(try operand())
        let count = try number(try operand())
        guard from > 0, count > 0, from <= text.count else { return "" }
        var piece = String.UnicodeScalarView()
        piece.append(
          contentsOf: text[(from - 1)..<min(text.count, from - 1 + min(count, text.count))])
        return String(piece)
      default: return word
      }
    }

    private mutating func apply(
      _ symbol: String, _ left: String, _ right: String
    ) throws(Halt) -> String {
      func isTrue(_ text: String) -> Bool { !text.isEmpty && Int(text) != 0 }
      switch symbol {
      case "|":
        if isTrue(left) { return left }
        return isTrue(right) ? right : "0"
      case "&": return isTrue(left) && isTrue(right) ? left : "0"
      case ":": return try match(left, right)
      case "+", "-", "*", "/", "%":
        let first = try number(left)
        let second = try number(right)
        if second == 0, symbol == "/" || symbol == "%" { throw .exit(2, "expr: division by zero") }
        let (value, isTooLarge) =
          switch symbol {
          case "+": first.addingReportingOverflow(second)
          case "-": first.subtractingReportingOverflow(second)
          case "*": first.multipliedReportingOverflow(by: second)
          case "/": first.dividedReportingOverflow(by: second)
          default: first.remainderReportingOverflow(dividingBy: second)
          }
        if isTooLarge { throw .exit(2, "expr: \(symbol): Numerical result out of range") }
        return String(value)
      default: return compare(symbol, left, right) ? "1" : "0"
      }
    }

    private func compare(_ symbol: String, _ left: String, _ right: String) -> Bool {
      let order: Int
      if let first = Int(left), let second = Int(right) {
        order = threeWayComparison(first, second)
      } else {
        order = threeWayComparison(bytesOf: left, right)
      }
      switch symbol {
      case "!=": return order != 0
      case "<": return order < 0
      case "<=": return order <= 0
      case ">": return order > 0
      case ">=": return order >= 0
      default: return order == 0
      }
    }

    private func number(_ text: String) throws(Halt) -> Int {
      guard let number = Int(text) else { throw .exit(2, "expr: non-integer argument") }
      return number
    }

    /// Matches `pattern` at the start of `text`. Returns the first group, or the length of the
    /// match if the pattern has no groups.
    private mutating func match(_ text: String, _ pattern: String) throws(Halt) -> String {
      let regex: Regex
      do throws(Expression.Failure) {
        regex = try Regex("^" + pattern, extended: false)
      } catch {
        throw .exit(2, "expr: \(error.message)")
      }
      let found = regex.captures(in: text, &effort)
      if regex.groups > 0 { return found.flatMap { $0.count > 1 ? $0[1] : nil } ?? "" }
      return String(found?.first?.unicodeScalars.count ?? 0)
    }
  }
}
