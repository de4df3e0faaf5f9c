import Charts
import Cluster
import GoTemplates
import Messages
import Tree

// Finds values that reach the templates but do not have their intended effect, for `why`.
//
// `trace` records a rendering: the `.Values` paths that were read (`reads`), the conditions
// (`branches`) and the output of each action (`spans`). Each of the `layers` is one source of
// values. It `isSupplied` if it comes from `-f` or `--set`, and its `depth` is above 0 for a
// subchart's defaults. `values` is the merged result.
extension TracedChart {
  /// Empty if the chart failed to render. `lostRoot` is a read of `.Values` or the like where the
  /// dot was not the chart's root.
  var ineffectiveValues: [Reason] {
    guard !files.isEmpty else { return [] }
    let lost: [Reason] = trace.lostRoot.flatMap(reason(for:)).map { [$0] } ?? []
    return lost + unreadValues + misreadValues + blanks.prefix(1)
  }

  /// A remark for the first action in the learner's templates that prints nothing because a value
  /// or a file does not exist.
  private var blanks: [Reason] {
    var found: [Reason] = []
    for file in files where !file.path.hasSuffix("NOTES.txt") {
      for span in trace.spans[file.path] ?? [] where found.isEmpty {
        guard let operand = span.operand,
          operand.value.isNil || span.text.allSatisfy({ $0.isWhitespace || $0 == "\"" }),
          let source: ChartFile = run.localFile(file.path)
        else { continue }
        if operand.inputs.count == 1, let path = operand.inputs.first,
          layers.winner(of: path) == nil, values[path] == nil
        {
          found.append(
            unset(path, readBy: Code(text: ".Values." + path.dotted, location: span.location)).with(
              .remark))
        }
        let line: String = source.content.scannedLines.dropFirst(span.location.line - 1).first ?? ""
        guard let rest = line.split(separator: ".Files.Get \"").dropFirst().first else { continue }
        let name = String(rest.prefix { $0 != "\"" })
        guard !run.input.chart.files.contains(where: { $0.path == name }),
          !file.path.contains("/charts/")
        else { continue }
        let position: Text = run.name(span.location)
        found.append(
          Reason(
            run.subject, .missing(.file(name), namedBy: run.setting(file.path)),
            Text(
              ".Files.Get on \(position.english) returns nothing, because .Files has no \(name)",
              "\(position.chinese)的 .Files.Get 返回了空内容，因为 .Files 中没有 \(name)"),
            fix: Text(
              "Keep the file in the chart, outside templates and .helmignore, and give its path from the chart's folder without ./",
              "把文件放在 chart 之内、templates 之外，不要列入 .helmignore；路径从 chart 目录写起，不带 ./"),
            evidence: run.evidence(span.location)))
      }
    }
    return found
  }

  /// True for a value that the learner supplied, just edited or set for a subchart. Other defaults are often unused.
  private func isDeliberate(_ path: ValuePath, in layer: ValueLayer) -> Bool {
    layer.isSupplied || run.isEdited(path, in: layer)
      || layer.depth == 0 && run.input.chart.subcharts.contains { $0.name == path[0] }
  }

