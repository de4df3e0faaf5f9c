import Cluster
import Console
import Resources
import Tree

/// A check of what the state of a world means, and of how it differs from the state in which the task began.
package enum StateCheck: Sendable {
  /// A write to the API server's store.
  package struct Write: Sendable {
    package enum Verb: String, CaseIterable { case created, changed, deleted }

    package let verb: Verb
    package let selection: ObjectSelection
    package let name: String?
    let pattern: ValuePattern?
  }

  case matches(CheckSubject, path: String?, ValuePattern, isForEvery: Bool)
  case unchanged(CheckSubject, path: String?, except: [String])
  /// Bounds on what a user may do beyond what everybody could do at the beginning.
  case permissions(User, atLeast: [Permission], atMost: [Permission]?)
  case permissionsUnchanged(User)
  case rolledOut(String, replicas: Int?)
  /// Every object that was selected at the beginning has been deleted.
  case gone(ObjectSelection)
  /// These writes have happened in this order.
  case happened([Write])

  func holds(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> Bool {
    let console = scene.console
    switch self {
    case .matches(let subject, let path, let pattern, let isForEvery):
      let results = subject.trees(in: scene, path: path, &cache, view: console.resolved).map {
        pattern.matches($0, as: subject.scalarType.at(path))
      }
      return results.contains(true) && !(isForEvery && results.contains(false))
    case .unchanged(let subject, let path, let exceptions):
      let beginning: Check.Scene = scene.beginning
      return subject.originalParts(in: scene).allSatisfy { part in
        let before = part.leaves(in: beginning, path: path, except: exceptions, &cache)
        return !before.isEmpty
          && before == part.leaves(in: scene, path: path, except: exceptions, &cache)
      }
    case .permissions(let user, let least, let most):
      guard let granted = console.permissions(of: user), granted.cover(least) else { return false }
      guard let most else { return true }
      return (most + (scene.beginning.console.permissions(of: user.stranger) ?? [])).cover(granted)
    case .permissionsUnchanged(let user):
      guard let before = scene.beginning.console.permissions(of: user),
        let now = console.permissions(of: user)
      else { return false }
      return before.cover(now) && now.cover(before)
    case .rolledOut(let name, let replicas): return console.isRolledOut(name, replicas: replicas)
    case .gone(let selection):
      guard let before = scene.beginning.console.records(selection) else { return false }
      let all = ObjectSelection(kind: selection.kind, namespace: selection.namespace, selector: "")
      let remaining = Set((console.records(all) ?? []).map { $0.uid })
      return !before.isEmpty && !before.contains { remaining.contains($0.uid) }
    case .happened(let writes): return Self.count(of: writes, in: scene) == writes.count
    }
  }

  /// How many of the writes, from the first on, have happened in their order.
  package static func count(of writes: [Write], in scene: Check.Scene) -> Int {
    let console = scene.console
    let start = scene.beginning.console.world.api.store.revision
    var changes = console.world.api.store.history.drop { $0.revision <= start }
    for (number, write) in writes.enumerated() {
      let kind = console.snapshot.kind(write.selection.kind)
      let index = changes.firstIndex {
        $0.kind == kind && write.describes(old: $0.old, new: $0.new, console)
      }
      guard let index else { return number }
      changes = changes[index...].dropFirst()
    }
    return writes.count
  }
}

extension CheckSubject {
  struct Leaf: Hashable {
    let path: String
    let value: String
  }

  /// With guards on, `unchanged` compares only the objects that a selection had at the start.
  func originalParts(in scene: Check.Scene) -> [CheckSubject] {
    guard scene.isGuarded, case .objects(let selection) = self,
      let records = scene.beginning.console.records(selection)
    else { return [self] }
    return records.map { .object($0.reference) }
  }

  /// What `unchanged` compares: each scalar of each tree.
  func leaves(
    in scene: Check.Scene, path: String?, except listed: [String], _ cache: inout Check.OutputCache
  ) -> [[Leaf]] {
    let exceptions: [String] =
      listed + (scene.isGuarded ? ["*.annotations.kubectl*/restartedAt"] : [])
    return trees(in: scene, path: path, &cache) { path == nil ? $0.desiredState : $0.tree }.map {
      tree in
      guard case .objects = self else { return tree.leaves(path ?? "", except: exceptions) }
      return (tree.array ?? []).flatMap { $0.leaves(path ?? "", except: exceptions) }
    }
  }
}

extension StateCheck.Write {
  /// For `changed`, the write must be the one that makes the object match.
  fileprivate func describes(old: (any Record)?, new: (any Record)?, _ console: Console) -> Bool {
    func matches(_ record: (any Record)?) -> Bool {
      guard let record, name == nil || name == record.name,
        ["*", record.namespace].contains(selection.namespace) || record.namespace.isEmpty,
        (try? Selector(parsing: selection.selector))?.matches(record.metadata.labels) == true
      else { return false }
      return pattern?.matches(console.resolved(record)) ?? true
    }
    switch verb {
    case .created: return old == nil && matches(new)
    case .changed: return old != nil && matches(new) && (pattern == nil || !matches(old))
    // A graceful deletion counts from when it is requested.
    case .deleted:
      return old?.isBeingDeleted == false && new?.isBeingDeleted != false && matches(old)
    }
  }
}

extension Record {
  /// The object's identity, labels and content, without what controllers keep up to date.
  var desiredState: Value {
    var tree = tree
    tree["status"] = nil
    tree["metadata"] = ["uid": .string(uid), "labels": metadata.labels.tree]
    return tree
  }
}

extension Value {
  /// Each scalar with its path, in a fixed order. In an exception, `*` stands for any characters.
  fileprivate func leaves(_ path: String, except exceptions: [String]) -> [CheckSubject.Leaf] {
    if exceptions.contains(where: path.isLike) { return [] }
    switch self {
    case .array(let items):
      return items.enumerated().flatMap { $1.leaves("\(path)[\($0)]", except: exceptions) }
    case .object(let fields):
      return fields.sorted { $0.key.precedes($1.key) }.flatMap {
        let key = $0.key.split(separator: ".").joined(separator: "\\.")
        return $0.value.leaves(path + "." + key, except: exceptions)
      }
    case .null: return []
    default: return [CheckSubject.Leaf(path: path, value: brief)]
    }
  }
}
