import Tree

/// A record of what templates read, wrote and skipped, and why they failed, for explaining their
/// output. An engine records it only if its `trace` is set.
package final class TemplateTrace {
  /// The keys that lead to a watched value. A list counts as one value.
  package typealias Path = [String]

  package struct Location {
    let source: TemplateFile
    let position: Int

    package var file: String { source.name }
    package var line: Int { 1 + source.text.utf8.prefix(position).count { $0 == 0x0A } }
  }

  /// A piece of a template's text, such as `range .Values.teams`.
  package struct Code {
    package let text: String
    package let location: Location

    package init(text: String, location: Location) {
      self.text = text
      self.location = location
    }
  }

  /// A value, with the watched values that it was computed from.
  package struct Operand {
    package let value: TemplateValue
    package let inputs: [Path]
  }

  /// A piece of output.
  package struct Span {
    package let text: String
    package let location: Location
    /// What an action printed; nil for literal text.
    package let operand: Operand?
  }

  /// A condition, with the branch that it skipped.
  package struct Branch {
    package let code: Code
    package let condition: Operand
    let skipped: [GoTemplateNode]

    /// The field chains in the branch that did not run.
    package var skippedChains: [[String]] { skipped.flatMap(\.chains) }
  }

  package enum Fault {
    case syntax(GoTemplateError, file: String)
    /// A member of the root is read where the block `scope` has changed the dot.
    case changedDot(Code, scope: Code)
    /// A member of the root is read in a named template that did not get the root.
    case rootNotPassed(Code, call: Code)
    /// The value that `chain` leads to has no field `name`.
    case field(Code, name: String, chain: [String], of: Operand)
    case undefinedTemplate(Code, name: String, known: [String])
    case notIterable(Code, Operand)
    case call(Code, function: String, arguments: [Operand], TemplateFailure)
  }

  /// The innermost failure.
  package private(set) var fault: Fault?
  /// The first read of a root member from a value that is not the root. Such a read does not always
  /// fail.
  package internal(set) var lostRoot: Fault?
  /// Where each watched value was first looked up, whether or not it exists.
  package private(set) var reads: [Path: Location] = [:]
  package internal(set) var branches: [Branch] = []
  /// The values passed to `default` that were set but counted as empty, such as `false` or 0.
  package internal(set) var defaulted: [(code: Code, operand: Operand)] = []
  /// The output of each file that ran.
  package private(set) var spans: [String: [Span]] = [:]
  let rootNames: [String]
  /// The calls that have not returned, innermost last.
  var calls: [Code] = []
  /// The inputs of everything that was printed so far.
  private(set) var printedInputs: [Path] = []
  /// The maps that were used as a whole.
  private var wholeMaps: Set<Path> = []

  /// - Parameter rootNames: the members that only the root has.
  package init(rootNames: [String]) { self.rootNames = rootNames }

  /// Starts tracking reads of a map's members, and of the maps nested in it.
  package func watch(_ value: TemplateValue, as path: Path) {
    guard let map: TemplateMap = value.map else { return }
    map.watchedPath = path
    for (key, member) in map.entries { watch(member, as: path + [key]) }
  }

  package func hasRead(_ path: Path) -> Bool {
    reads[path] != nil || (0...path.count).contains { wholeMaps.contains(Array(path.prefix($0))) }
  }

  package func fail(_ fault: Fault) { self.fault = self.fault ?? fault }

  func read(_ path: Path, at location: Location) { reads[path] = reads[path] ?? location }

  func use(_ value: TemplateValue) {
    if let path: Path = value.map?.watchedPath { wholeMaps.insert(path) }
  }

  func write(_ span: Span) {
    if let operand: Operand = span.operand { use(operand.value) }
    printedInputs += span.operand?.inputs ?? []
    if calls.isEmpty { spans[span.location.file, default: []].append(span) }
  }

  /// Removes duplicates and keeps at most 64 paths, so that a loop that accumulates a value takes
  /// linear time.
  static func distinct(_ paths: some Sequence<Path>) -> [Path] {
    var seen: Set<Path> = []
    return paths.filter { seen.count < 64 && seen.insert($0).inserted }
  }
}

extension GoTemplateNode {
  fileprivate var chains: [[String]] {
    switch self {
    case .action(let pipe), .template(_, let pipe?, _): pipe.chains
    case .condition(let pipe, _, let first, let second), .range(let pipe, let first, let second):
      pipe.chains + (first + second).flatMap(\.chains)
    case .text, .template, .break, .continue: []
    }
  }
}

extension GoTemplatePipe {
  fileprivate var chains: [[String]] {
    commands.flatMap(\.arguments).flatMap { operand -> [[String]] in
      switch operand.kind {
      case .field(let names): [names]
      case .variable(let names): [Array(names.dropFirst())]
      case .pipe(let pipe): pipe.chains
      default: []
      }
    }
  }
}