  /// Up to two values that no template reads, with the likely cause for each.
  private var unreadValues: [Reason] {
    let read = Array(trace.reads.keys)
    let absent: [ValuePath] = read.filter { values[$0] == nil }
    // The values that are mentioned in branches that did not run, prefixed with their subchart.
    let skipped: [(path: ValuePath, branch: TemplateTrace.Branch)] = trace.branches.flatMap {
      branch in
      let parts: [Substring] = branch.code.location.file.split(separator: "/")
      let subchart: ValuePath = zip(parts, parts.dropFirst()).filter { $0.0 == "charts" }.map {
        String($0.1)
      }
      return branch.skippedChains.filter { $0.count > 1 && $0[0] == "Values" }.map {
        (subchart + $0.dropFirst(), branch)
      }
    }
    let conditionPaths: [ValuePath] = run.input.chart.dependencies.flatMap(Self.conditions)
    let subcharts: [ValuePath] = read.filter { $0.last == "global" }.map { $0.dropLast() }
    var found: [(path: ValuePath, reason: Reason)] = []
    for layer in layers.reversed() where layer.isSupplied || layer.file != nil && layer.depth == 0 {
      for path in layer.values.leaves.prefix(500) where found.count < 2 && !trace.hasRead(path) {
        // Skip empty values, the tags and conditions that Helm itself reads, a second finding under
        // the same top-level key, and globals that a subchart reads.
        guard ![.null, .emptyObject].contains(layer[path]), path[0] != "tags",
          !conditionPaths.contains(path),
          !found.contains(where: { $0.path[0] == path[0] }),
          path[0] != "global" || !subcharts.contains(where: { trace.hasRead($0 + path) })
        else { continue }
        let isIntentional: Bool = isDeliberate(path, in: layer)
        if let branch = skipped.first(where: { path.starts(with: $0.path) })?.branch {
          if isIntentional { found.append((path, guarded(path, in: layer, by: branch))) }
        } else if let reason = disabled(path, in: layer) {
          if layer.isSupplied { found.append((path, reason)) }
        } else {
          // An unused default is reported only if it resembles a value that is read but not set,
          // or one that is left at a subchart's default.
          let inner: [ValuePath] = read.filter { layers.winner(of: $0)?.layer.depth ?? 0 > 0 }
          let suggestion: ValuePath? = intended(
            path,
            among: isIntentional ? read + skipped.map(\.path) + conditionPaths : absent + inner)
          // The built-in ingress-nginx chart is a reduced stand-in that lacks many real values, so
          // only a missing `controller.` prefix is reported for it.
          let isStandIn: Bool = run.input.chart.name == "ingress-nginx"
          guard isStandIn ? suggestion == ["controller"] + path : isIntentional || suggestion != nil
          else {
            continue
          }
          found.append((path, unread(path, in: layer, suggestion: suggestion)))
        }
      }
    }
    guard !found.isEmpty else { return [] }
    // The trace misses reads through a copy of the root object. Confirm by changing the values and
    // checking that the output stays the same.
    let changed: Fields = found.reduce(run.input.values) {
      $0.setting($1.path[...], to: values[$1.path]?.bool.map { .bool(!$0) } ?? "changed")
    }
    var options: RenderOptions = run.options()
    options.skipsSchemaValidation = true
    return (try? run.input.chart.renderFiles(values: changed, options: options)) == files
      ? found.map(\.reason) : []
  }

  /// Returns the known path that an unread value was probably meant to have, by comparing the path
  /// and then each of its prefixes.
  private func intended(_ path: ValuePath, among known: [ValuePath]) -> ValuePath? {
    let alias: String? = run.input.chart.dependencies.first { $0["name"]?.string == path[0] }?[
      "alias"]?.string
    if let alias { return [alias] + path.dropFirst() }
    let distinct = Array(Set(known))
    for end in path.indices.reversed() {
      let start = Array(path[...end])
      if trace.reads[start] != nil { break }
      if let match = Self.nearest(to: start, among: distinct) { return match + path[(end + 1)...] }
    }
    return nil
  }

  private static func conditions(of dependency: Value) -> [ValuePath] {
    dependency.string(at: "condition").split(separator: ",").map {
      $0.trimmed.split(separator: ".").map(String.init)
    }
  }

  private func valueEvidence(_ path: ValuePath, _ layer: ValueLayer) -> [Evidence] {
    layer.file == nil || layer.reusedFrom != nil
      ? run.stored(layer[path], at: path) : layer.evidence(of: path)
  }

