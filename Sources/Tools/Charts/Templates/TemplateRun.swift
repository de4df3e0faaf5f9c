import GoTemplates
import Tree

/// One execution of a file or named template, as in text/template with `missingkey=zero`.
final class TemplateRun {
  private enum Exit { case loop, iteration }

  let engine: TemplateEngine
  private let definition: TemplateEngine.Definition
  private var variables: [(name: String, value: TemplateValue)]
  private var output: String = ""

  init(_ definition: TemplateEngine.Definition, _ engine: TemplateEngine, _ dot: TemplateValue) {
    self.definition = definition
    self.engine = engine
    variables = [("$", dot)]
  }

  func text() throws(TemplateFailure) -> String {
    _ = try walk(definition.nodes, variables[0].value)
    return output
  }

  private func write(_ text: String) throws(TemplateFailure) {
    try engine.spend(text.utf8.count)
    output += text
    try engine.check(size: output)
  }

  private func walk(_ nodes: [GoTemplateNode], _ dot: TemplateValue) throws(TemplateFailure)
    -> Exit?
  {
    try engine.enter()
    let mark: Int = variables.count
    defer {
      engine.leave()
      if variables.count > mark { variables.removeSubrange(mark...) }
    }
    for node in nodes {
      try engine.step()
      switch node {
      case .text(let text): try write(text)
      case .action(let pipe):
        let value: TemplateValue = try evaluate(pipe, dot)
        if pipe.variables.isEmpty { try write(value.isNil ? "<no value>" : engine.printed(value)) }
      case .condition(let pipe, let isWith, let then, let otherwise):
        let outer: Int = variables.count
        let value: TemplateValue = try evaluate(pipe, dot)
        let exit: Exit? = try value.isTrue ? walk(then, isWith ? value : dot) : walk(otherwise, dot)
        if exit != nil { return exit }
        if variables.count > outer { variables.removeSubrange(outer...) }
      case .range(let pipe, let body, let otherwise):
        if let exit: Exit = try iterate(pipe, body, otherwise, dot) { return exit }
      case .template(let name, let pipe, let position): try invoke(name, pipe, position, dot)
      case .break: return .loop
      case .continue: return .iteration
      }
    }
    return nil
  }

  private func invoke(
    _ name: String, _ pipe: GoTemplatePipe?, _ position: Int, _ dot: TemplateValue
  ) throws(TemplateFailure) {
    guard let callee: TemplateEngine.Definition = engine.definition(name) else {
      let source: String = "{{template \(goQuoted(name))\(pipe.map { " " + $0.source } ?? "")}}"
      throw failure("template \(goQuoted(name)) not defined", at: position, source)
    }
    var argument: TemplateValue = .missing
    if let pipe { argument = try evaluate(pipe, dot) }
    try write(engine.run(callee, argument))
  }

  private func iterate(
    _ pipe: GoTemplatePipe, _ body: [GoTemplateNode], _ otherwise: [GoTemplateNode],
    _ dot: TemplateValue
  ) throws(TemplateFailure) -> Exit? {
    let mark: Int = variables.count
    defer { variables.removeSubrange(mark...) }
    let subject: TemplateValue = try evaluate(pipe, dot)
    let count: Int
    let element: (Int) -> (key: TemplateValue, value: TemplateValue)
    switch subject {
    case .missing, .null: return try walk(otherwise, dot)
    case .list(let list):
      (count, element) = (list.items.count, { (.int(Int64($0)), list.items[$0]) })
    case .map(let map) where !map.type.isStruct:
      let entries: [(String, TemplateValue)] = map.entries
      try engine.spend(elements: entries.count)
      (count, element) = (entries.count, { (.string(entries[$0].0), entries[$0].1) })
    case .int(let number) where pipe.variables.count < 2:
      (count, element) = (max(0, Int(number)), { (.missing, .int(Int64($0))) })
    case .int64(let number) where pipe.variables.count < 2:
      (count, element) = (max(0, Int(number)), { (.missing, .int64(Int64($0))) })
    case .bytes: throw .notSimulated("range over the bytes of a file")
    default:
      let last: GoTemplateOperand? = pipe.commands.last?.arguments.last
      throw failure(
        "range can't iterate over \(try engine.printed(subject))",
        at: last?.position ?? pipe.position, last?.source ?? pipe.source)
    }
    for index in 0..<count {
      try engine.step()
      let (key, value): (TemplateValue, TemplateValue) = element(index)
      if let last: String = pipe.variables.last { try assign(value, to: last, pipe) }
      if pipe.variables.count > 1 { try assign(key, to: pipe.variables[0], pipe) }
      if try walk(body, value) == .loop { break }
    }
    return count == 0 ? try walk(otherwise, dot) : nil
  }

