import Cluster
import Console
import Judging
import Lessons
import Resources
import Simulation
import Tree

/// `kubestep check` tests a task's checks with variations of its solution. These must fail.
///
/// `lines` is the solution, and `states[n]` the console before line `n`. `initial` and `final` list
/// the objects before and after it, and `written` those that it changes. A variation's trailing
/// closure confirms that the mistake took effect.
extension PlayedSolution {
  /// Returns wrong solutions that are derived from this one.
  func mistakes(_ random: inout Random) -> [Variation] {
    let nothing = Variation(kind: .nothing, dropped: lines.indices, instead: ["sleep 60"])
    let groups: [[Variation]] = [
      [nothing, grantToAll], droppedCommands, widenedCommands, widenedObjects,
      written.compactMap(onLivePods), deletion(&random),
    ]
    return Array(groups.joined())
  }

  /// Variations that each omit one command that changes the world.
  private var droppedCommands: [Variation] {
    let needed: [Int] = lines.indices.filter { index in
      let words: [Substring] = lines[index].split(separator: " ")
      let waits: [[Substring]] = [
        ["sleep"], ["kubectl", "wait"], ["kubectl", "rollout", "status"],
      ]
      return !waits.contains { words.starts(with: $0) }
        && states[index + 1].differs(from: states[index])
    }
    // With only one such command, omitting it is the same as the `nothing` variation.
    return needed.count < 2
      ? []
      : needed.map {
        Variation(kind: .drop, target: lines[$0].squeezed, dropped: $0..<$0 + 1)
      }
  }

  /// Variations that replace a command's label selector with `--all`.
  private var widenedCommands: [Variation] {
    lines.enumerated().compactMap { index, line in
      let verbs: [String] = ["label", "annotate", "delete", "taint", "scale"]
      guard verbs.contains(where: { line.hasPrefix("kubectl \($0) ") }), !line.contains("$("),
        let flag = [" -l ", " --selector ", " --selector="].lazy.compactMap({
          line.firstRange(of: $0)
        }).first,
        let first = line[flag.upperBound...].first
      else { return nil }
      // The selector ends at its closing quote, or else at the next space.
      let last: Character = "'\"".contains(first) ? first : " "
      let rest: Substring = line[flag.upperBound...].dropFirst().drop { $0 != last }.dropFirst()
      let wide: String = "\(line[..<flag.lowerBound]) --all \(rest.trimmed)"
      // kubectl prints a line for each object.
      let judged = JudgedState(states[index])
      guard judged.output(of: wide).out.lineCount > judged.output(of: line).out.lineCount else {
        return nil
      }
      return Variation(
        kind: .widen, target: line.squeezed, dropped: index..<index + 1, instead: [wide])
    }
  }

  private var grantToAll: Variation {
    Variation(
      kind: .widen, target: "cluster-admin",
      after: [
        "kubectl create clusterrolebinding everyone --clusterrole=cluster-admin --group=system:serviceaccounts"
      ],
      isEffective: { $0.exit == 0 })
  }

  /// Limited to eight, because an installer writes dozens of roles.
  private var widenedObjects: [Variation] { Array(written.flatMap(widenings).prefix(8)) }

  /// Returns variations that patch the object to grant or select more than the solution does.
  private func widenings(of record: any Record) -> [Variation] {
    let spec: Value = record.tree["spec"] ?? .null
    var edits: [(path: String, value: Value)] = []
    switch record.resource.plural {
    case "rolebindings", "clusterrolebindings":
      edits = [
        (
          "/subjects",
          .array(
            record.tree.list("subjects") + [["kind": "Group", "name": "system:authenticated"]])
        )
      ]
    case "roles", "clusterroles": edits = [("/rules/0/verbs", ["*"])]
    case "networkpolicies":
      edits = [("/spec/podSelector", .emptyObject)]
      for (rules, peers) in [("ingress", "from"), ("egress", "to")] {
        edits += spec.list(rules).indices.map { ("/spec/\(rules)/\($0)/\(peers)", []) }
      }
    case "poddisruptionbudgets": edits = [("/spec/selector", .emptyObject)]
    case "services":
      let selector: Value = spec["selector"] ?? .null
      for key in selector.object?.names ?? [] where selector.object?.count != 1 {
        var wide: Value = selector
        wide[key] = nil
        if pods(matching: wide, in: record).count > pods(matching: selector, in: record).count {
          edits.append(("/spec/selector", wide))
        }
      }
    default: break
    }
    return edits.map { path, value in
      Variation(
        kind: .widen, target: "\(record.reference) \(path)", after: [record.patch(path, value)]
      ) {
        $0.exit == 0 && !Inventory($0).hasSame(record.reference, as: final)
      }
    }
  }

