import Tree

/// Fields, methods and function calls.
extension TemplateRun {
  struct CallSite {
    var operand: GoTemplateOperand
    var command: GoTemplateCommand?
    var piped: Datum?
    var dot: Datum

    var operands: ArraySlice<GoTemplateOperand> { command?.arguments.dropFirst() ?? [] }
    var hasArguments: Bool { piped != nil || (command?.arguments.count ?? 0) > 1 }
  }

  func fields(
    _ names: ArraySlice<String>, of start: Datum, _ site: CallSite
  ) throws(TemplateFailure) -> Datum {
    if let trace = engine.trace { return try tracedFields(names, of: start, site, trace) }
    var datum: Datum = start
    for index in names.indices {
      datum = try field(names[index], of: datum, site, isLast: index == names.endIndex - 1)
    }
    return datum
  }

  /// - Parameter isLast: whether the name ends its chain, and so gets the command's arguments.
  func field(
    _ name: String, of receiver: Datum, _ site: CallSite, isLast: Bool
  ) throws(TemplateFailure) -> Datum {
    switch receiver.value {
    case .missing:
      guard engine.missingKey == .error else { return Datum(.missing) }
      throw failure("nil data; no entry for key \(goQuoted(name))", at: site.operand)
    case .null: throw failure("nil pointer evaluating interface {}.\(name)", at: site.operand)
    case .time: throw .notSimulated("the method \(name) of time.Time")
    default: break
    }
    if engine.functions.hasMethod(name, receiver.value) {
      let values: [TemplateValue] = isLast ? try arguments(site).map(\.value) : []
      let call = TemplateArguments(name: name, values: values, engine: engine, firstOperand: nil)
      do throws(TemplateFailure) {
        return Datum(try engine.functions.callMethod(call, of: receiver.value))
      } catch {
        throw addingPosition(error, name, site)
      }
    }
    guard case .map(let map) = receiver.value, !map.type.isStruct || map[name] != nil else {
      let type: String = receiver.isInterface ? "interface {}" : receiver.value.goType
      throw failure("can't evaluate field \(name) in type \(type)", at: site.operand)
    }
    guard !isLast || !site.hasArguments else {
      throw failure("\(name) is not a method but has arguments", at: site.operand)
    }
    let member: TemplateValue? = map[name]
    if member == nil, engine.missingKey != .zero {
      guard engine.missingKey == .error else { return Datum(.missing) }
      throw failure("map has no entry for key \(goQuoted(name))", at: site.operand)
    }
    return Datum(
      member ?? map.zero, isInterface: map.type.element == .interface,
      path: receiver.path.map { $0 + [name] })
  }

  func call(_ name: String, _ site: CallSite) throws(TemplateFailure) -> Datum {
    if name == "and" || name == "or", site.hasArguments {
      var result = Datum(.missing)
      for operand in site.operands {
        result = try evaluate(operand, site.dot)
        if result.value.isTrue == (name == "or") { return result }
      }
      return site.piped ?? result
    }
    let operands: [Datum] = try arguments(site)
    let prints: Bool = name == "print" || name == "printf" || name == "println"
    var values: [TemplateValue] = []
    for datum in operands { values.append(prints ? try customized(datum) : datum.value) }
    let path: [String]? =
      name == "index"
      ? operands.first?.path.map { $0 + values.dropFirst().map { $0.string ?? "*" } } : nil
    let call = TemplateArguments(
      name: name, values: values, engine: engine, firstOperand: site.operands.first)
    do throws(TemplateFailure) {
      if let trace = engine.trace { return try tracedCall(call, operands, site, trace) }
      return Datum(try engine.call(call), path: path)
    } catch {
      throw addingPosition(error, name, site)
    }
  }

  private func arguments(_ site: CallSite) throws(TemplateFailure) -> [Datum] {
    var values: [Datum] = []
    for operand in site.operands { values.append(try evaluate(operand, site.dot)) }
    if let piped: Datum = site.piped { values.append(piped) }
    return values
  }

  /// Adds the position of the call to a function's failure.
  private func addingPosition(_ error: TemplateFailure, _ name: String, _ site: CallSite)
    -> TemplateFailure
  {
    let position: Int = site.command?.position ?? site.operand.position
    let source: String = site.command?.source ?? site.operand.source
    switch error {
    case .notSimulated: return error
    case .stopped(let text, _): return .stopped(text, location: location(position))
    case .count(let text): return failure(text, at: site.operand)
    case .argument(let index, let text, let expected):
      let operand: GoTemplateOperand? = site.operands.dropFirst(index).first
      switch operand?.kind {
      case .bool?, .number?, .string?:
        let wording: String = "expected " + (expected == "int" ? "integer" : expected)
        if let operand, !expected.contains("map[") {
          return failure("\(wording); found \(operand.source)", at: operand)
        }
      default: break
      }
      return failure(text, at: operand ?? site.operands.last ?? site.operand)
    case .function(let text):
      return failure("error calling \(name):", at: position, source, cause: (text, nil))
    case .execution(let text, let trace):
      return failure("error calling \(name):", at: position, source, cause: (text, trace))
    }
  }
}
