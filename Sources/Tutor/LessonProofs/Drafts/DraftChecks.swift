import Cluster
import Console
import CourseFormat
import Judging
import Messages
import Store
import Tree

/// Derives a task's checks from what one command changed.
///
/// `LessonDraft` calls this when it turns a sandbox session into a lesson. A check is built as the
/// YAML that an author would write (see docs/reference/lesson-files.md):
/// - `object` with `matches` or `exists` tests a stored object. `$count` and `$exists` are
/// operators in a `matches` pattern.
/// - `happened` tests that a write to the API server occurred.
/// - `output` and `lines` test a command's output and its number of lines. `not` negates.
struct DraftChecks {
  /// The commands whose output is compared to detect a change in Docker.
  private static let listings: [String] = [
    "docker ps -a --format '{{.Names}} {{.State}}'",
    "docker images --format '{{.Repository}}:{{.Tag}}'",
    "docker volume ls -q", "docker network ls --format '{{.Name}}'",
  ]

  let line: String
  let before: Console
  let after: Console

  /// Up to four checks that fail before the command and pass after it. Empty if the command changed
  /// no Kubernetes or Docker object.
  var checks: [Value] {
    var seen: Set<Value> = []
    let useful: [Value] = (objectChecks + containerChecks + dockerChecks).filter { candidate in
      guard seen.insert(candidate).inserted,
        let check = try? Check(DataFile("", text: candidate.json()).root)
      else { return false }
      return ![check].allHold(in: JudgedState(before)) && [check].allHold(in: JudgedState(after))
    }
    return Array(useful.prefix(4))
  }

  /// Checks for the objects that the command itself wrote, excluding writes by controllers.
  private var objectChecks: [Value] {
    let world: World = after.world
    return stride(from: before.eventCount, to: after.eventCount, by: 1).flatMap {
      number -> [Value] in
      // A response to a process means that the command sent the request. That request is the
      // response's cause, and its journal entry lists the store revisions that it wrote.
      guard let response = world.journal[number],
        case .response(_, .process, _) = response.signal.body,
        let entry = response.cause.flatMap({ world.journal[$0] })
      else { return [] }
      return entry.revisions.compactMap(world.api.store.change).compactMap {
        check(of: $0, in: world)
      }
    }
  }

  private func check(of change: Change, in world: World) -> Value? {
    guard let record = change.new ?? change.old else { return nil }
    let kind: String = world.api.type(change.kind).resource.singular
    let scope: String = ["", "default"].contains(record.namespace) ? "" : record.namespace + ":"
    let name: String = "\(scope)\(kind)/\(record.name)"
    let isDeleted: Bool = change.new == nil || record.tree["metadata"]?["deletionTimestamp"] != nil
    // A generated name differs with each seed, so find the write by the object's labels.
    if let selector = (change.old ?? record).tree.generatedSelector {
      var write: Value = ["selector": .string(selector)]
      write[isDeleted ? "deleted" : "changed"] = .string(scope + kind)
      return ["happened": [write]]
    }
    if isDeleted {
      // If the object is still terminating or was recreated, only the deletion can be checked.
      return after.record(name) == nil
        ? ["object": .string(name), "exists": false] : ["happened": [["deleted": .string(name)]]]
    }
    var check: Value = ["object": .string(name)]
    // Require the changed fields of an updated object, or the main fields of a new one.
    check["matches"] =
      change.old.map { Self.difference(from: $0.tree, to: record.tree) }
      ?? Self.essentials(of: record.tree)
    return check
  }

  /// The fields of a new object that a task usually states.
  private static func essentials(of value: Value) -> Value? {
    if let items = value.array?.compactMap(essentials) {
      return items.isEmpty ? nil : .array(items)
    }
    var result: Value = .emptyObject
    for name in ["replicas", "image", "port", "schedule", "data", "rules"]
    where value["kind"] != "Secret" { result[name] = value[name] }
    for name in ["spec", "template", "containers", "ports"] {
      result[name] = value[name].flatMap(essentials)
    }
    return result == .emptyObject ? nil : result
  }

  /// A pattern with the fields that changed, apart from those that depend on time or the seed.
  private static func difference(from old: Value?, to new: Value?) -> Value? {
    guard old != new else { return nil }
    if let items = new?.array {
      let earlier: [Value] = old?.array ?? []
      // A pattern ignores extra items, so a list that shrank is checked by its length.
      guard items.count >= earlier.count else { return ["$count": .int(Int64(items.count))] }
      // Compare items by position if the length is the same. If the list grew, require all items.
      let changed: [Value] = items.indices.compactMap {
        difference(from: items.count == earlier.count ? earlier[$0] : nil, to: items[$0])
      }
      return changed.isEmpty ? nil : .array(changed)
    }
    guard let fields = new?.object else { return new ?? .null }
    let ignored: [String] = [
      "status", "resourceVersion", "generation", "managedFields", "nodePort", "timeAdded",
      "kubectl.kubernetes.io/last-applied-configuration",
    ]
    var result = Fields()
    for name in fields.names + (old?.object?.names ?? []) where !ignored.contains(name) {
      guard let changed = difference(from: old?[name], to: fields[name]) else { continue }
      result[name] = name.hasSuffix("/restartedAt") ? ["$exists": true] : changed
    }
    return result.isEmpty ? nil : .object(result)
  }

