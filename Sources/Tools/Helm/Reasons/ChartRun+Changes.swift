import Charts
import Cluster
import Flags
import Manifest
import Messages
import Tree

// Explains why a change to a chart or its values has not reached the release, for `why`.
//
// `input.layers` lists the sources of values: the chart's `defaults`, then those `supplied` by `-f`
// and `--set`. The last one that sets a path is its `winner`. A layer with `reusedFrom` was carried
// over from that earlier revision, and `input.previous` has the previous revision's layers.
extension ChartRun {
  /// The values that were overridden, dropped or not used.
  package var remarks: [Reason] {
    guard !isRollback else { return [] }
    let isCustomized: Bool = input.folder != nil || !input.supplied.isEmpty
    return repeatedKeys + overriddenValues + droppedValues
      + (isCustomized ? TracedChart(self).ineffectiveValues : [])
  }

  /// True if a value in the learner's file differs from what the previous revision read there.
  func isEdited(_ path: ValuePath, in layer: ValueLayer) -> Bool {
    guard let file = layer.file,
      let old = input.previous?.layers.last(where: { $0.file?.path == file.path })
    else { return false }
    return old[path] != layer[path]
  }

  /// The reason for a new chart default that `--reuse-values` ignored.
  func ignoredDefault(_ path: ValuePath, in layer: ValueLayer) -> Reason {
    let source: Text = layer.name(of: path)
    return Reason(
      subject, .overridden(.value(path.dotted), by: .flag("--reuse-values")),
      Text(
        "--reuse-values keeps the old chart's defaults too, so it ignores \(path.dotted) from \(source.english)",
        "--reuse-values 连旧 chart 的默认值也一并沿用，因此忽略了\(source.spaced)中的 \(path.dotted)"),
      severity: .remark,
      fix: Text("Use --reset-then-reuse-values instead", "改用 --reset-then-reuse-values"),
      evidence: layer.evidence(of: path) + stored(input.layers.value(at: path), at: path, " --all"))
  }

  private var repeatedKeys: [Reason] {
    input.layers.compactMap { layer in
      guard layer.reusedFrom == nil, case .file(let name, _) = layer.source,
        let text = layer.file?.content,
        let key = Manifest.reading(text).documents.flatMap(\.duplicateKeys).first
      else { return nil }
      return Reason(
        subject, .overridden(.value(key.name), by: .file(name)),
        Text(
          "\(name) has the key \(key.name) twice, so line \(key.line) replaces all that line \(key.earlierLine) sets",
          "\(name) 中键 \(key.name) 出现了两次，第 \(key.line) 行会整体替换第 \(key.earlierLine) 行的内容"),
        severity: .remark, fix: Text("Merge them under one key", "把两处合并到一个键下"),
        evidence: [.line(key.earlierLine, of: name, text), .line(key.line, of: name, text)])
    }
  }

  /// Up to two values that another source, or `--reuse-values`, unexpectedly overrides.
  private var overriddenValues: [Reason] {
    let layers: [ValueLayer] = input.layers
    var found: [Reason] = []
    for layer in input.defaults + input.supplied where layer.reusedFrom == nil {
      for path in layer.values.leaves where found.count < 2 && layer[path] != .emptyObject {
        let winner: ValueLayer? = layers.winner(of: path)?.layer
        let value: Value? = layers.value(at: path)
        guard value != layer[path], value.canonical != layer[path].canonical else { continue }
        // `ignoredDefaults` is set by `--reuse-values`. Depth 0 is the chart itself, not a subchart.
        if input.ignoredDefaults != nil, winner?.isSupplied != true, layer.depth == 0 {
          found.append(ignoredDefault(path, in: layer))
        } else if let winner, isSurprising(path, lostBy: layer, to: winner) {
          found.append(overridden(path, in: layer, by: winner, with: value))
        }
      }
    }
    return found
  }

  /// Returns true if an override is worth a remark. Overriding a default is normal, unless the
  /// default was just edited or is a list that loses items.
  private func isSurprising(_ path: ValuePath, lostBy layer: ValueLayer, to winner: ValueLayer)
    -> Bool
  {
    guard let old: [Value] = layer[path]?.array, let new: [Value] = winner[path]?.array else {
      return layer.isSupplied || isEdited(path, in: layer)
    }
    // A flag with an index changes one item of a list that the command line supplied.
    if layer.isSupplied { return winner.file != nil }
    let kept: [Value?] = new.map { $0["name"] }
    return isEdited(path, in: layer)
      || winner.isSupplied && old.contains { $0["name"] != nil && !kept.contains($0["name"]) }
  }

  private func overridden(
    _ path: ValuePath, in layer: ValueLayer, by winner: ValueLayer, with value: Value?
  ) -> Reason {
    let loser: Text = layer.name(of: path)
    let source: Text = winner.name(of: path)
    let fix: Text =
      if winner.reusedFrom != nil {
        Text(
          "Upgrade with --reset-values, which drops the values of earlier commands",
          "升级时加上 --reset-values，丢弃之前的命令提供的值")
      } else if value?.array != nil {
        Text(
          "Supply the whole list; Helm replaces lists and does not merge them",
          "提供完整的列表；Helm 会整体替换列表，不会合并")
      } else {
        Text(
          "Change it where it wins: --set beats -f, a later -f beats an earlier one, and a chart beats its subcharts",
          "在优先级最高的地方修改：--set 高于 -f，靠后的 -f 高于靠前的，父 chart 高于子 chart")
      }
    let setting: Setting =
      if case .file(let name, _) = winner.source { .file(name) } else { .flag("--set") }
    return Reason(
      subject, .overridden(.value(path.dotted), by: setting),
      Text(
        "\(path.dotted) is \(value.shown(at: path)), because \(source.english) overrides the \(layer[path].shown(at: path)) from \(loser.english)",
        "\(path.dotted) 的值是 \(value.shown(at: path))，因为\(source.spaced)覆盖了\(loser.spaced)中的 \(layer[path].shown(at: path))"
      ),
      severity: .remark, fix: fix,
      evidence: layer.evidence(of: path)
        + stored(value, at: path, winner.isSupplied ? "" : " --all"))
  }

