import Tree

/// One execution of a file or named template.
final class TemplateRun {
  /// The value of an operand.
  struct Datum {
    var value: TemplateValue
    /// True while Go sees an `interface {}` rather than the value inside it.
    var isInterface: Bool
    /// The path from the root. Nil if the template computed the value, or if the engine has no printer.
    var path: [String]?
    /// The values that it was computed from, if the engine has a trace.
    var inputs: [TemplateTrace.Path] = []

    var operand: TemplateTrace.Operand { TemplateTrace.Operand(value: value, inputs: inputs) }

    init(_ value: TemplateValue, isInterface: Bool = false, path: [String]? = nil) {
      self.value = value
      self.isInterface = isInterface
      self.path = path
    }
  }

  /// `break` exits the loop, and `continue` exits the iteration.
  private enum Exit { case loop, iteration }

  let engine: TemplateEngine
  let definition: TemplateEngine.Definition
  /// The enclosing blocks that change the dot, if the engine has a trace.
  private(set) var scopes: [TemplateTrace.Code] = []
  private(set) var variables: [(name: String, value: Datum)]
  private var output: String = ""

  init(_ definition: TemplateEngine.Definition, _ engine: TemplateEngine, _ dot: Datum) {
    self.definition = definition
    self.engine = engine
    variables = [("$", dot)]
  }

  func text() throws(TemplateFailure) -> String {
    _ = try walk(definition.nodes, variables[0].value)
    return output
  }

  private func write(_ text: String, at position: Int, of datum: Datum? = nil)
    throws(TemplateFailure)
  {
    engine.trace?.write(
      .init(text: text, location: traceLocation(position), operand: datum?.operand))
    try engine.spend(text.utf8.count)
    output += text
    try engine.check(size: output)
  }

  /// The printer's text for a value, or the value itself if the printer has none.
  func customized(_ datum: Datum) throws(TemplateFailure) -> TemplateValue {
    guard let path: [String] = datum.path,
      let text: String = engine.printer?(try engine.tree(datum.value), path)
    else { return datum.value }
    return .string(text)
  }

