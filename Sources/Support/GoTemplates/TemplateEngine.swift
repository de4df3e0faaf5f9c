import Tree

/// Executes templates as Go's text/template does. It holds the named templates, the functions and the limits on work.
package final class TemplateEngine {
  /// A file or a named template.
  package struct Definition {
    var name: String
    var nodes: [GoTemplateNode]
    var file: TemplateFile
  }

  /// Go's option `missingkey`.
  package enum MissingKey { case invalid, zero, error }

  /// Formats a value that the real program holds as a Go type rather than as JSON maps and lists.
  /// Returns nil for the default format. In `path`, `*` denotes an element of a list or a range.
  package typealias Printer = (_ value: Value, _ path: [String]) -> String?

  static let maximumSteps: Int = 500_000
  /// The limit on bytes and elements that are written, copied or compared.
  package static let maximumWork: Int = 100_000_000
  static let maximumText: Int = 16_000_000
  /// The limit on the combined nesting of blocks, parentheses and included templates.
  static let maximumNesting: Int = 300
  package static let tooDeep: String = "templates nested more than \(maximumNesting) levels deep"
  /// After this many identical calls, a recursion counts as endless. Go and Helm go far deeper before they fail.
  package static let endlessRepeats: Int = 20
  package static let maximumValueDepth: Int = 100

  let functions: any TemplateFunctions
  let missingKey: MissingKey
  /// Recent Go releases range over an integer, and name the types of a failed comparison.
  let isRecentGo: Bool
  let printer: Printer?
  package var trace: TemplateTrace?
  package var definitions: [String: Definition] = [:]
  /// What remains of `maximumWork`.
  package private(set) var budget: Int = maximumWork
  private var steps: Int = 0
  private var nesting: Int = 0
  /// How often a function has changed a map in place.
  package var mutations: Int = 0
  private var calls: [(name: String, dot: TemplateValue, mutations: Int, repeats: Int)] = []

  package init(
    functions: any TemplateFunctions, missingKey: MissingKey, isRecentGo: Bool,
    printer: Printer? = nil
  ) {
    self.functions = functions
    self.missingKey = missingKey
    self.isRecentGo = isRecentGo
    self.printer = printer
  }

  func step() throws(TemplateFailure) {
    steps += 1
    guard steps <= Self.maximumSteps else {
      throw .notSimulated("templates that take more than \(Self.maximumSteps) steps")
    }
  }

  package static let overBudget: TemplateFailure = .notSimulated(
    "templates that process more than \(maximumWork / 1_000_000) MB")

  package func spend(_ units: Int) throws(TemplateFailure) {
    guard units <= budget else { throw Self.overBudget }
    budget -= units
  }

  /// Charges for elements of lists and maps, which cost more than bytes.
  package func spend(elements count: Int) throws(TemplateFailure) { try spend(count * 40) }

  func check(size text: String) throws(TemplateFailure) {
    guard text.utf8.count <= Self.maximumText else {
      throw .notSimulated("template output above \(Self.maximumText / 1_000_000) MB")
    }
  }

  package func check(depth: Int) throws(TemplateFailure) {
    guard depth <= Self.maximumValueDepth else {
      throw .notSimulated("values nested more than \(Self.maximumValueDepth) levels deep")
    }
  }

  func enter() throws(TemplateFailure) {
    nesting += 1
    guard nesting <= Self.maximumNesting else { throw .notSimulated(Self.tooDeep) }
  }

  func leave() { nesting -= 1 }

  /// Returns how often the template has already called itself with this argument while nothing changed.
  package func beginCall(_ name: String, _ dot: TemplateValue) -> Int {
    var repeats: Int = 0
    if let last = calls.last(where: { $0.name == name }), last.mutations == mutations,
      last.dot.isSame(as: dot)
    {
      repeats = last.repeats + 1
    }
    calls.append((name, dot, mutations, repeats))
    return repeats
  }

  package func endCall() { calls.removeLast() }

  /// Adds a file's named templates, which replace earlier ones unless they are empty. Returns its top level.
  package func add(_ file: TemplateFile) -> Definition {
    for new in file.definitions where !new.isEmpty || definitions[new.name] == nil {
      definitions[new.name] = Definition(name: new.name, nodes: new.nodes, file: file)
    }
    return Definition(name: file.name, nodes: file.nodes, file: file)
  }

  package func run(_ definition: Definition, _ dot: TemplateValue) throws(TemplateFailure) -> String
  {
    let root = TemplateRun.Datum(dot.isNil ? .missing : dot, path: printer == nil ? nil : [])
    return try TemplateRun(definition, self, root).text()
  }

  func call(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    let result: TemplateValue =
      try functions.names.contains(call.name) ? functions.call(call) : callBuiltin(call)
    if case .list(let list) = result { try check(depth: list.depth) }
    if case .string(let text) = result { try check(size: text) }
    return result
  }
}