  private func unread(_ path: ValuePath, in layer: ValueLayer, suggestion: ValuePath?) -> Reason {
    let source: Text = layer.name(of: path)
    let start = Text(
      "No template reads \(path.dotted), which \(source.english) sets",
      "没有模板读取\(source.spaced)设置的 \(path.dotted)")
    let listing = Evidence("helm show values " + shellQuoted(run.input.reference))
    guard let suggestion else {
      return Reason(
        run.subject, .unused(.value(path.dotted)), start, severity: .remark,
        fix: Text(
          "Use one of the chart's own values, or make a template read this one",
          "改用 chart 已有的值，或让模板读取该值"),
        evidence: valueEvidence(path, layer) + [listing])
    }
    let reader: TemplateTrace.Location? = suggestion.indices.reversed().lazy.compactMap {
      trace.reads[Array(suggestion[...$0])]
    }.first
    let shown: [Evidence] = reader.map(run.evidence) ?? []
    let fix: Text =
      // Two paths print alike if one has a single key with dots in it.
      if suggestion.dotted == path.dotted {
        Text("Nest the keys; a dot separates keys only in --set", "把各级键写成嵌套形式；点号只在 --set 中才表示层级")
      } else if let reader, values[suggestion] == nil, !shown.isEmpty {
        Text(
          "Use the same name there and on \(run.name(reader).english)",
          "让该处与\(run.name(reader).spaced)使用相同的名称")
      } else {
        Text("Set \(suggestion.dotted) instead", "改为设置 \(suggestion.dotted)")
      }
    return Reason(
      run.subject, .unused(.value(path.dotted)),
      Text(
        "\(start.english); the chart reads \(suggestion.joined(separator: suggestion.dotted == path.dotted ? ": " : "."))",
        "\(start.chinese)；chart 读取的是 \(suggestion.joined(separator: suggestion.dotted == path.dotted ? ": " : "."))"
      ),
      severity: layer.isSupplied ? .fault : .remark, fix: fix,
      evidence: valueEvidence(path, layer) + (shown.isEmpty ? [listing] : shown))
  }

  /// The reason for a value that is read only in a skipped branch.
  private func guarded(_ path: ValuePath, in layer: ValueLayer, by branch: TemplateTrace.Branch)
    -> Reason
  {
    let position: Text = run.name(branch.code.location)
    let input: ValuePath? = branch.condition.inputs.first
    return Reason(
      run.subject,
      .overridden(
        .value(path.dotted),
        by: input.map { .value($0.dotted) } ?? run.setting(branch.code.location.file)),
      Text(
        "\(path.dotted) has no effect: `\(branch.code.text)` on \(position.english) skips the part that reads it",
        "\(path.dotted) 没有生效：\(position.chinese)的 `\(branch.code.text)` 跳过了读取该值的部分"),
      severity: .remark,
      fix: input.map {
        Text(
          "Change \($0.dotted), which is \(values[$0].shown(at: $0))",
          "修改 \($0.dotted)，它现在是 \(values[$0].shown(at: $0))")
      },
      evidence: valueEvidence(path, layer) + run.evidence(branch.code.location)
    ).from(input.flatMap { run.origin(ofValue: $0.dotted) })
  }

  /// The reason for a value of a disabled subchart, or nil if the subchart is enabled.
  private func disabled(_ path: ValuePath, in layer: ValueLayer) -> Reason? {
    guard
      let entry = run.input.chart.dependencies.first(where: {
        ($0["alias"] ?? $0["name"])?.string == path[0]
      }),
      let condition = Self.conditions(of: entry).first(where: { layers.value(at: $0)?.bool != nil }
      ),
      layers.value(at: condition) == false
    else { return nil }
    return Reason(
      run.subject, .overridden(.value(path.dotted), by: .value(condition.dotted)),
      Text(
        "\(path.dotted) has no effect, because subchart \(path[0]) is disabled",
        "\(path.dotted) 没有生效，因为子 chart \(path[0]) 未启用"),
      severity: .remark,
      fix: Text("Set \(condition.dotted) to true", "把 \(condition.dotted) 设为 true"),
      evidence: valueEvidence(path, layer)
    ).from(run.origin(ofValue: condition.dotted))
  }

