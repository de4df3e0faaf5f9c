import Tree

/// Records reads, calls and failures in the engine's `TemplateTrace`.
extension TemplateRun {
  func traceLocation(_ position: Int) -> TemplateTrace.Location {
    TemplateTrace.Location(source: definition.file, position: position)
  }

  func code(_ text: String, _ position: Int) -> TemplateTrace.Code {
    TemplateTrace.Code(text: text, location: traceLocation(position))
  }

  /// Evaluates a field chain as `fields` does, and records where each value comes from.
  func tracedFields(
    _ names: ArraySlice<String>, of start: Datum, _ site: CallSite, _ trace: TemplateTrace
  ) throws(TemplateFailure) -> Datum {
    let lost: TemplateTrace.Fault? = lostRoot(names, of: start, site, trace)
    if names.count > 1 { trace.lostRoot = trace.lostRoot ?? lost }
    var datum: Datum = start
    for index in names.indices {
      let receiver: Datum = datum
      do throws(TemplateFailure) {
        datum = try field(names[index], of: receiver, site, isLast: index == names.endIndex - 1)
      } catch {
        if engine.functions.hasMethod(names[index], receiver.value) { throw error }
        trace.fail(
          lost
            ?? .field(
              code(site.operand.source, site.operand.position), name: names[index],
              chain: Array(names[..<index]), of: receiver.operand))
        throw error
      }
      let path: [String]? =
        datum.value.map?.watchedPath ?? receiver.value.map?.watchedPath.map { $0 + [names[index]] }
      if let path { trace.read(path, at: traceLocation(site.operand.position)) }
      datum.inputs = path.map { [$0] } ?? receiver.inputs
    }
    return datum
  }

  /// Diagnoses a read of a root member, such as `.Values`, from a dot that is not the root.
  private func lostRoot(
    _ names: ArraySlice<String>, of start: Datum, _ site: CallSite, _ trace: TemplateTrace
  ) -> TemplateTrace.Fault? {
    guard let name: String = names.first, trace.rootNames.contains(name),
      start.value.map?[name] == nil
    else { return nil }
    let read: TemplateTrace.Code = code(site.operand.source, site.operand.position)
    if variables[0].value.value.map?[name] == nil {
      return trace.calls.last.map { .rootNotPassed(read, call: $0) }
    }
    guard case .field = site.operand.kind else { return nil }
    return scopes.last.map { .changedDot(read, scope: $0) }
  }

  /// Calls a function. The result's inputs are those of its arguments and of the output of any
  /// templates that it runs.
  func tracedCall(
    _ call: TemplateArguments, _ arguments: [Datum], _ site: CallSite, _ trace: TemplateTrace
  ) throws(TemplateFailure) -> Datum {
    let source: TemplateTrace.Code = code(site.command?.source ?? call.name, site.operand.position)
    let mark: Int = trace.printedInputs.count
    trace.calls.append(source)
    defer { trace.calls.removeLast() }
    var result: Datum
    do throws(TemplateFailure) { result = Datum(try engine.call(call)) } catch {
      if call.name == "include", let name: String = call.values.first?.string,
        engine.definitions[name] == nil
      {
        trace.fail(.undefinedTemplate(source, name: name, known: engine.definitions.keys.sorted()))
      }
      trace.fail(.call(source, function: call.name, arguments: arguments.map(\.operand), error))
      throw error
    }
    let keys: [String] = call.values.dropFirst().compactMap(\.string)
    if call.name == "index", keys.count == arguments.count - 1,
      let path: [String] = call.values.first?.map?.watchedPath
    {
      trace.read(path + keys, at: source.location)
      result.inputs = [path + keys]
      return result
    }
    var used: [Datum] = call.name == "include" ? [] : arguments
    if call.name == "default", arguments.count == 2 {
      used = [arguments[arguments[1].value.isTrue ? 1 : 0]]
      if !arguments[1].value.isNil, !arguments[1].value.isTrue, result.value.isTrue {
        trace.defaulted.append((source, arguments[1].operand))
      }
    }
    for datum in used { trace.use(datum.value) }
    result.inputs = TemplateTrace.distinct(used.flatMap(\.inputs) + trace.printedInputs[mark...])
    return result
  }
}
