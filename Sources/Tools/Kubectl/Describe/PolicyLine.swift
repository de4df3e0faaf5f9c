import Tree

/// One row of an RBAC rules table: a resource or non-resource URL, with its verbs.
struct PolicyLine {
  private var group = ""
  private var resource = ""
  private var url = ""
  private var name = ""
  private var verbs: [String]

  /// Converts rules to rows, merging the verbs for the same resource. Rows are sorted like the Go
  /// string form of a rule.
  static func lines(of rules: [Value]) -> [PolicyLine] {
    var found: [PolicyLine] = []
    for line in rules.flatMap(expanded) {
      if line.url.isEmpty, let index = found.firstIndex(where: { $0.hasSameResource(line) }) {
        for verb in line.verbs where !found[index].verbs.contains(verb) {
          found[index].verbs.append(verb)
        }
      } else {
        found.append(line)
      }
    }
    let keys = found.map(\.sortKey)
    let order = found.indices.sorted {
      keys[$0] == keys[$1] ? $0 < $1 : keys[$0].precedes(keys[$1])
    }
    return order.map { found[$0] }
  }

  /// Expands a rule into one row for each combination of group, resource and name, and for each
  /// URL.
  private static func expanded(_ rule: Value) -> [PolicyLine] {
    let verbs = rule.texts("verbs")
    var lines: [PolicyLine] = []
    for group in rule.texts("apiGroups") {
      for resource in rule.texts("resources") {
        let names = rule.texts("resourceNames")
        for name in names.isEmpty ? [""] : names {
          var line = PolicyLine(verbs: verbs)
          line.group = group
          line.resource = resource
          line.name = name
          lines.append(line)
        }
      }
    }
    for url in rule.texts("nonResourceURLs") {
      var line = PolicyLine(verbs: verbs)
      line.url = url
      lines.append(line)
    }
    return lines
  }

  private init(verbs: [String]) { self.verbs = verbs }

  private func hasSameResource(_ other: PolicyLine) -> Bool {
    group == other.group && resource == other.resource && url == other.url && name == other.name
  }

  private var sortKey: String {
    "\(verbs.joined(separator: " "))],APIGroups:[\(group)],Resources:[\(resource)],ResourceNames:[\(name)],NonResourceURLs:[\(url)],"
  }

  /// The resource, as in `pods.GROUP/log`, then the URL, name and verbs in brackets.
  var cells: [String] {
    let parts = resource.split(separator: "/", maxSplits: 1)
    var title = String(parts.first ?? "")
    if !group.isEmpty { title += "." + group }
    if parts.count == 2 { title += "/" + parts[1] }
    return [title, "[\(url)]", "[\(name)]", "[\(verbs.joined(separator: " "))]"]
  }
}
