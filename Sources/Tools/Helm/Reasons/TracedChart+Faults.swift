import Charts
import Cluster
import GoTemplates
import Messages
import Tree

// Explains why a template failed to parse or execute, for `why`.
//
// `trace.fault` is the error that stopped the rendering. `trace.lostRoot` is a read of `.Values` or
// the like where the dot was not the chart's root, which may only yield nil. `Code` is a piece of
// template source with its location. An `Operand` is a value with the `.Values` paths that it came
// from (`inputs`), and `layers.winner(of:)` finds the file or flag that sets such a path.
extension TracedChart {
  typealias Code = TemplateTrace.Code
  typealias Operand = TemplateTrace.Operand

  /// The reason why the chart cannot be rendered, or nil if it is unknown.
  package var failure: Reason? {
    // If a call failed on a nil argument, the lost root is the likely source of that nil.
    if let lost = trace.lostRoot, case .call(_, _, let arguments, _)? = trace.fault,
      arguments.contains(where: \.value.isNil)
    {
      return reason(for: lost)
    }
    if let fault = trace.fault ?? trace.lostRoot { return reason(for: fault) }
    return files.isEmpty ? schemaViolation : invalidYAML
  }

  func reason(for fault: TemplateTrace.Fault) -> Reason? {
    switch fault {
    case .syntax(let error, let file): return reason(for: error, in: file)
    case .changedDot(let code, let scope):
      let position: Text = run.name(code.location)
      return Reason(
        run.subject, .invalid(run.setting(code.location.file), value: code.text),
        Text(
          "\(code.text) on \(position.english) is inside `\(scope.text)`, where the dot is no longer the chart's root",
          "\(position.chinese)的 \(code.text) 位于 `\(scope.text)` 之内，那里的点号已不再指向 chart 的根对象"),
        fix: Text("Write $\(code.text)", "改为 $\(code.text)"),
        evidence: run.evidence(
          code.location.file, line: code.location.line, from: scope.location.line))
    case .rootNotPassed(let code, let call):
      let position: Text = run.name(call.location)
      return Reason(
        run.subject, .invalid(run.setting(call.location.file), value: call.text),
        Text(
          "`\(call.text)` on \(position.english) does not pass the chart's root, but the template that it calls reads \(code.text)",
          "\(position.chinese)的 `\(call.text)` 没有传入 chart 的根对象，但被调用的模板要读取 \(code.text)"),
        fix: Text("Pass $ as its last argument", "把 $ 作为最后一个参数传入"),
        evidence: run.evidence(code.location) + run.evidence(call.location))
    case .field(let code, let name, let chain, let receiver):
      return reason(forField: name, after: chain, of: receiver, code)
    case .undefinedTemplate(let code, let name, let known):
      let position: Text = run.name(code.location)
      let ending: Substring? = name.split(separator: ".").last
      let suggestion: String? =
        known.first { $0.split(separator: ".").last == ending }
        ?? Spelling.nearest(to: name, among: known)
      return Reason(
        run.subject,
        .missing(.object(kind: "template", name: name), namedBy: run.setting(code.location.file)),
        Text(
          "The chart defines no template \(name), which \(position.english) calls",
          "chart 没有定义模板 \(name)，但\(position.spaced)调用了该模板"),
        fix: suggestion.map { Text("Call \($0), or define \(name)", "改为调用 \($0)，或定义 \(name)") }
          ?? Text("Define it in templates/_helpers.tpl", "在 templates/_helpers.tpl 中定义该模板"),
        evidence: run.evidence(code.location))
    case .notIterable(let code, let operand):
      return wrongType(
        operand, code,
        fix: Text(
          "Make it a list: [a, b] in YAML, or {a,b} with --set",
          "改为列表：YAML 中写 [a, b]，--set 中写 {a,b}"))
    case .call(let code, let function, let arguments, let failure):
      return reason(forCall: function, arguments, failure, code)
    }
  }

