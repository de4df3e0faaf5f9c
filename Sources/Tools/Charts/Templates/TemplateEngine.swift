import GoTemplates
import Simulation
import Sprig
import Tree

/// Holds the templates of a chart and its subcharts, and the limits on running them.
final class TemplateEngine {
  /// A file or a named template.
  struct Definition {
    var name: String
    var nodes: [GoTemplateNode]
    var file: GoTemplate
  }

  static let maximumSteps: Int = 500_000
  /// Bytes and elements that are written, copied or compared.
  static let maximumWork: Int = 100_000_000
  static let maximumText: Int = 16_000_000
  /// Nested blocks, parentheses and included templates together.
  static let maximumNesting: Int = 300
  static let maximumValueDepth: Int = 100

  let options: RenderOptions
  var context: Sprig.Context
  var warnings: [String] = []
  private var definitions: [String: Definition] = [:]
  private var steps: Int = 0
  private var nesting: Int = 0
  private var changedMaps: [TemplateMap] = []

  init(options: RenderOptions) {
    self.options = options
    context = Sprig.Context(
      now: options.now, random: Random(seed: options.seed), budget: Self.maximumWork)
  }

  /// Templates can make maps that contain themselves or are nested too deeply to free recursively.
  deinit { for map in changedMaps { map.removeAll() } }

  func track(_ map: TemplateMap) { changedMaps.append(map) }

  func step() throws(TemplateFailure) {
    steps += 1
    guard steps <= Self.maximumSteps else {
      throw .notSimulated("templates that take more than \(Self.maximumSteps) steps")
    }
  }

  static let overBudget: TemplateFailure = .notSimulated(
    "templates that process more than \(maximumWork / 1_000_000) MB")

  func spend(_ units: Int) throws(TemplateFailure) {
    guard units <= context.budget else { throw Self.overBudget }
    context.budget -= units
  }

  /// Charges for elements of lists and maps, which cost more than bytes.
  func spend(elements count: Int) throws(TemplateFailure) { try spend(count * 40) }

  func check(size text: String) throws(TemplateFailure) {
    guard text.utf8.count <= Self.maximumText else {
      throw .notSimulated("template output above \(Self.maximumText / 1_000_000) MB")
    }
  }

  func check(depth: Int) throws(TemplateFailure) {
    guard depth <= Self.maximumValueDepth else {
      throw .notSimulated("values nested more than \(Self.maximumValueDepth) levels deep")
    }
  }

  func enter() throws(TemplateFailure) {
    nesting += 1
    guard nesting <= Self.maximumNesting else {
      throw .notSimulated("templates nested more than \(Self.maximumNesting) levels deep")
    }
  }

  func leave() { nesting -= 1 }

  /// Parses a file and adds its named templates, which replace earlier ones unless they are empty.
  func add(_ text: String, name: String) throws(TemplateFailure) -> Definition {
    try spend(text.utf8.count * 4)
    let file: GoTemplate
    do throws(GoTemplateError) {
      file = try GoTemplate(parsing: text, name: name, functions: Self.functionNames)
    } catch {
      if error.description.hasSuffix("exceeded maximum template depth") {
        throw .notSimulated("blocks nested more than 100 levels deep")
      }
      throw .function(error.description)
    }
    var defined: Set<String> = []
    for definition in file.definitions {
      let isEmpty: Bool = definition.nodes.allSatisfy {
        if case .text(let text) = $0 { text.allSatisfy(\.isWhitespace) } else { false }
      }
      if isEmpty, definitions[definition.name] != nil { continue }
      guard isEmpty || defined.insert(definition.name).inserted else {
        throw .function(
          "template: \(name):\(definition.lastLine): template: multiple definition of template \(goQuoted(definition.name))"
        )
      }
      definitions[definition.name] = Definition(
        name: definition.name, nodes: definition.nodes, file: file)
    }
    let main = Definition(name: name, nodes: file.nodes, file: file)
    if name != Self.inlineName { definitions[name] = main }
    return main
  }

  func definition(_ name: String) -> Definition? { definitions[name] }

  func run(_ definition: Definition, _ dot: TemplateValue) throws(TemplateFailure) -> String {
    try TemplateRun(definition, self, dot).text()
  }

  private static let inlineName: String = "gotpl"

  func include(_ name: String, _ dot: TemplateValue) throws(TemplateFailure) -> String {
    guard let definition: Definition = definitions[name] else {
      let text: String =
        "template: no template \(goQuoted(name)) associated with template \"\(Self.inlineName)\""
      throw .execution(text, trace: text)
    }
    return try run(definition, dot.isNil ? .missing : dot)
  }

  /// The function `tpl`. What the text defines lasts only for this call.
  func runInline(_ text: String, _ dot: TemplateValue) throws(TemplateFailure) -> String {
    let outer: [String: Definition] = definitions
    defer { definitions = outer }
    do throws(TemplateFailure) {
      return try run(add(text, name: Self.inlineName), dot.isNil ? .missing : dot).withoutNoValue
    } catch {
      switch error {
      case .function(let cause):
        throw .function("cannot parse template \(goQuoted(text)): \(cause)")
      case .execution(let cause, _):
        throw .function("error during tpl function execution for \(goQuoted(text)): \(cause)")
      default: throw error
      }
    }
  }
}

extension String {
  /// Helm removes what Go prints for a missing value.
  var withoutNoValue: String {
    let parts: [String] = components("<")
    return parts[0]
      + parts.dropFirst().map { part in
        part.utf8.starts(with: "no value>".utf8)
          ? String(Substring(part.utf8.dropFirst(9))) : "<" + part
      }.joined()
  }
}
