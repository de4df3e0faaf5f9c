import Simulation
import Tree

/// The template functions of Masterminds/sprig v3 that have no side effects.
///
/// `.int` represents Go's `int` and `int64`, `.decimal` is `float64`, and `.null` is nil or a
/// missing value.
package enum Sprig {
  package enum Failure: Error, Hashable, Sendable {
    /// text/template rejects the call. The message is complete: `wrong number of args for upper: want 1 got 2`.
    case argumentCount(String)
    /// text/template rejects the argument at `index`: `wrong type for value; expected string; got bool`.
    case argumentType(index: Int, String, expected: String)
    /// The function failed. Go prints the message after `error calling NAME: `.
    case failed(String)
    /// The call is valid in Sprig, but uses the named feature, which is not simulated.
    case notSimulated(String)
    case budgetExceeded
  }

  package struct Context: Sendable {
    package var now: Timestamp
    package var random: Random
    /// The remaining work, in units of about one byte read or written.
    package var budget: Int

    package init(now: Timestamp, random: Random, budget: Int) {
      self.now = now
      self.random = random
      self.budget = budget
    }

    mutating func spend(_ units: Int) throws(Failure) {
      guard units <= budget else { throw .budgetExceeded }
      budget -= max(0, units)
    }
  }

  /// The functions that `call` implements.
  package static let names: [String] = all.map(\.name)

  /// The other functions of Sprig, including those that need Go's types or references, which `Charts` implements.
  /// Helm removes `env` and `expandenv`, so they are not listed.
  package static let otherNames: [String] = [
    "dict", "set", "unset", "merge", "mergeOverwrite", "mustMerge", "mustMergeOverwrite",
    "deepCopy", "mustDeepCopy", "toJson", "toPrettyJson", "toRawJson", "fromJson", "mustToJson",
    "mustToPrettyJson", "mustToRawJson", "mustFromJson", "fail", "getHostByName", "sha512sum",
    "bcrypt", "htpasswd", "derivePassword", "genPrivateKey", "buildCustomCert", "genCA",
    "genCAWithKey", "genSelfSignedCert", "genSelfSignedCertWithKey", "genSignedCert",
    "genSignedCertWithKey", "encryptAES", "decryptAES", "durationRound", "toDate", "mustToDate",
    "default", "empty", "coalesce", "all", "any", "ternary", "kindOf", "kindIs", "typeOf", "typeIs",
    "typeIsLike", "list", "tuple", "get", "hasKey", "dig",
  ]

  /// Calls a function. A piped value is the last argument.
  package static func call(
    _ name: String, arguments: [Value], _ context: inout Context
  ) throws(Failure) -> Value {
    guard let function: Function = table[name] else { throw .notSimulated("the function \(name)") }
    try function.check(arguments)
    if function.readsArguments { for argument in arguments { try context.spend(on: argument) } }
    return try function.body(Arguments(values: arguments), &context)
  }

  private static let all: [Function] = [
    strings, words, numbers, lists, dictionaries, encodings, patterns, paths, urls,
    randomValues, dates, [duration], versions,
  ].flatMap { $0 }

  private static let table: [String: Function] = Dictionary(
    all.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
}

extension Sprig.Context {
  /// Charges for the size of a value, and stops as soon as the budget is exceeded.
  mutating func spend(on value: Value) throws(Sprig.Failure) {
    try spend(1)
    switch value {
    case .string(let text): try spend(text.utf8.count)
    case .array(let items): for item in items { try spend(on: item) }
    case .object(let fields):
      for (key, item) in fields {
        try spend(key.utf8.count)
        try spend(on: item)
      }
    default: break
    }
  }
}
