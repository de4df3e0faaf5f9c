import Cluster
import Manifest
import Tree

/// Merges one Compose file or service over another, by the rules of compose-go's override package.
enum ComposeMerge {
  static func merge(_ old: Value, _ new: Value, at path: [String] = []) throws(Halt) -> Value {
    if case .notation(let notation, _)? = ComposeSchema.root[path: path] {
      switch notation {
      case .command: return new
      case .hosts:
        let hosts = ComposeShortSyntax.hosts(old)
        return .array(hosts + ComposeShortSyntax.hosts(new).filter { !hosts.contains($0) })
      case .pairs, .variables:
        var pairs = ComposeShortSyntax.pairs(old)
        for (name, value) in ComposeShortSyntax.pairs(new) { pairs[name] = value }
        return .object(pairs)
      }
    }
    if new.isNull { return old }
    var old = old
    var new = new
    if path.count > 2, path[0] == "services" {
      let key = path.dropFirst(2).joined(separator: ".")
      // These are replaced rather than merged. One logging driver's options do not suit another.
      let changesDriver = old["driver"] != nil && new["driver"] ?? old["driver"] != old["driver"]
      if key == "healthcheck.test" || key.hasPrefix("ulimits.") || key == "logging" && changesDriver
      {
        return new
      }
      old = ComposeCanonicalForm.collection(old, of: key)
      new = ComposeCanonicalForm.collection(new, of: key)
    }
    switch (old, new) {
    case (.object(var members), .object(let others)):
      for (key, value) in others {
        if let member = members[key] {
          members[key] = try merge(member, value, at: path + [key])
        } else {
          members[key] = value
        }
      }
      return .object(members)
    case (.array(let items), .array(let others)): return .array(items + others)
    case (.object, _), (.array, _): throw .failure("cannot override \(path.joined(separator: "."))")
    default: return new
    }
  }

  /// Removes the `!reset` and `!override` tags, and collects the paths whose earlier values they
  /// discard.
  static func removingTags(
    _ value: Value, at path: [String] = [], discarded: inout [[String]]
  ) -> Value? {
    if let items = value.array {
      return .array(items.compactMap { removingTags($0, at: path + ["[]"], discarded: &discarded) })
    }
    guard var members = value.object else { return value }
    if members.count == 1, ComposeYAML.tags.contains(members.names[0]) {
      discarded.append(path)
      return members["!override"].flatMap { removingTags($0, at: path, discarded: &discarded) }
    }
    for (key, member) in members {
      members[key] = removingTags(member, at: path + [key], discarded: &discarded)
    }
    return .object(members)
  }

  // MARK: Duplicates

  /// Deduplicates list items that set the same thing, such as a variable or a mount point. The last
  /// item wins, at the position of the first.
  static func removingDuplicates(_ value: Value, at path: [String] = []) throws(Halt) -> Value {
    if var members = value.object {
      for (key, member) in members where path != [] || key == "services" || key == "networks" {
        members[key] = try removingDuplicates(member, at: path + [key])
      }
      return .object(members)
    }
    guard let items = value.array, path.count > 2, let key = path.last, uniqueLists.contains(key),
      !path.dropFirst(2).contains(where: { $0.hasPrefix("x-") })
    else { return value }
    var result: [Value] = []
    var positions: [String: Int] = [:]
    for (index, item) in items.enumerated() {
      let name = try identity(of: item, in: key, at: path.joined(separator: ".") + ".[\(index)]")
      if let position = positions[name] {
        result[position] = item
      } else {
        positions[name] = result.count
        result.append(item)
      }
    }
    return .array(result)
  }

  private static let uniqueLists: [String] = [
    "additional_contexts", "aliases", "annotations", "args", "cap_add", "cap_drop", "configs",
    "dns", "dns_opt", "dns_search", "env_file", "environment", "expose", "labels",
    "link_local_ips", "links", "ports", "profiles", "secrets", "sysctls", "tags", "tmpfs",
    "volumes",
  ]

  /// The key by which the items of a list count as duplicates. `location` is for error messages.
  private static func identity(
    of item: Value, in list: String, at location: String
  ) throws(Halt) -> String {
    switch (list, item) {
    case ("volumes", .string(let text)):
      return try ComposeShortSyntax.mount(text)["target"]?.string ?? ""
    case ("volumes", .object):
      if let target = item["target"]?.string { return target }
      throw .failure("service volume \(location) is missing a mount target")
    case ("ports", .object):
      guard let target = item["target"] else {
        throw .failure("service ports \(location) is missing a target port")
      }
      return [
        item["host_ip"] ?? "0.0.0.0", item["published"] ?? "", target, item["protocol"] ?? "tcp",
      ]
      .map(\.scalarText).joined(separator: " ")
    case ("secrets", _), ("configs", _):
      let directory = list == "secrets" ? "/run/secrets/" : "/"
      return item["target"]?.scalarText ?? directory + (item["source"] ?? item).scalarText
    case ("env_file", _): return (item["path"] ?? item).scalarText
    case ("volumes", _), ("ports", _), ("expose", _): return item.scalarText
    case (_, .string(let text)): return RunFlags.splitAssignment(text).0
    default:
      throw .failure("\(location): unexpected type \(item.int == nil ? item.goType : "int")")
    }
  }
}