  /// A remark for the first value that an earlier revision supplied and this upgrade dropped.
  private var droppedValues: [Reason] {
    guard let (number, earlier) = input.previous, !input.flags.bool("reset-values") else {
      return []
    }
    let layers: [ValueLayer] = input.layers
    for layer in earlier.reversed()
    where layer.isSupplied && !input.supplied.contains(where: { $0.source == layer.source }) {
      for path in layer.values.leaves where input.supplied.winner(of: path) == nil {
        let current: Value? = layers.value(at: path)
        // A value with no default may have been a misspelling that this upgrade corrects.
        guard current.canonical != earlier.value(at: path).canonical,
          current != nil || layers.value(at: [path[0]]) == .emptyObject
            || TracedChart.nearest(to: path, among: input.values.leaves) == nil
        else { continue }
        let source: Text = layer.source(of: path).name
        return [
          Reason(
            subject, .overridden(.value(path.dotted), by: .command),
            Text(
              "\(path.dotted) went from \(layer[path].shown(at: path)) back to \(current.shown(at: path)): an upgrade with -f or --set drops all earlier values, including \(source.english)",
              "\(path.dotted) 从 \(layer[path].shown(at: path)) 变回了 \(current.shown(at: path))：升级时只要带有 -f 或 --set，\(source.chinese) 等之前提供的值就会全部丢弃"
            ),
            severity: .remark,
            fix: Text(
              "Supply it again, and from then on repeat all values or add --reuse-values",
              "重新提供该值，以后升级时带上全部值，或加上 --reuse-values"),
            evidence: stored(layer[path], at: path, " --revision \(number)")
              + stored(current, at: path, " --all"))
        ]
      }
    }
    return []
  }

  /// Returns a remark about the first file that has changed since Helm read it.
  /// - Parameter read: Returns the current text of a file, or nil if it is unknown.
  package func staleFile(_ read: (String, Place) -> String?) -> Reason? {
    guard !isRollback, let revision else { return nil }
    let upgrade: String = commandWithInputs("upgrade")
    func stale(_ name: String, _ change: Text, _ evidence: [Evidence]) -> Reason {
      Reason(
        subject, .stale(.file(name)),
        Text(
          "Revision \(revision) of release \(key.name) was rendered before \(change.english)",
          "release \(key.name) 的修订版本 \(revision) 渲染之后，\(change.chinese)"),
        severity: .remark, fix: Text("Run \(upgrade)", "运行 \(upgrade)"), evidence: evidence
      ).fixed(by: upgrade)
    }
    // First the values files. Only a changed value counts, not a changed comment or layout.
    for old in input.defaults + input.supplied {
      guard case .file(let name, _) = old.source, let file = old.file,
        let text: String = read(file.path, input.place), text != file.content,
        let oldValues = try? ChartValues.parse(file.content),
        let values = try? ChartValues.parse(text)
      else { continue }
      let new = ValueLayer(
        source: old.source, values: values, file: ChartFile(path: file.path, content: text))
      guard
        let path = (values.leaves + oldValues.leaves).first(where: {
          new[$0] != Value.object(oldValues)[$0]
        })
      else { continue }
      let shown: [Evidence] =
        new.evidence(of: path) + stored(input.layers.value(at: path), at: path, " --all")
      guard let number: Int = old.reusedFrom else {
        let change = Text(
          "\(path.dotted) changed to \(new[path].shown(at: path)) in \(name)",
          "\(name) 中的 \(path.dotted) 才改为 \(new[path].shown(at: path))")
        return stale(name, change, shown)
      }
      guard input.layers.value(at: path).canonical != new[path].canonical else { continue }
      var reason: Reason = stale(name, .none, shown)
      reason.sentence = Text(
        "\(name) now sets \(path.dotted) to \(new[path].shown(at: path)), but an upgrade without -f reuses the values that revision \(number) read",
        "\(name) 中的 \(path.dotted) 已改为 \(new[path].shown(at: path))，但不带 -f 的升级会沿用修订版本 \(number) 读到的值"
      )
      return reason
    }
    // Then Chart.yaml and the templates, if the chart is in a folder and Helm read them.
    guard let folder: String = input.folder else { return nil }
    for file in input.chart.raw where file.unread == nil {
      guard file.path == "Chart.yaml" || file.path.split(separator: "/").contains("templates"),
        let text: String = read(folder + "/" + file.path, input.place)?.withoutByteOrderMark,
        text != file.content
      else { continue }
      let name: String = ChartFolder.joined(input.reference, file.path)
      let line: Int =
        1 + zip(text.scannedLines, file.content.scannedLines).prefix { $0 == $1 }.count
      return stale(
        name, Text("line \(line) of \(name) changed", "\(name) 第 \(line) 行才被修改"),
        [.line(line, of: name, text), Evidence(command("get manifest"))])
    }
    return nil
  }
}
