import Cluster
import Messages
import Resources
import Tree

/// A setting that the learner may change only if one of the task's solutions changes it: an image,
/// a node's `unschedulable`, a Service's type, or whether CoreDNS has replicas. The list is short,
/// because valid solutions differ in most other fields.
///
/// `SharedGuards` collects these from the `Inventory` of objects at the task's start, and reports
/// each that the learner has changed as a side effect.
struct GuardedSetting: Sendable {
  private enum Kind: Sendable {
    case image(String)
    /// The path of a field, and its value at the start.
    case field([String], Value?)
    /// CoreDNS's Deployment has a replica. Some tasks begin without one.
    case hasReplicas
  }

  private static let coreDNS: String = "kube-system:deployment/coredns"

  private let reference: String
  private let kind: Kind

  /// - Parameter isSolved: true if the task's goals are met, so that any repair must be complete.
  static func all(in start: Inventory, isSolved: Bool) -> [GuardedSetting] {
    start.objects.sorted { $0.key < $1.key }.flatMap { reference, record in
      var kinds: [Kind] = record.images.map(Kind.image)
      let field: String? = ["nodes": "unschedulable", "services": "type"][record.resource.plural]
      if let field { kinds.append(.field(["spec", field], record.tree[["spec", field]])) }
      if reference == coreDNS, isSolved || record.hasReplicas { kinds.append(.hasReplicas) }
      return kinds.map { GuardedSetting(reference: reference, kind: $0) }
    }
  }

  /// Nil if the setting holds, or its object is gone, which the health guard covers.
  func difference(in inventory: Inventory) -> Difference? {
    guard let record = inventory.objects[reference] else { return nil }
    let shown = { (value: Value?) in value.map { Text(verbatim: $0.flow) } ?? .noSuchField }
    switch kind {
    case .image(let image):
      guard !record.images.contains(image) else { return nil }
      return Difference(
        .object(reference), expected: Text("the image \(image)", "镜像为 \(image)"),
        found: Text(verbatim: record.images.joined(separator: ", ")), value: Text(verbatim: image),
        probe: Difference.Probe(
          command: Evidence.describe(record, shows: "").command, headings: ["Image:"]))
    case .field(let path, let value):
      guard record.tree[path] != value else { return nil }
      let expected: Text = value == nil ? .noValue : shown(value)
      return Difference(
        .object(reference), path: "." + path.joined(separator: "."),
        expected: expected, found: shown(record.tree[path]), value: expected)
    case .hasReplicas:
      guard !record.hasReplicas else { return nil }
      return Difference(
        .object(reference), path: ".spec.replicas", expected: Text("at least 1", "至少 1"),
        found: Text(verbatim: "0"), value: Text("at least 1", "至少 1"))
    }
  }

  /// False if a solution changes the setting or deletes its object.
  func isKept(in solution: Inventory) -> Bool {
    solution.objects[reference] != nil && difference(in: solution) == nil
  }
}

extension Record {
  fileprivate var images: [String] {
    guard let spec = podSpecPath.flatMap({ tree[$0] }) else { return [] }
    return ["initContainers", "containers"].flatMap(spec.list(_:)).map { $0.text("image") }
  }

  fileprivate var hasReplicas: Bool { tree[["spec", "replicas"]] != 0 }
}