  /// Explains a failed `.name` on `receiver`, which the fields in `chain` led to. In order: the
  /// receiver is an unset value, the field got arguments, the receiver is not a map, or a name is
  /// unknown.
  private func reason(
    forField name: String, after chain: [String], of receiver: Operand, _ code: Code
  )
    -> Reason
  {
    let position: Text = run.name(code.location)
    let rule: Reason.Rule = .invalid(run.setting(code.location.file), value: code.text)
    if receiver.value.isNil, let path = receiver.inputs.first, values[path] ?? .null == .null {
      return unset(path, readBy: code)
    }
    if let map: TemplateMap = receiver.value.map, !map.type.isStruct || map[name] != nil {
      return Reason(
        run.subject, rule,
        Text(
          "\(code.text) on \(position.english) is followed by arguments, but it is not a function",
          "\(position.chinese)的 \(code.text) 后面跟着参数，但它不是函数"),
        fix: Text(
          "Put the function first, as in `eq A B`, or add the missing |",
          "把函数写在最前面（如 `eq A B`），或补上缺少的 |"),
        evidence: run.evidence(code.location))
    }
    guard receiver.value.isNil || receiver.value.map != nil else {
      return wrongType(
        receiver, code,
        fix: receiver.value.items == nil
          ? Text(
            "Make it a map with the key \(name), or drop .\(name)",
            "把该值改为含有键 \(name) 的映射，或去掉 .\(name)")
          : Text(
            "Read its items with range or index, or make it a map", "用 range 或 index 读取列表项，或把该值改为映射"
          ))
    }
    let absent: String = receiver.value.isNil ? chain.last ?? name : name
    let known: [String] =
      receiver.value.map?.keys ?? (receiver.inputs.isEmpty ? Chart.rootNames : [])
    let suggestion: String? =
      known.first { Spelling.nearest(to: absent, among: [$0.lowercased()]) != nil }
      ?? (receiver.inputs.isEmpty && chain.count == 1 && values[absent] != nil
        ? "Values." + absent : nil)
    return Reason(
      run.subject, rule,
      Text(
        "The template reads \(code.text) on \(position.english), but there is no .\(absent) there",
        "\(position.chinese)读取了 \(code.text)，但那里没有 .\(absent)"),
      fix: suggestion.map { Text("Write .\($0) instead of .\(absent)", "把 .\(absent) 改为 .\($0)") }
        ?? Text("Set it, correct its name, or test for it with `with`", "设置该字段、改正名称，或先用 `with` 判断"),
      evidence: run.evidence(code.location))
  }

  /// Explains a failed function call. In order: an argument is an unset value, an argument has the
  /// wrong type, a comparison mixes types, or else the function's own error.
  private func reason(
    forCall function: String, _ arguments: [Operand], _ failure: TemplateFailure, _ code: Code
  ) -> Reason? {
    var suspects: [Operand] = arguments
    var fix = Text("Correct its arguments", "改正调用的参数")
    switch failure {
    case .notSimulated: return nil
    case .count:
      suspects = []
      fix =
        ["include", "tpl"].contains(function) && arguments.count == 1
        ? Text("Pass . as its second argument", "把 . 作为第二个参数传入")
        : Text(
          "Correct the number of arguments; a nested call needs parentheses", "改正参数个数；嵌套调用需要加括号")
    case .argument(let index, _, _): suspects = Array(arguments.dropFirst(index).prefix(1))
    case .stopped: fix = Text("Supply the values that it asks for", "按提示提供相应的值")
    default: break
    }
    for operand in suspects where operand.value.isNil || operand.value.string == "" {
      if let path = operand.inputs.first, [.null, ""].contains(values[path] ?? .null) {
        return unset(path, readBy: code)
      }
    }
    if case .argument = failure, let operand: Operand = suspects.first {
      return wrongType(
        operand, code,
        fix: Text(
          "Convert it before \(function), with toString, int or toYaml",
          "先用 toString、int 或 toYaml 转换，再传给 \(function)"))
    }
    if ["eq", "ne", "lt", "le", "gt", "ge"].contains(function),
      Set(suspects.map(\.value.kind)).count > 1,
      let operand = suspects.first(where: { !$0.inputs.isEmpty })
    {
      let types: String = suspects.map(\.value.kind).joined(separator: ", ")
      return wrongType(
        operand, code,
        fix: Text(
          "Give both sides one type with int or toString (now \(types))",
          "用 int 或 toString 统一两边的类型（现在是 \(types)）"))
    }
    let position: Text = run.name(code.location)
    let problem: String = if case .stopped(let text, _) = failure { text } else { failure.text }
    return Reason(
      run.subject, .invalid(run.setting(code.location.file), value: code.text),
      Text(
        "The call of \(function) on \(position.english) fails: \(problem)",
        "\(position.chinese)调用 \(function) 失败：\(problem)"), fix: fix,
      evidence: run.evidence(code.location))
  }

