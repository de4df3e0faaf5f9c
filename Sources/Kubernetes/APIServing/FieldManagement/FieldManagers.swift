import Resources
import Tree

/// The parsed `managedFields` of one object.
struct FieldManagers {
  /// One entry of `managedFields`: the fields that a manager owns through one operation and
  /// subresource.
  struct Manager: Hashable {
    var name: String
    var isApply: Bool
    var apiVersion: String
    var subresource = ""
    var time: Time?
    var fields = FieldSet()

    /// True if both identify the same entry. The API version matters only for updates, not for
    /// applies.
    func isSame(_ other: Manager) -> Bool {
      name == other.name && isApply == other.isApply && subresource == other.subresource
        && (isApply || apiVersion == other.apiVersion)
    }

    /// The manager's description in a conflict message.
    var text: String {
      let suffix = subresource.isEmpty ? "" : " with subresource \(quoted(subresource))"
      return quoted(name) + suffix + (isApply ? "" : " using \(apiVersion)")
    }
  }

  var all: [Manager]

  init(_ metadata: Metadata) {
    all = metadata.managedFields.map { entry in
      Manager(
        name: entry.manager, isApply: entry.operation == "Apply", apiVersion: entry.apiVersion,
        subresource: entry.subresource, time: entry.time,
        fields: FieldSet(fieldsV1: entry.fieldsV1))
    }
  }

  var isEmpty: Bool { all.isEmpty }

  func index(of manager: Manager) -> Int? { all.firstIndex { $0.isSame(manager) } }

  /// All managed fields, leaving out one manager's entry.
  func fields(without manager: Manager? = nil) -> FieldSet {
    all.reduce(FieldSet()) { union, next in
      if let manager, next.isSame(manager) { return union }
      return union.union(next.fields)
    }
  }

  /// The other managers that own any of the written fields, each with those fields.
  func conflicts(of manager: Manager, _ written: FieldSet) -> [(manager: Manager, fields: FieldSet)]
  {
    all.compactMap { other in
      if other.isSame(manager) { return nil }
      let shared = other.fields.intersection(written)
      return shared.isEmpty ? nil : (other, shared)
    }
  }

  /// Records a write: the manager now owns `fields`, and other managers lose the fields that the
  /// write changed or removed.
  mutating func record(
    _ manager: Manager, _ fields: FieldSet, _ change: FieldComparison, at time: Time?
  ) {
    for index in all.indices where !all[index].isSame(manager) {
      all[index].fields = all[index].fields.subtracting(change.written).subtracting(change.removed)
    }
    if let position = index(of: manager) {
      if all[position].fields != fields || all[position].apiVersion != manager.apiVersion {
        all[position].time = time
      }
      all[position].fields = fields
      all[position].apiVersion = manager.apiVersion
    } else {
      var new = manager
      new.time = time
      new.fields = fields
      all.append(new)
    }
    all.removeAll { $0.fields.isEmpty }
  }

  /// The entries of `managedFields`: applies before updates, then by time and name.
  var entries: [ManagedFieldsEntry] {
    all.sorted { left, right in
      if left.isApply != right.isApply { return left.isApply }
      if left.time != right.time {
        return (left.time?.unixSeconds ?? 0) < (right.time?.unixSeconds ?? 0)
      }
      return left.name == right.name
        ? left.subresource.precedes(right.subresource) : left.name.precedes(right.name)
    }.map { manager in
      var entry = ManagedFieldsEntry()
      entry.manager = manager.name
      entry.operation = manager.isApply ? "Apply" : "Update"
      entry.apiVersion = manager.apiVersion
      entry.time = manager.time
      entry.fieldsType = "FieldsV1"
      entry.fieldsV1 = manager.fields.value
      entry.subresource = manager.subresource
      return entry
    }
  }
}
