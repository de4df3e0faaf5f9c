import CourseFormat
import Judging

/// Decodes a step with `kind: task` from its YAML. A task is judged either by `checks` or by a
/// `verify` script. `others` are alternative solutions, and `attempts` are wrong ones, each with
/// the hint that it `draws`.
extension Task {
  init(_ entry: Entry, isGuarded: Bool) throws(LessonProblem) {
    policy = try TaskPolicy([entry], isGuarded: isGuarded)
    script = try entry["verify"]?.string()
    goals = script == nil ? try Goal.list(entry.required("checks")) : []
    if goals.isEmpty, script == nil { try entry.report("a task needs at least one check") }
    for name in ["checks", "others", "attempts"] where script != nil {
      try entry[name]?.report("cannot be combined with verify")
    }
    solution = try (script == nil ? entry.required("solution") : entry["solution"])?.lines() ?? []
    alternativeSolutions =
      try entry["others"]?.list().mapping { item throws(LessonProblem) in try item.lines() } ?? []
    let hints = try entry["hints"]?.list().mapping(Hint.init) ?? []
    self.hints = hints
    attempts =
      try entry["attempts"]?.list().mapping { item throws(LessonProblem) in
        try item.only("lines", "draws")
        let draws = try item.required("draws").identifier()
        guard hints.contains(where: { $0.id == draws }) else {
          throw item.problem("draws refers to the unknown hint \(draws)")
        }
        return Attempt(
          lines: try item.required("lines").lines(), expectedHint: draws, line: item.line)
      } ?? []
  }
}

extension Task.Hint {
  fileprivate init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("id", "when", "prompt", "free")
    id = try entry.required("id").identifier()
    when = try Check.list(entry["when"])
    isPrompt = try entry["prompt"]?.flag() ?? false
    isFree = try entry["free"]?.flag() ?? false
  }
}