  /// The reason for a template that reads an unset value, with the most likely fix.
  func unset(_ path: ValuePath, readBy code: Code) -> Reason {
    let position: Text = run.name(code.location)
    if run.input.ignoredDefaults != nil, layers.winner(of: path) == nil,
      let layer = run.input.defaults.winner(of: path)?.layer
    {
      return run.ignoredDefault(path, in: layer).with(.fault)
    }
    var fix = Text(
      "Define it in values.yaml or with --set, or correct its name",
      "在 values.yaml 中或用 --set 定义该值，或改正名称")
    var evidence: [Evidence] = run.evidence(code.location)
    let known: Set<ValuePath> = Set(
      (values.object?.leaves ?? []).flatMap { leaf in leaf.indices.map { Array(leaf[...$0]) } })
    if let suggestion = Self.nearest(to: path, among: Array(known)),
      let layer = layers.winner(of: suggestion)?.layer
    {
      let source: Text = layer.name(of: suggestion)
      fix = Text(
        "Set \(path.dotted) or correct the template; \(source.english) has \(suggestion.dotted) instead",
        "设置 \(path.dotted) 或改正模板；\(source.chinese)写的是 \(suggestion.dotted)")
      evidence += layer.evidence(of: suggestion)
    } else if let stray = run.input.chart.files.first(where: {
      ["values.yaml", "values.yml", "value.yaml"].contains($0.path.lowercased())
    }), run.input.chart.values.isEmpty {
      fix = Text(
        "Rename \(stray.path) to values.yaml, the only name that Helm reads",
        "把 \(stray.path) 改名为 values.yaml，Helm 只读取这个文件名")
    } else if let earlier = run.input.previous?.layers.winner(of: path)?.layer, earlier.isSupplied {
      let source: Text = earlier.name(of: path)
      fix = Text(
        "Supply it again; an upgrade with new values drops \(source.english)",
        "重新提供该值；升级时只要给出新的值，\(source.chinese)就不再沿用")
    }
    return Reason(
      run.subject, .missing(.value(path.dotted)),
      Text(
        "The template has `\(code.text)` on \(position.english), but .Values.\(path.dotted) is not set",
        "\(position.chinese)用到了 `\(code.text)`，但 .Values.\(path.dotted) 没有设置"), fix: fix,
      evidence: evidence)
  }

