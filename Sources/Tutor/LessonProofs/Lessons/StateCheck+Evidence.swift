import Cluster
import Console
import LessonContent
import Resources
import Tree

extension StateCheck {
  func evidence(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> [Evidence] {
    let console: Console = scene.console
    switch self {
    case .matches(let subject, let path, let pattern, _):
      let type: ScalarType = subject.scalarType.at(path)
      let trees: [Value] = subject.trees(in: scene, path: path, &cache, view: console.resolved)
      guard let first = trees.first else {
        return [Evidence(expected: pattern.text, found: subject.absence(in: console))]
      }
      let mismatches: [Evidence] = trees.flatMap { pattern.mismatches($0, type, at: path ?? "") }
      return mismatches.isEmpty ? [Evidence(expected: pattern.text, found: first.flow)] : mismatches
    case .unchanged(let subject, let path, let exceptions):
      let before = subject.leaves(in: scene.beginning, path: path, except: exceptions, &cache)
      let after = subject.leaves(in: scene, path: path, except: exceptions, &cache)
      guard !before.isEmpty, !after.isEmpty else {
        let found: String =
          before.isEmpty
          ? subject.absence(in: scene.beginning.console) + " at the start"
          : subject.absence(in: console)
        return [Evidence(expected: "no change", found: found)]
      }
      return [Evidence(difference: Array(before.joined()), Array(after.joined()))]
    case .permissions(let user, let least, let most):
      let granted: [Permission] = console.permissions(of: user) ?? []
      let common: [Permission] = scene.beginning.console.permissions(of: user.stranger) ?? []
      let missing: [Permission] = least.filter { !granted.cover([$0]) }
      let extra: [Permission] = granted.filter { !common.cover([$0]) }
      let bounds: [String] =
        (least.isEmpty ? [] : ["at least " + least.text])
        + (most.map { ["at most " + $0.text] } ?? [])
      return [
        Evidence(
          expected: bounds.joined(separator: " and "),
          found: (missing.isEmpty ? "" : "no \(missing.text), but ") + extra.text)
      ]
    case .permissionsUnchanged(let user):
      let before: [Permission] = scene.beginning.console.permissions(of: user) ?? []
      let after: [Permission] = console.permissions(of: user) ?? []
      return [Evidence(difference: before.map(\.text), after.map(\.text))]
    case .rolledOut(let name, let replicas):
      let expected: String = (replicas.map { "\($0)" } ?? "all") + " pods updated and ready"
      guard let record = console.record(name) else {
        return [Evidence(expected: expected, found: "no \(name)" + console.neighbors(of: name))]
      }
      let pods: [Object<Pod>] = console.pods(of: record)
      let status: Value = record.tree["status"] ?? .null
      let updated: Value? = status["updatedReplicas"] ?? status["updatedNumberScheduled"]
      let found: String =
        "\(pods.count { $0.isReady }) of \(pods.count) ready"
        + (updated.map { ", \($0.brief) updated" } ?? "")
      return [Evidence(expected: expected, found: found)]
    case .gone(let selection):
      let all = ObjectSelection(kind: selection.kind, namespace: selection.namespace, selector: "")
      let before: [any Record] = scene.beginning.console.records(selection) ?? []
      let remaining: Set<String> = Set((console.records(all) ?? []).map { $0.uid })
      let names: [String] = before.filter { remaining.contains($0.uid) }.map { $0.name }
      let found: String =
        before.isEmpty
        ? "none at the start" : names.isEmpty ? "none left" : names.joined(separator: ", ")
      return [Evidence(expected: "the selected \(selection.kind) to be deleted", found: found)]
    case .happened(let writes):
      let count: Int = Self.count(of: writes, in: scene)
      guard let write = writes.dropFirst(count).first else {
        return [Evidence(expected: "these writes in order", found: "all of them")]
      }
      let target: String = write.selection.kind + (write.name.map { "/" + $0 } ?? "")
      return [
        Evidence(
          expected: "write \(count + 1) (\(write.verb.rawValue): \(target))",
          found: count == 0 ? "no such write" : "no such write after write \(count)")
      ]
    }
  }
}

extension Evidence {
  /// The items that only one of two lists has.
  fileprivate init(difference before: [String], _ after: [String]) {
    let (old, new): (Set<String>, Set<String>) = (Set(before), Set(after))
    let (lost, gained): ([String], [String]) = (
      before.filter { !new.contains($0) }, after.filter { !old.contains($0) }
    )
    self.init(
      expected: lost.isEmpty ? "no change" : lost.prefix(8).joined(separator: ", "),
      found: !gained.isEmpty
        ? gained.joined(separator: ", ") : before == after ? "no change" : "no such value")
  }
}

extension [Permission] {
  fileprivate var text: String { "[" + map(\.text).joined(separator: ", ") + "]" }
}

extension CheckSubject {
  /// Why the subject has no tree.
  fileprivate func absence(in console: Console) -> String {
    switch self {
    case .containers(let owner, _, let name, _) where console.record(owner) != nil:
      "no container \(name.map { $0 + " " } ?? "")in \(owner)"
    case .request(_, let source?, _) where console.record(source) != nil:
      "no running pod for \(source)"
    case .object(let name), .containers(let name, _, _, _), .backends(let name),
      .request(_, let name?, _):
      "no \(name)" + console.neighbors(of: name)
    case .objects(let selection): "no resource type \(selection.kind)"
    default: "nothing"
    }
  }
}

extension ValuePattern {
  /// The innermost parts of the pattern that a value does not match.
  fileprivate func mismatches(_ value: Value, _ type: ScalarType, at path: String) -> [Evidence] {
    guard !matches(value, as: type) else { return [] }
    var inner: [Evidence] = []
    switch self {
    case .allOf(let patterns): inner = patterns.flatMap { $0.mismatches(value, type, at: path) }
    case .fields(let fields, _) where value.object != nil:
      for (name, pattern) in fields {
        let (place, type): (String, ScalarType) = (path + "." + name, type.ofField(name))
        if let field = value[name] {
          inner += pattern.mismatches(field, type, at: place)
        } else if !pattern.matches(nil, as: type) {
          inner.append(
            Evidence(path: place, expected: pattern.text, found: "no such field in \(value.flow)"))
        }
      }
    case .count:
      if let count = value.array?.count ?? value.object?.count {
        inner = [Evidence(path: path, expected: text, found: "\(count): \(value.flow)")]
      }
    default: break
    }
    let found: String = value.isNull ? "nothing" : operand(value, type).flow
    return inner.isEmpty ? [Evidence(path: path, expected: text, found: found)] : inner
  }
}
