import Simulation
import Sprig
import Testing
import Tree

/// Evaluates a function call whose arguments are literals or calls in parentheses.
private func evaluate(_ expression: String, seed: UInt64 = 1) throws -> Value {
  var context = Sprig.Context(
    now: Timestamp(seconds: 1_700_000_000), random: Random(seed: seed), budget: 100_000)
  var rest = expression[...]
  return try call(&rest, &context)
}

private func call(_ rest: inout Substring, _ context: inout Sprig.Context) throws -> Value {
  let name = token(&rest)
  var arguments: [Value] = []
  while rest.popFirst() == " " {
    if rest.first == "(" {
      rest.removeFirst()
      arguments.append(try call(&rest, &context))
    } else {
      let literal = token(&rest)
      let isFloat = literal.first != "\"" && literal.contains(".")
      if literal == "nil" {
        arguments.append(.null)
      } else {
        arguments.append(isFloat ? .decimal(literal) : try Value(json: literal))
      }
    }
  }
  if name == "list" { return .array(arguments) }
  guard name == "dict" else { return try Sprig.call(name, arguments: arguments, &context) }
  let keys = stride(from: 0, to: arguments.count, by: 2)
  return .object(Fields(keys.map { (arguments[$0].goPrinted, arguments[$0 + 1]) }))
}

private func token(_ rest: inout Substring) -> String {
  var isQuoted = false
  var isEscaped = false
  let token = rest.prefix { character in
    if character == "\"", !isEscaped { isQuoted.toggle() }
    isEscaped = character == "\\" && !isEscaped
    return isQuoted || (character != " " && character != ")")
  }
  rest = rest[token.endIndex...]
  return String(token)
}

@Test func resultsAndErrorsMatchHelm() throws {
  for line in recorded.split(separator: "\n") {
    let sides = line.split(separator: " => ").map(String.init)
    do {
      let result = try evaluate(sides[0])
      #expect((try? Value(json: sides[1]))?.goSyntax == result.goSyntax, "\(line)")
    } catch let failure as Sprig.Failure {
      switch failure {
      case .argumentCount(let message), .argumentType(_, let message, _), .failed(let message):
        #expect("error: " + message == sides[1], "\(line)")
      default: Issue.record("\(line): \(failure)")
      }
    }
  }
}

@Test(arguments: [
  #"repeat 9223372036854775807 "ab""#, "until -9223372036854775808", "seq 1000000",
  #"indent 1000 (repeat 1000 "\n")"#, "randAlpha 1000000", #"join (repeat 999 "a") (until 999)"#,
  #"replace "" (repeat 999 "a") (repeat 999 "a")"#,
  #"regexReplaceAll ".+" (repeat 999 "a") (repeat 999 "$0")"#,
])
func largeResultsExceedTheBudget(expression: String) {
  #expect(throws: Sprig.Failure.budgetExceeded) { try evaluate(expression) }
}

@Test func extremeArgumentsStayWithinTheBudget() {
  let values: [Value] = [.int(.min), .int(.max), 0, "", "é(", .decimal("1e308"), [1], .null]
  let singles = values.map { [$0] }
  let pairs = singles.flatMap { list in values.map { list + [$0] } }
  let triples = pairs.flatMap { list in values.map { list + [$0] } }
  for name in Sprig.names {
    var context = Sprig.Context(
      now: Timestamp(seconds: 0), random: Random(seed: 1), budget: 100_000)
    for arguments in [[]] + singles + pairs + triples {
      _ = try? Sprig.call(name, arguments: arguments, &context)
    }
    #expect((0...100_000).contains(context.budget), "\(name)")
  }
}

@Test func randomValuesFollowTheSeed() throws {
  #expect(try evaluate("randAlphaNum 20") == evaluate("randAlphaNum 20"))
  #expect(try evaluate("uuidv4") != evaluate("uuidv4", seed: 2))
  #expect(try evaluate(#"regexMatch "^[0-9]{12}$" (randNumeric 12)"#) == true)
}

@Test func datesFollowTheContext() throws {
  #expect(try evaluate("unixEpoch (now)") == "1700000000")
  #expect(try evaluate(#"date "20060102-15" (dateModify "2h" (now))"#) == "20231115-00")
}

@Test func unsupportedRegexSyntaxIsNotSimulated() {
  #expect(throws: Sprig.Failure.notSimulated(#"\p in a regular expression"#)) {
    try evaluate(#"regexMatch "\\pL" "a""#)
  }
}

@Test func eachFunctionIsListedOnce() {
  let names = Sprig.names + Sprig.otherNames
  #expect(Set(names).count == names.count)
}