  private func wrongType(_ operand: Operand, _ code: Code, fix: Text) -> Reason {
    let position: Text = run.name(code.location)
    let type: Text =
      switch operand.value {
      case .list: Text("a list", "列表")
      case .map: Text("a map", "映射")
      case .string, .bytes: Text("a string", "字符串")
      case .bool: Text("a Boolean", "布尔值")
      case .float: Text("a floating-point number", "浮点数")
      case .int, .int64: Text("an integer", "整数")
      case .time: Text("a time", "时间")
      case .missing, .null: Text("nil", "空值")
      }
    let path: ValuePath? = operand.inputs.first
    let from: Text =
      path.map { Text(" from .Values.\($0.dotted)", "来自 .Values.\($0.dotted) 的") } ?? .none
    return Reason(
      run.subject,
      .invalid(
        path.map { .value($0.dotted) } ?? run.setting(code.location.file), value: operand.value.kind
      ),
      Text(
        "`\(code.text)` on \(position.english) gets \(type.english)\(from.english), which is the wrong type there",
        "\(position.chinese)的 `\(code.text)` 得到的是\(from.chinese)\(type.chinese)，类型不符"), fix: fix,
      evidence: run.evidence(code.location)
        + (path.flatMap { layers.winner(of: $0)?.layer.evidence(of: $0) } ?? [])
    ).from(path.flatMap { run.origin(ofValue: $0.dotted) })
  }

  private func reason(for error: GoTemplateError, in file: String) -> Reason? {
    let line: Int = error.sourceLine ?? error.line
    var problem = Text(error.problem, error.problem)
    var fix = Text("Correct the action between {{ and }}", "改正 {{ 和 }} 之间的写法")
    switch error.kind {
    case .tooDeep: return nil
    case .other: break
    case .unclosedBlock:
      problem = Text("this block, or one inside it, has no {{ end }}", "这个块或其内部的某个块缺少 {{ end }}")
      fix = Text(
        "Close each if, range, with and define with {{ end }}",
        "每个 if、range、with 和 define 都要用 {{ end }} 结束")
    case .unopenedBlock:
      fix = Text(
        "Remove it, or add the if, range or with that it belongs to", "删除它，或补上对应的 if、range 或 with")
    case .hyphenInName:
      problem = Text("a name cannot contain a hyphen", "名称中不能有连字符")
      fix = Text(
        "Read such a key with index, as in index .Values \"my-key\"; -}} needs a space before it",
        "用 index 读取这样的键，如 index .Values \"my-key\"；-}} 前面则需要空格")
    case .undefinedFunction(let name) where Chart.rootNames.contains(name):
      fix = Text("Write .\(name), with the leading dot", "改为 .\(name)，不要漏掉开头的点号")
    case .undefinedFunction:
      fix = Text(
        "Correct the name. If the braces are meant for another program, write {{`{{ … }}`}}",
        "改正名称。如果这对花括号是给其他程序用的，请写成 {{`{{ … }}`}}")
    case .undefinedVariable:
      fix = Text(
        "Declare it with := in an enclosing block. If the braces are meant for another program, write {{`{{ … }}`}}",
        "在外层的块中用 := 声明该变量。如果这对花括号是给其他程序用的，请写成 {{`{{ … }}`}}")
    }
    let position: Text = run.name(file, line: line)
    return Reason(
      run.subject, .invalid(run.setting(file)),
      Text(
        "Helm cannot parse \(position.english): \(problem.english)",
        "Helm 无法解析\(position.spaced)：\(problem.chinese)"),
      fix: fix, evidence: run.evidence(file, line: line))
  }

  private var schemaViolation: Reason? {
    guard !run.options().skipsSchemaValidation,
      let (path, problem) = ValuesSchema.violation(of: run.input.values, in: run.input.chart)
    else { return nil }
    let name: String = ([".Values"] + path).dotted
    return Reason(
      run.subject, .denied(.value(path.dotted)),
      Text(
        "The chart's values.schema.json rejects \(name): \(problem)",
        "chart 的 values.schema.json 不接受 \(name)：\(problem)"),
      fix: Text(
        "Supply what the schema asks for; --set-string or quotes make a value a string",
        "按 schema 的要求提供值；需要字符串时可用 --set-string 或加引号"),
      evidence: path.isEmpty ? [] : layers.winner(of: path)?.layer.evidence(of: path) ?? []
    ).from(run.origin(ofValue: path.dotted))
  }
}