  /// Returns the source spelling of an unquoted tag or version such as 1.10, whose final zero YAML
  /// drops. Other keys are ignored, because a quantity loses nothing that way.
  private func unquotedVersion(at path: ValuePath) -> String? {
    guard let key: String = path.last, values[path]?.string == nil,
      ["tag", "version"].contains(where: key.lowercased().hasSuffix),
      let line: String = layers.winner(of: path)?.layer.evidence(of: path).first?.excerpt
    else { return nil }
    let words: [String] = line.split { " ,{}".contains($0) }.map(String.init)
    guard let word: String = words.drop(while: { $0 != key + ":" }).dropFirst().first else {
      return nil
    }
    return word.contains(".") && word.hasSuffix("0") ? word : nil
  }

  /// The first value that a template interprets differently from how it was written.
  package var misreadValues: [Reason] {
    var found: [Reason] = []
    func add(
      _ operand: Operand, at location: TemplateTrace.Location, _ effect: Text, fix: Text,
      written: String? = nil
    ) {
      guard found.isEmpty, operand.inputs.count == 1,
        let (layer, path) = layers.winner(of: operand.inputs[0]),
        layer.isSupplied || layer.file != nil
      else { return }
      let position: Text = run.name(location)
      found.append(
        Reason(
          run.subject, .overridden(.value(path.dotted), by: run.setting(location.file)),
          Text(
            "\(path.dotted) is \(written ?? layer[path].shown(at: path)), but \(position.english) \(effect.english)",
            "\(path.dotted) 的值是 \(written ?? layer[path].shown(at: path))，但\(position.spaced)\(effect.chinese)"
          ),
          severity: .remark, fix: fix, evidence: valueEvidence(path, layer) + run.evidence(location)
        ))
    }
    for (code, operand) in trace.defaulted
    where ["bool", "int64", "float64"].contains(operand.value.kind) {
      add(
        operand, at: code.location,
        Text(
          "replaces it, because `default` treats false and 0 as unset",
          "替换了该值，因为 `default` 把 false 和 0 当作未设置"),
        fix: Text(
          "Move the default to values.yaml, or test with hasKey", "把默认值移到 values.yaml，或改用 hasKey 判断"
        ))
    }
    for branch in trace.branches where branch.condition.value.string?.lowercased() == "false" {
      add(
        branch.condition, at: branch.code.location,
        Text("takes it as true, like any string that is not empty", "把它当作真，因为非空字符串都为真"),
        fix: Text(
          "Use the Boolean false, without quotes or --set-string",
          "改用布尔值 false，不要加引号，也不要用 --set-string"))
    }
    for span in files.flatMap({ trace.spans[$0.path] ?? [] }) {
      guard let operand = span.operand, let path = operand.inputs.first else { continue }
      if case .decimal? = values[path], span.text.contains("e+") {
        add(
          operand, at: span.location,
          Text(
            "prints \(span.text), because numbers in a values file are floating-point",
            "输出的是 \(span.text)，因为 values 文件中的数字都是浮点数"),
          fix: Text("Quote the value, or add | int64 in the template", "给该值加上引号，或在模板中加上 | int64"))
      } else if let written = unquotedVersion(at: path), !span.text.contains(written) {
        add(
          operand, at: span.location,
          Text(
            "prints \(span.text), because YAML reads it as a number without quotes",
            "输出的是 \(span.text)，因为不加引号时 YAML 会把它当作数字"),
          fix: Text("Write \"\(written)\", with the quotes", "加上引号，写成 \"\(written)\""),
          written: written)
      } else if let text = values[path]?.string, span.text.contains("{{"),
        Chart.rootNames.contains(where: { text.contains(".\($0).") })
      {
        add(
          operand, at: span.location,
          Text("prints it unchanged, because values are not templates", "将其原样输出，因为值不会被当作模板渲染"),
          fix: Text("Render it there with tpl VALUE $", "在那里用 tpl 值 $ 渲染"))
      }
    }
    return found
  }
}