  /// Returns a variation that reverts the solution's change to a pod template or a Service's
  /// selector, and edits the running pods instead. Such a fix is lost when the pods are replaced.
  private func onLivePods(_ record: any Record) -> Variation? {
    guard let old = initial.objects[record.reference]?.tree["spec"], let new = record.tree["spec"],
      let selector = new["selector"], !record.isOfSystem
    else { return nil }
    let selected: String =
      "pods -n \(record.namespace) -l " + (selector["matchLabels"] ?? selector).pairs(",")
    var lines: [String] = []
    // A workload: restore the old template, and apply its changes to the pods directly.
    if let template = old["template"] {
      let images: [[String]] = [old, new].map { spec in
        (spec[["template", "spec"]]?.list("containers") ?? []).map {
          $0.text("name") + "=" + $0.text("image")
        }
      }
      if images[0] != images[1] {
        lines.append("kubectl set image \(selected) " + images[1].joined(separator: " "))
      }
      for (verb, field) in [("label", "labels"), ("annotate", "annotations")] {
        var values: Value = new[["template", "metadata", field]] ?? .emptyObject
        values["kubectl.kubernetes.io/restartedAt"] = nil
        guard values != .emptyObject, values != template[["metadata", field]] else { continue }
        lines.append("kubectl \(verb) --overwrite \(selected) \(values.pairs(" "))")
      }
      if !lines.isEmpty {
        lines = [record.patch("/spec/template", template), "sleep 45"] + lines + ["sleep 15"]
      }
    } else if record.resource.plural == "services", let labels = old["selector"],
      labels != selector,
      pods(matching: selector, in: record).contains(where: { $0.metadata.controller != nil })
    {
      lines = [
        // A Service: restore the old selector, and relabel the pods to match it.
        record.patch("/spec/selector", labels),
        "kubectl label --overwrite \(selected) \(labels.pairs(" "))",
      ]
    }
    guard !lines.isEmpty else { return nil }
    return Variation(kind: .livePods, target: record.reference, after: lines) {
      !Inventory($0).hasSame(record.reference, as: final)
    }
  }

  /// Returns a variation that deletes one object or container that the solution does not touch.
  /// Objects outside the system namespaces are preferred.
  private func deletion(_ random: inout Random) -> [Variation] {
    let replaced: Set<Value> = final.newRoles(since: initial)
    // Exclude objects that the cluster recreates, and those that the solution replaces.
    let bystanders: [any Record] = initial.protected.compactMap { initial.objects[$0] }.filter {
      !$0.namespace.isEmpty && $0.ownerReferences.isEmpty
        && !["default", "kubernetes", "kube-root-ca.crt"].contains($0.name)
        && final.hasSame($0.reference, as: initial) && !replaced.contains($0.role)
    }
    let nonSystem: [any Record] = bystanders.filter { !$0.isOfSystem }
    var all: [Variation] = (nonSystem.isEmpty ? bystanders : nonSystem).map { record in
      Variation(
        kind: .delete, target: record.reference,
        after: ["kubectl delete --wait=false " + record.arguments]
      ) {
        Inventory($0).objects[record.reference] == nil
      }
    }
    for reference in initial.containers.keys.sorted() where final.containers[reference] != nil {
      let name: Substring = reference.drop { $0 != "/" }.dropFirst()
      all.append(
        Variation(kind: .delete, target: "container/\(name)", after: ["docker rm -f \(name)"]) {
          Inventory($0).containers[reference] == nil
        })
    }
    return all.isEmpty ? [] : [all[random.below(all.count)]]
  }

  private func pods(matching labels: Value, in owner: any Record) -> [any Record] {
    end.records(
      ObjectSelection(kind: "pods", namespace: owner.namespace, selector: labels.pairs(","))) ?? []
  }
}

extension Record {
  fileprivate var arguments: String {
    "\(resource.singular)/\(name)" + (namespace.isEmpty ? "" : " -n " + namespace)
  }

  fileprivate func patch(_ path: String, _ value: Value) -> String {
    let operations: Value = [["op": "add", "path": .string(path), "value": value]]
    return "kubectl patch \(arguments) --type=json -p "
      + shellQuoted(operations.json(escapingHTML: false))
  }
}

extension Value {
  /// A mapping as `KEY=VALUE` words.
  fileprivate func pairs(_ separator: String) -> String {
    (object ?? Fields()).map { "\($0.key)=\(shellQuoted($0.value.brief))" }.joined(
      separator: separator)
  }
}