  /// Checks for the image, fixed ports and named volumes of the containers that the command names.
  private var containerChecks: [Value] {
    guard line.contains("docker") else { return [] }
    return ["Image", "Ports", "Mounts"].flatMap { column -> [Value] in
      let command: String = "docker ps -a --no-trunc --format '{{.Names}} {{.\(column)}}'"
      return JudgedState(after).output(of: command).out.split(separator: "\n").compactMap { row in
        let words: [Substring] = row.split(separator: " ")
        guard words.count > 1, line.contains(words[0]) else { return nil }
        // `0.0.0.0:8080->80/tcp` comes from `8080:80`.
        let argument: String =
          column == "Ports"
          ? String(words[1].drop { $0 != ":" }.dropFirst().prefix { $0 != "/" }).replacing(
            "->", with: ":")
          : String(words[1])
        guard !argument.isEmpty, line.contains(argument) else { return nil }
        return ["output": .string(command), "contains": .string(String(row))]
      }
    }
  }

  /// Checks for the rows that the command added to, or else removed from, each Docker listing.
  private var dockerChecks: [Value] {
    guard line.contains("docker") else { return [] }
    return Self.listings.flatMap { command -> [Value] in
      let rows = { (console: Console) in
        JudgedState(console).output(of: command).out.split(separator: "\n")
      }
      let old: [Substring] = rows(before)
      let new: [Substring] = rows(after)
      // A name that the command does not mention was generated.
      let isNamed = { (row: Substring) in line.contains(row.prefix { $0 != " " && $0 != ":" }) }
      let check = { (row: Substring) -> Value in
        ["output": .string(command), "contains": .string(String(row))]
      }
      let added: [Value] = new.filter { !old.contains($0) && isNamed($0) }.map(check)
      let removed: [Value] = old.filter { !new.contains($0) && isNamed($0) }.map {
        ["not": [check($0)]]
      }
      if !added.isEmpty { return added }
      if !removed.isEmpty { return removed }
      // Fall back to the number of rows. `checks` drops this if the number did not change.
      let count: Value = ["lines": .string(command), "equals": .int(Int64(new.count))]
      return [count]
    }
  }
}

extension DraftChecks {
  /// Describes a generated check as a goal for the learner.
  static func goal(of check: Value) -> Text {
    let write: Value = check["happened"]?[0] ?? .null
    if let name = (write["deleted"] ?? write["changed"])?.string {
      let subject: String = code(name) + (write["selector"]?.string.map { " (\(code($0)))" } ?? "")
      return write["deleted"] == nil
        ? Text("You have changed \(subject).", "已修改 \(subject)。")
        : Text("You have deleted \(subject).", "已删除 \(subject)。")
    }
    if let name = check["object"]?.string.map(code) {
      if check["exists"] == false { return Text("\(name) no longer exists.", "\(name) 已不存在。") }
      guard let fields = check["matches"].map({ settings(in: $0, named: "") }) else {
        return Text("\(name) exists.", "\(name) 存在。")
      }
      return Text(
        "\(name) has \(fields.map(\.english).joined(separator: ", ")).",
        "\(name) 满足：\(fields.map(\.chinese).joined(separator: "、"))。")
    }
    if let line = check["typed"]?.string.map(code) {
      return Text("You have run \(line).", "已运行 \(line)。")
    }
    let listing: Value = check["not"]?[0] ?? check
    let command: String = code(
      String(
        (listing["output"] ?? listing["lines"])?.string?.split(separator: " --format").first ?? ""))
    guard let row = listing["contains"]?.string.map(code) else {
      let count: String = listing["equals"]?.brief ?? ""
      return Text("The number of entries in \(command) is \(count).", "\(command) 列出 \(count) 项。")
    }
    return check["not"] == nil
      ? Text("\(command) lists \(row).", "\(command) 列出 \(row)。")
      : Text("\(command) no longer lists \(row).", "\(command) 不再列出 \(row)。")
  }

  /// Describes each innermost field of a `matches` pattern, such as `replicas: 3`.
  private static func settings(in pattern: Value, named name: String) -> [Text] {
    if pattern["$exists"] != nil { return [Text(code(name), "有 " + code(name))] }
    if let count = pattern["$count"]?.brief {
      return [Text("\(count) \(code(name))", "\(code(name)) 有 \(count) 项")]
    }
    switch pattern {
    case .object(let fields): return fields.flatMap { settings(in: $0.value, named: $0.key) }
    case .array(let items): return items.flatMap { settings(in: $0, named: name) }
    case .null: return [Text("no " + code(name), "没有 " + code(name))]
    default:
      let setting: String = code("\(name): \(pattern.brief)")
      return [Text(setting, setting)]
    }
  }

  private static func code(_ text: String) -> String {
    "`" + text.squeezed.replacing("`", with: "'") + "`"
  }
}