  private func slot(of name: String) throws(TemplateFailure) -> Int? {
    var index: Int = variables.count - 1
    while index >= 0, variables[index].name != name { index -= 1 }
    try engine.spend(variables.count - index)
    return index < 0 ? nil : index
  }

  private func assign(
    _ value: TemplateValue, to name: String, _ pipe: GoTemplatePipe
  ) throws(TemplateFailure) {
    guard let index: Int = try slot(of: name) else {
      throw failure("undefined variable: \(name)", at: pipe.position, pipe.source)
    }
    variables[index].value = value
  }

  private func evaluate(
    _ pipe: GoTemplatePipe, _ dot: TemplateValue
  ) throws(TemplateFailure) -> TemplateValue {
    try engine.enter()
    defer { engine.leave() }
    var piped: TemplateValue?
    for command in pipe.commands {
      let value: TemplateValue = try evaluate(command.arguments[0], dot, command, piped)
      piped = value.isNil ? .missing : value
    }
    let result: TemplateValue = piped ?? .missing
    for name in pipe.variables {
      if pipe.isAssignment {
        try assign(result, to: name, pipe)
      } else {
        variables.append((name, result))
      }
    }
    return result
  }

  /// - Parameter command: the command that `operand` starts; nil if it is an argument.
  func evaluate(
    _ operand: GoTemplateOperand, _ dot: TemplateValue, _ command: GoTemplateCommand? = nil,
    _ piped: TemplateValue? = nil
  ) throws(TemplateFailure) -> TemplateValue {
    try engine.step()
    let site = CallSite(operand: operand, command: command, piped: piped, dot: dot)
    let value: TemplateValue
    switch operand.kind {
    case .function(let name): return try call(name, site)
    case .field(let names): return try fields(names[...], of: dot, site)
    case .chain(let inner, let names): return try fields(names[...], of: evaluate(inner, dot), site)
    case .variable(let names):
      guard let index: Int = try slot(of: names[0]) else {
        throw failure("undefined variable: \(names[0])", at: operand)
      }
      value = variables[index].value
      if names.count > 1 { return try fields(names.dropFirst(), of: value, site) }
    case .pipe(let pipe): value = try evaluate(pipe, dot)
    case .dot: value = dot
    case .null:
      guard command == nil else { throw failure("nil is not a command", at: operand) }
      value = .missing
    case .bool(let flag): value = .bool(flag)
    case .number(let number): value = number.int.map(TemplateValue.int) ?? TemplateValue(number)
    case .string(let text, _): value = .string(text)
    }
    guard !site.hasArguments else {
      throw failure("can't give argument to non-function \(operand.source)", at: operand)
    }
    return value
  }

  /// `FILE:LINE:COLUMN`.
  func location(_ position: Int) -> String {
    let before: [UInt8] = Array(definition.file.text.utf8.prefix(position))
    let line: Int = 1 + before.count { $0 == UInt8(ascii: "\n") }
    let start: Int = before.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
    return "\(definition.file.name):\(line):\(position - start)"
  }

  func failure(_ message: String, at operand: GoTemplateOperand) -> TemplateFailure {
    failure(message, at: operand.position, operand.source)
  }

  /// - Parameter cause: the error of the function that was called, which follows the message.
  func failure(
    _ message: String, at position: Int, _ source: String,
    cause: (text: String, trace: String?) = ("", "")
  ) -> TemplateFailure {
    let place: String = location(position)
    let action: String = "executing \(goQuoted(definition.name)) at <\(source)>:"
    return .execution(
      "template: \(place): \(action) \(message)" + (cause.text.isEmpty ? "" : " " + cause.text),
      trace: cause.trace.map { "\(place)\n  \(action)\n    \(message)\n" + $0 })
  }
}
