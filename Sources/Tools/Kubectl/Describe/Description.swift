import Cluster
import Tree

/// Builds the output of `kubectl describe`. Tabs separate the cells of a line, and `text` aligns
/// them. Each level indents by two spaces.
///
/// The extensions describe the parts that several kinds share, such as containers and volumes.
struct Description {
  private var raw = ""
  /// The current time in Unix seconds, for computing ages.
  let now: Int64
  /// kubectl's release.
  let release: Release

  init(now: Int64, release: Release = .defaultRelease) {
    self.now = now
    self.release = release
  }

  var text: String { TabWriter.text(raw) }

  /// The text with its tabs, as `rollout history` prints it.
  var unaligned: String { raw }

  mutating func line(_ text: String, level: Int = 0) {
    raw += String(repeating: "  ", count: level) + text + "\n"
  }

  /// `Name:<tab>value`.
  mutating func field(_ name: String, _ value: String, level: Int = 0) {
    line("\(name):\t\(value)", level: level)
  }

  /// Adds a field unless its value is empty.
  mutating func optional(_ name: String, _ value: String, level: Int = 0) {
    if !value.isEmpty { field(name, value, level: level) }
  }

  /// Starts a new block, whose column widths are independent of the lines above.
  mutating func flush() { raw += "\u{0C}" }

  /// Adds a field with one value on each line.
  mutating func lines(_ name: String, _ values: [String], level: Int = 0) {
    field(name, values.first ?? "<none>", level: level)
    for value in values.dropFirst() { line("\t\(value)", level: level) }
  }

  func age(_ time: String) -> String { Age.text(time, now) }

  // MARK: Fields common to many kinds

  mutating func nameAndNamespace(_ tree: Value) {
    field("Name", tree.name)
    field("Namespace", tree.text("metadata", "namespace"))
  }

  mutating func labels(_ labels: Fields, _ name: String = "Labels", level: Int = 0) {
    lines(name, labels.map { "\($0.key)=\($0.value.goPrinted)" }, level: level)
  }

  mutating func labelsAndAnnotations(_ tree: Value) {
    labels(tree.members("metadata", "labels"))
    annotations(tree.members("metadata", "annotations"))
  }

  /// Adds annotations, truncating long lines and omitting the last-applied configuration.
  mutating func annotations(_ annotations: Fields, level: Int = 0) {
    let longest = 140
    var values: [String] = []
    for (key, value) in annotations
    where key != "kubectl.kubernetes.io/last-applied-configuration" {
      var text = value.goPrinted
      if text.hasSuffix("\n") { text.removeLast() }
      if text.utf8.count + key.utf8.count + 2 > longest || text.contains("\n") {
        values.append(key + ":")
        for part in text.split(separator: "\n", omittingEmptySubsequences: false) {
          let isLong = part.utf8.count > longest - 2
          values.append("  " + (isLong ? part.prefix(longest - 2) + "..." : part))
        }
      } else {
        values.append("\(key): \(text)")
      }
    }
    lines("Annotations", values, level: level)
  }

  /// Adds the `Controlled By` field, from the controller owner reference.
  mutating func controller(_ tree: Value) {
    for owner in tree.items("metadata", "ownerReferences") where owner.bool("controller") {
      field("Controlled By", "\(owner.text("kind"))/\(owner.text("name"))")
    }
  }

  /// Adds a table of conditions with their reasons, as for a Deployment.
  mutating func conditions(_ conditions: [Value]) {
    if conditions.isEmpty { return }
    line("Conditions:")
    line("Type\tStatus\tReason", level: 1)
    line("----\t------\t------", level: 1)
    for condition in conditions {
      line(
        "\(condition.text("type")) \t\(condition.text("status"))\t\(condition.text("reason"))",
        level: 1)
    }
  }

  /// Conditions with their times.
  /// - Parameter checked: `Probe` for `lastProbeTime`, or `Heartbeat` for `lastHeartbeatTime`.
  mutating func conditions(of tree: Value, checked: String) {
    let conditions: [Value] = tree.items("status", "conditions")
    if conditions.isEmpty { return }
    line("Conditions:")
    line("Type\tStatus\tLast\(checked)Time\tLastTransitionTime\tReason\tMessage", level: 1)
    line("----\t------\t-----------------\t------------------\t------\t-------", level: 1)
    for condition in conditions {
      let cells: [String] = [
        condition.text("type"), condition.text("status"),
        Age.date(condition.text("last\(checked)Time")),
        Age.date(condition.text("lastTransitionTime")), condition.text("reason"),
      ]
      line(cells.map { $0 + " \t" }.joined() + condition.text("message"), level: 1)
    }
  }

  /// `Terminating (lasts …)` or the phase.
  mutating func phase(_ tree: Value) {
    let deletion = tree.text("metadata", "deletionTimestamp")
    field(
      "Status",
      deletion.isEmpty ? tree.text("status", "phase") : "Terminating (lasts \(age(deletion)))")
  }
}
