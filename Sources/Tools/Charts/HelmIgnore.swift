import Patterns
import Tree

/// The rules of a `.helmignore` file.
package struct HelmIgnore {
  private struct Rule {
    var pattern: PathPattern
    var isNegated: Bool
    var needsFolder: Bool
    var matchesWholePath: Bool
  }

  private static let maximumCount: Int = 500

  private var rules: [Rule] = []

  package init(_ text: String) throws(ChartFailure) {
    for line in text.withoutByteOrderMark.components("\n") + ["templates/.?*"] {
      var rule: Substring = line.trimmed[...]
      if rule.isEmpty || rule.hasPrefix("#") { continue }
      if rule.contains("**") { throw .helm("double-star (**) syntax is not supported") }
      let isNegated: Bool = rule.hasPrefix("!")
      let needsFolder: Bool = rule.hasSuffix("/")
      rule = rule.dropFirst(isNegated ? 1 : 0).dropLast(needsFolder ? 1 : 0)
      guard rule.unicodeScalars.count <= PathPattern.limit.count else {
        throw .helm(PathPattern.limit.text.english)
      }
      guard let pattern = PathPattern(filepath: String(rule.trimmingPrefix("/"))) else {
        throw .helm("syntax error in pattern")
      }
      guard rules.count <= Self.maximumCount else {
        throw .notSimulated("more than \(Self.maximumCount) rules in .helmignore")
      }
      rules.append(
        Rule(
          pattern: pattern, isNegated: isNegated, needsFolder: needsFolder,
          matchesWholePath: rule.contains("/")))
    }
  }

  /// The files that are not ignored and not in an ignored folder.
  func kept(_ files: [ChartFile]) -> [ChartFile] {
    var folders: [String: Bool] = [:]
    return files.filter { file in
      var folder: String = ""
      for name in file.path.components("/").dropLast() {
        folder += (folder.isEmpty ? "" : "/") + name
        let isIgnored: Bool = folders[folder] ?? ignores(folder, isFolder: true)
        folders[folder] = isIgnored
        if isIgnored { return false }
      }
      return !ignores(file.path, isFolder: false)
    }
  }

  /// In Helm, a negated rule ignores everything that it does not match.
  package func ignores(_ path: String, isFolder: Bool) -> Bool {
    let name: String = path.baseName
    return rules.contains { rule in
      let matches: Bool =
        (isFolder || !rule.needsFolder) && rule.pattern.matches(rule.matchesWholePath ? path : name)
      return matches != rule.isNegated
    }
  }
}
