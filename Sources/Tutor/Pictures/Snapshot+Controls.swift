import Cluster
import Narration
import Resources
import Snapshots
import Store
import Tree

/// A button on a card of the web page, which types a command at the prompt.
private struct CardControl {
  enum Action: String { case delete, scaleDown, scaleUp, unplug, plug, stop, start, unlabel }

  let action: Action
  let line: String
  /// For `unlabel`, the label as `KEY=VALUE`.
  var label: String?

  var tree: Value {
    var tree: Value = ["action": .string(action.rawValue), "line": .string(line)]
    tree["label"] = label.map(Value.string)
    return tree
  }
}

extension Snapshot {
  /// The most API objects that get controls. A larger overview draws groups instead.
  private static let controlledObjectLimit: Int = 150

  /// The controls of a frame's cards: `PictureControls.cards` in `Web/Data/js/types/viewer.d.ts`.
  ///
  /// - Parameter pictured: the IDs of the Focus scene's cards, which get controls first.
  package func controls(pictured: [String], _ scenes: Scenes) -> Value {
    var byID: [String: [CardControl]] = [:]
    let listed: [String] = scenes.objects.cards.filter { !$0.isSystem }.map(\.id)
    let records: [any Record] = (pictured + listed).prefix(Self.controlledObjectLimit)
      .compactMap(controlledRecord)
    let namespace: String = records.isEmpty ? "" : currentNamespace
    for record in records { byID[sceneID(of: record)] = controls(of: record, from: namespace) }
    for card in scenes.machines.overview.cards {
      guard let control = control(of: card, scenes.machines.components[card.id]) else { continue }
      byID[card.id, default: []].insert(control, at: 0)
    }
    let ids: [String] = Array(byID.keys).sortedByBytes()
    return .object(Fields(ids.map { ($0, .array((byID[$0] ?? []).map(\.tree))) }))
  }

  /// The line of the button that lets time run.
  package var timeControlLine: String {
    let nodes: [any Record] = world.api.store.tables[Catalog.nodes].sorted()
    // By default, a pod tolerates a NotReady node for 300 seconds.
    let awaitsEviction: Bool = nodes.contains { ($0 as? Object<Node>)?.isMarkedReady == false }
    return awaitsEviction ? "sleep 300" : "sleep 60"
  }

  /// True if the control of an API object would type this line.
  package func isControlLine(_ line: String) -> Bool {
    // Such a line is `kubectl VERB KIND NAME [ARGUMENT] [-n NAMESPACE]`.
    let words: [String] = line.split(separator: " ").map(String.init)
    guard words.count >= 4, words[0] == "kubectl", ["delete", "scale", "label"].contains(words[1]),
      let kind = kind(words[2])
    else { return false }
    let current: String = currentNamespace
    let namespace: String = words.drop { $0 != "-n" }.dropFirst().first ?? current
    let key = ObjectKey(kind == Catalog.nodes ? "" : namespace, words[3])
    guard let record = world.api.store.get(kind, key) else { return false }
    return controls(of: record, from: current).contains { $0.line == line }
  }

  /// The namespace of kubectl's current context.
  package var currentNamespace: String {
    var look = ReadOnlyTrial(
      "kubectl config view --minify -o 'jsonpath={..namespace}'", context, in: world)
    guard case .readOnly = look.run(), look.exitStatus == 0 else { return "" }
    let name: String = look.pieces.map(\.text).joined()
    return name.isEmpty ? "default" : name
  }

  private func controlledRecord(withID id: String) -> (any Record)? {
    let (title, key): (String, ObjectKey) = Card.kindAndKey(ofID: id)
    switch title {
    case "Pod": return world.api.store.get(Pod.self, key)
    case "Deployment": return world.api.store.get(Deployment.self, key)
    case "Node": return world.api.store.get(Node.self, key)
    default: return nil
    }
  }

  /// The API server validates names and label keys, so they need no quoting.
  private func controls(of record: any Record, from currentNamespace: String) -> [CardControl] {
    guard !record.isBeingDeleted else { return [] }
    let target: String = record.resource.singular + " " + record.name
    let isImplied: Bool = record.namespace.isEmpty || record.namespace == currentNamespace
    let scope: String = isImplied ? "" : " -n " + record.namespace
    if let deployment = record as? Object<Deployment> {
      let replicas = Int(deployment.spec.replicas ?? 1)
      let steps: [(CardControl.Action, Int)] = [
        (.scaleDown, replicas - 1), (.scaleUp, replicas + 1),
      ]
      return steps.filter { $1 >= 0 }.map {
        CardControl(action: $0, line: "kubectl scale \(target) --replicas=\($1)\(scope)")
      }
    }
    let removals: [CardControl] = record.metadata.labels.map {
      CardControl(
        action: .unlabel, line: "kubectl label \(target) \($0.key)-\(scope)",
        label: $0.key + "=" + $0.value)
    }
    guard record is Object<Pod> else { return removals }
    return removals + [CardControl(action: .delete, line: "kubectl delete \(target)\(scope)")]
  }

  /// The control of a machine or a component of the cluster scene.
  private func control(of card: Card, _ component: Component?) -> CardControl? {
    switch card.idKind {
    case "Node", "Host":
      guard card.name != Place.workstationName else { return nil }
      let action: CardControl.Action = world.isUnplugged(card.name) ? .plug : .unplug
      return CardControl(action: action, line: action.rawValue + " " + card.name)
    case "Component":
      // A provider's control plane is out of the learner's reach.
      if world.isManaged, card.enclosingID == ClusterScene.controlPlaneID { return nil }
      let state: ComponentStatus.Condition? = component.map(ClusterStatus(world).condition)
      let action: CardControl.Action = [nil, .down, .hung].contains(state) ? .start : .stop
      let name: Substring = card.id.dropFirst("Component ".count)
      return CardControl(action: action, line: action.rawValue + " " + name)
    default: return nil
    }
  }
}
