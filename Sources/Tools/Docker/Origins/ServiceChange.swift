import Cluster
import Messages
import Tree

/// The first difference between two definitions of a Compose service that makes `up` re-create its
/// containers.
struct ServiceChange {
  /// The keys that are not part of a container's configuration hash.
  static let ignoredKeys: [String] = ["build", "pull_policy", "scale", "depends_on", "profiles"]

  /// The key path of the difference within the service.
  let path: [String]
  let old: Value?
  let new: Value?

  /// Descends through the mappings to the first value that differs. Returns nil if none does.
  init?(from old: Value?, to new: Value?, at path: [String] = []) {
    guard old != new, path != ["deploy", "replicas"], !Self.ignoredKeys.contains(path.first ?? "")
    else { return nil }
    // Stop at a scalar or list. Joining or leaving a network is a change of `networks` as a whole.
    guard let before = (old ?? [:]).object, let after = (new ?? [:]).object,
      path != ["networks"] || before.names == after.names
    else {
      self.path = path
      self.old = old
      self.new = new
      return
    }
    let changes = (after.names + before.names).lazy.compactMap {
      ServiceChange(from: before[$0], to: after[$0], at: path + [$0])
    }
    guard let first = changes.first else { return nil }
    self = first
  }

  var variable: String? { path.count == 2 && path[0] == "environment" ? path[1] : nil }
  var name: String { variable ?? path.joined(separator: ".") }
  var setting: Setting { variable.map(Setting.variable) ?? .field(name) }

  /// A description of the change, such as `MODE changed from quiet to loud`.
  var clause: Text {
    func text(_ value: Value?, _ other: Value?) -> String {
      value.map { Self.shown($0, without: other).concealed(asValueOf: variable ?? "") } ?? ""
    }
    return switch (text(old, new), text(new, old)) {
    case (let before, let after) where before == after: Text("\(name) changed", "\(name) 变了")
    case ("", let after): Text("\(name): \(after) was added", "\(name): \(after) 是新增的")
    case (let before, ""): Text("\(name): \(before) was removed", "\(name): \(before) 已被删除")
    case (let before, let after):
      Text("\(name) changed from \(before) to \(after)", "\(name) 从 \(before) 改成了 \(after)")
    }
  }

  /// Formats a canonical value in short syntax, omitting the ports and mounts that `other` also
  /// has.
  static func shown(_ value: Value, without other: Value? = nil) -> String {
    if let items = value.array {
      return items.filter { $0.object == nil || other?.array?.contains($0) != true }.map {
        shown($0)
      }
      .joined(separator: " ").clipped(to: 60)
    }
    guard let members = value.object else {
      return value.isNull ? "" : value.scalarText.clipped(to: 60)
    }
    let parts: [String] = ["host_ip", "published", "source", "target"].compactMap {
      members[$0]?.scalarText.fromHome
    }
    if parts.isEmpty { return members.names.joined(separator: ", ") }
    return parts.joined(separator: ":") + (members["read_only"] == true ? ":ro" : "")
  }
}
