/// An expression in the syntax tree that JavaScript and Python share.
indirect enum ScriptExpression: Sendable {
  case value(ScriptValue)
  case name(String)
  /// An f-string or a template literal.
  case template([ScriptExpression])
  case list([ScriptArgument], isTuple: Bool = false)
  /// A dictionary or object literal. A member without a key spreads another object.
  case record([(key: ScriptExpression?, value: ScriptExpression)])
  case function(ScriptFunction)
  case member(ScriptExpression, String, isOptional: Bool)
  case index(ScriptExpression, ScriptExpression)
  case slice(ScriptExpression, ScriptExpression?, ScriptExpression?)
  case call(ScriptExpression, [ScriptArgument])
  case unary(String, ScriptExpression)
  case binary(String, ScriptExpression, ScriptExpression)
  case conditional(ScriptExpression, ScriptExpression, otherwise: ScriptExpression)
  /// `x = 1`, `x += 1`.
  case assign(ScriptTarget, String, ScriptExpression)
  /// `[f(x) for x in y if z]`.
  case comprehension(ScriptExpression, ScriptTarget, in: ScriptExpression, where: ScriptExpression?)

  /// True if the expression can create a string or list that is longer than its inputs.
  var allocates: Bool {
    switch self {
    case .template, .list, .slice, .call, .binary, .comprehension: true
    case .assign(_, let sign, _): sign != "="
    default: false
    }
  }
}

/// An argument of a call, positional or named.
struct ScriptArgument: Sendable {
  var name: String?
  let value: ScriptExpression
  var isSpread = false
}

/// The target of an assignment.
indirect enum ScriptTarget: Sendable {
  case name(String)
  case member(ScriptExpression, String)
  case index(ScriptExpression, ScriptExpression)
  case list([ScriptTarget])
  case record([(key: String, target: ScriptTarget)])
  /// A target with a default value.
  case withDefault(ScriptTarget, ScriptExpression)
  /// `*name` or `...name`: the remaining items. When nested, it is `**name`: the remaining keyword
  /// arguments.
  case rest(ScriptTarget)
}

/// The code of a function.
struct ScriptFunction: Sendable {
  var name: String
  let parameters: [ScriptTarget]
  let body: [ScriptStatement]
}

indirect enum ScriptStatement: Sendable {
  case expression(ScriptExpression, line: Int)
  /// Declares a variable in the current scope.
  case declare(ScriptTarget, ScriptExpression?, line: Int)
  case define(ScriptFunction, decorators: [ScriptExpression], line: Int)
  case conditional(
    [(condition: ScriptExpression, body: [ScriptStatement])], otherwise: [ScriptStatement])
  case whileLoop(ScriptExpression, [ScriptStatement])
  /// A loop over a collection. `ofKeys` is true for JavaScript's `for … in`.
  case forEach(ScriptTarget, in: ScriptExpression, ofKeys: Bool, [ScriptStatement])
  /// A C-style `for` loop: initializers, condition, update and body.
  case forLoop([ScriptStatement], ScriptExpression?, ScriptExpression?, [ScriptStatement])
  /// `otherwise` is Python's `else` block, which runs if the body reaches its end.
  case tryCatch(
    [ScriptStatement], [ScriptCatch], otherwise: [ScriptStatement] = [], finally: [ScriptStatement])
  case raise(ScriptExpression?, line: Int)
  case returnValue(ScriptExpression?)
  case breakLoop
  case continueLoop
  /// `global` or `nonlocal`: assignments to these names go to the module's scope.
  case global([String])
  /// Makes names that were just declared constant.
  case freeze([String])
  /// A block with a scope of its own.
  case block([ScriptStatement])

  // The parser never produces the following cases. They hold the rest of a statement that a sleep
  // interrupted.

  case forEachValue(ScriptTarget, ArraySlice<ScriptValue>, [ScriptStatement])
  /// The rest of the current iteration, followed by the remaining iterations.
  case resumedLoop([ScriptStatement], then: ScriptStatement)
  case resumedCall([ScriptStatement], scope: Int)
}

struct ScriptCatch: Sendable {
  /// The error classes to catch; empty to catch all.
  let kinds: [String]
  let name: ScriptTarget?
  let body: [ScriptStatement]
}

enum ScriptLanguage: Hashable, Sendable { case javaScript, python }

/// A syntax error, or a construct that is not simulated.
struct ScriptProblem: Error, Hashable {
  let line: Int
  /// The error's class; nil if `text` names a construct that is not simulated.
  let name: String?
  let text: String
}
