import Resources
import Tree

extension Dockerfile {
  /// The warnings of the build checks that need only the file's text (`frontend/dockerfile/linter`
  /// of moby/buildkit).
  var warnings: [String] {
    let skipped = (directives["check"] ?? "").split(separator: ";").map { $0.trimmed }
      .filter { $0.hasPrefix("skip=") }.flatMap { $0.dropFirst(5).split(separator: ",") }
      .map(\.trimmed)
    var found: [(line: Int, text: String)] = []
    func warn(_ rule: String, _ text: String, _ line: Int) {
      if skipped.contains(rule) || skipped.contains("all") { return }
      found.append((line, "\(rule): \(text) (line \(line))"))
    }
    for line in emptyContinuations { warn("NoEmptyContinuation", "Empty continuation line", line) }
    let lowercase = instructions.count { $0.keyword == $0.name.lowercased() }
    let isLowercase = lowercase > instructions.count { $0.keyword == $0.name }
    // The line of each instruction's latest use in the current stage.
    var seen: [String: Int] = [:]
    for step in instructions {
      let line = step.lines.lowerBound
      if step.keyword != (isLowercase ? step.name.lowercased() : step.name) {
        warn(
          "ConsistentInstructionCasing",
          "Command '\(step.keyword)' should match the case of the command majority (\(isLowercase ? "lowercase" : "uppercase"))",
          line)
      }
      if step.name == "FROM" { seen = [:] }
      if ["CMD", "ENTRYPOINT", "HEALTHCHECK"].contains(step.name), let earlier = seen[step.name] {
        warn(
          "MultipleInstructionsDisallowed",
          "Multiple \(step.name) instructions should not be used in the same stage because only the last one will be used",
          earlier)
      }
      for (rule, text) in Self.warnings(of: step, after: seen) { warn(rule, text, line) }
      seen[step.name] = line
    }
    return found.map(\.text)
  }

  private static func warnings(
    of step: DockerfileInstruction, after seen: [String: Int]
  ) -> [(rule: String, text: String)] {
    var found: [(rule: String, text: String)] = []
    let name = step.name
    if name == "FROM", step.list.count == 3 {
      let asKeyword = step.list[1]
      let stage = step.list[2]
      if stage != stage.lowercased() {
        found.append(("StageNameCasing", "Stage name '\(stage)' should be lowercase"))
      }
      if step.keyword == "FROM" && asKeyword != "AS" || step.keyword == "from" && asKeyword != "as"
      {
        found.append(
          ("FromAsCasing", "'\(asKeyword)' and '\(step.keyword)' keywords' casing do not match"))
      }
    }
    if name == "CMD" || name == "ENTRYPOINT", step.json == nil, seen["SHELL"] == nil {
      found.append(
        (
          "JSONArgsRecommended",
          "JSON arguments recommended for \(name) to prevent unintended behavior related to OS signals"
        ))
    }
    if name == "MAINTAINER" {
      found.append(
        ("MaintainerDeprecated", "Maintainer instruction is deprecated in favor of using label"))
    }
    if name == "ENV" || name == "LABEL", step.isLegacyPair {
      found.append(
        (
          "LegacyKeyValueFormat",
          "\"\(name) key=value\" should be used instead of legacy \"\(name) key value\" format"
        ))
    }
    if name == "ENV" || name == "ARG" {
      let keys =
        name == "ENV" ? step.pairs.map(\.0) : step.words.map { RunFlags.splitAssignment($0).0 }
      for key in keys where isSensitive(key) {
        found.append(
          (
            "SecretsUsedInArgOrEnv",
            "Do not use ARG or ENV instructions for sensitive data (\(name) \(quoted(key)))"
          ))
      }
    }
    return found
  }

  private static func isSensitive(_ name: String) -> Bool {
    let words = name.lowercased().split(separator: "_")
    let sensitive: [Substring] = [
      "apikey", "auth", "credential", "credentials", "key", "password", "pword", "passwd", "secret",
      "token",
    ]
    return words.contains(where: sensitive.contains) && !words.contains("public")
  }
}