  private func walk(_ nodes: [GoTemplateNode], _ dot: Datum) throws(TemplateFailure)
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
      case .text(let text, let position): try write(text, at: position)
      case .action(let pipe):
        let datum: Datum = try evaluate(pipe, dot)
        guard pipe.variables.isEmpty else { continue }
        let value: TemplateValue = try customized(datum)
        try write(value.isNil ? "<no value>" : engine.printed(value), at: pipe.position, of: datum)
      case .condition(let pipe, let isWith, let then, let otherwise):
        let outer: Int = variables.count
        let datum: Datum = try evaluate(pipe, dot)
        let isScope: Bool = engine.trace != nil && isWith && datum.value.isTrue
        if isScope { scopes.append(code("with " + pipe.source, pipe.position)) }
        defer { if isScope { scopes.removeLast() } }
        engine.trace?.branches.append(
          .init(
            code: code((isWith ? "with " : "if ") + pipe.source, pipe.position),
            condition: datum.operand, skipped: datum.value.isTrue ? otherwise : then))
        let thenDot: Datum = isWith ? datum : dot
        let exit: Exit? = try datum.value.isTrue ? walk(then, thenDot) : walk(otherwise, dot)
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
    _ name: String, _ pipe: GoTemplatePipe?, _ position: Int, _ dot: Datum
  ) throws(TemplateFailure) {
    var source: String { "{{template \(goQuoted(name))\(pipe.map { " " + $0.source } ?? "")}}" }
    guard let callee: TemplateEngine.Definition = engine.definitions[name] else {
      engine.trace?.fail(
        .undefinedTemplate(
          code(source, position), name: name, known: engine.definitions.keys.sorted()))
      throw failure("template \(goQuoted(name)) not defined", at: position, source)
    }
    var argument = Datum(.missing)
    if let pipe { argument = try evaluate(pipe, dot) }
    defer { engine.endCall() }
    // If the cycle includes a call of Helm's `include`, that call fails first.
    guard engine.beginCall(name, argument.value) <= TemplateEngine.endlessRepeats else {
      throw failure("exceeded maximum template depth (100000)", at: position, source)
    }
    let mark: Int = engine.trace?.printedInputs.count ?? 0
    engine.trace?.calls.append(code(source, position))
    let text: String = try TemplateRun(callee, engine, argument).text()
    engine.trace?.calls.removeLast()
    var result = Datum(.string(text))
    result.inputs = engine.trace.map { TemplateTrace.distinct($0.printedInputs[mark...]) } ?? []
    try write(text, at: position, of: result)
  }

  private func iterate(
    _ pipe: GoTemplatePipe, _ body: [GoTemplateNode], _ otherwise: [GoTemplateNode],
    _ dot: Datum
  ) throws(TemplateFailure) -> Exit? {
    let mark: Int = variables.count
    defer { variables.removeSubrange(mark...) }
    let subject: Datum = try evaluate(pipe, dot)
    engine.trace?.use(subject.value)
    let count: Int
    let element: (Int) -> (key: TemplateValue, value: TemplateValue)
    var isInterface: Bool = false
    switch subject.value {
    case .missing, .null: return try walk(otherwise, dot)
    case .list(let list):
      count = list.items.count
      element = { (.int(Int64($0)), list.items[$0]) }
      isInterface = list.type == TemplateList.plain
    case .map(let map) where !map.type.isStruct:
      let entries: [(String, TemplateValue)] = map.entries
      try engine.spend(elements: entries.count)
      count = entries.count
      element = { (.string(entries[$0].0), entries[$0].1) }
      isInterface = map.type.element == .interface
    case .int(let number) where engine.isRecentGo && pipe.variables.count < 2:
      count = max(0, Int(number))
      element = { (.missing, .int(Int64($0))) }
    case .int64(let number) where engine.isRecentGo && pipe.variables.count < 2:
      count = max(0, Int(number))
      element = { (.missing, .int64(Int64($0))) }
    case .bytes: throw .notSimulated("range over the bytes of a file")
    default:
      engine.trace?.fail(.notIterable(code("range " + pipe.source, pipe.position), subject.operand))
      let last: GoTemplateOperand? = pipe.commands.last?.arguments.last
      throw failure(
        "range can't iterate over \(try engine.printed(subject.value))",
        at: last?.position ?? pipe.position, last?.source ?? pipe.source)
    }
    for index in 0..<count {
      try engine.step()
      let (key, value): (TemplateValue, TemplateValue) = element(index)
      var item = Datum(value, isInterface: isInterface, path: subject.path.map { $0 + ["*"] })
      if engine.trace != nil {
        item.inputs =
          subject.value.map?.watchedPath.map { [$0 + [key.string ?? ""]] } ?? subject.inputs
        scopes.append(code("range " + pipe.source, pipe.position))
      }
      defer { if engine.trace != nil { scopes.removeLast() } }
      if let last: String = pipe.variables.last { try assign(item, to: last, pipe) }
      if pipe.variables.count > 1 { try assign(Datum(key), to: pipe.variables[0], pipe) }
      if try walk(body, item) == .loop { break }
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
    _ value: Datum, to name: String, _ pipe: GoTemplatePipe
  ) throws(TemplateFailure) {
    guard let index: Int = try slot(of: name) else {
      throw failure("undefined variable: \(name)", at: pipe.position, pipe.source)
    }
    variables[index].value = value
  }

  private func evaluate(
    _ pipe: GoTemplatePipe, _ dot: Datum
  ) throws(TemplateFailure) -> Datum {
    try engine.enter()
    defer { engine.leave() }
    var piped: Datum?
    for command in pipe.commands {
      let datum: Datum = try evaluate(command.arguments[0], dot, command, piped)
      piped = Datum(datum.value.isNil ? .missing : datum.value, path: datum.path)
      piped?.inputs = datum.inputs
    }
    let result: Datum = piped ?? Datum(.missing)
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
    _ operand: GoTemplateOperand, _ dot: Datum, _ command: GoTemplateCommand? = nil,
    _ piped: Datum? = nil
  ) throws(TemplateFailure) -> Datum {
    try engine.step()
    var site = CallSite(operand: operand, command: command, piped: piped, dot: dot)
    let value: Datum
    switch operand.kind {
    case .function(let name): return try call(name, site)
    case .field(let names): return try fields(names[...], of: dot, site)
    case .chain(let inner, let names):
      // Go places an error at the operand that it evaluated last.
      site.operand = inner
      while case .pipe(let pipe) = site.operand.kind, let last = pipe.commands.last {
        site.operand = last.arguments[last.arguments.count - 1]
      }
      return try fields(names[...], of: evaluate(inner, dot), site)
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
      value = Datum(.missing)
    case .bool(let flag): value = Datum(.bool(flag))
    case .number(let number):
      value = Datum(number.int.map(TemplateValue.int) ?? TemplateValue(number))
    case .string(let text, _): value = Datum(.string(text))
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
