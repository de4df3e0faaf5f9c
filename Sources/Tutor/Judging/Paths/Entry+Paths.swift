import CourseFormat
import Messages
import Narration
import Resources

/// Validates an author's paths and patterns against the schemas of built-in kinds. Only
/// `kubestep check` has a log for the mistakes, so a lesson that has one still loads.
extension Entry {
  /// Validates the `path`, `matches` and `except` of a check.
  ///
  /// - Parameter isResolved: true if the check reads objects through `Console.resolved`.
  func validatePaths(of subject: CheckSubject, isResolved: Bool) {
    guard file.log != nil else { return }
    let root = SchemaCursor([subject.shape], isResolved: isResolved)
    if self["unchanged"] != nil {
      for item in self["except"]?.items ?? [] { item.validateException(from: root) }
    }
    var end: SchemaCursor = root
    if let path = self["path"], let text = path.value.string {
      end = path.logging { () throws(PathError) in try root.following(CheckPath(text)) }
    }
    if case .objects = subject { end = end.list }
    self["matches"]?.validatePattern(at: end)
  }

  /// Validates the `path` of an event.
  package func validateEventPath() {
    guard let log = file.log, let path = self["path"], let text = path.value.string else { return }
    guard !CheckPath.isQuery(text) else {
      let message = Text(
        "an event's path can have only field names and indexes", "事件的路径只能包含字段名和下标")
      return log.add(pathMistake: message, at: path)
    }
    let root = SchemaCursor([.object(value.text("kind"))])
    _ = path.logging { () throws(PathError) in try root.following(PathStep.all(in: text)) }
  }

  /// Validates the paths in a command line.
  func validateCommand() {
    guard let log = file.log, let line = value.string else { return }
    for text in KubectlRead.pathMistakes(in: line) { log.add(pathMistake: text, at: self) }
  }

  /// A wildcard can stand for any number of steps, so only the steps before the first are known.
  private func validateException(from root: SchemaCursor) {
    let text: String = value.string ?? ""
    var steps: [PathStep] = PathStep.all(in: String(text.prefix { $0 != "*" }))
    if let star = text.firstIndex(of: "*"), text[..<star].last != "." {
      if case .field(let name)? = steps.popLast(), name.last == "[" {
        steps += PathStep.all(in: String(name.dropLast()).replacing(".", with: "\\."))
      }
    }
    _ = logging { () throws(PathError) in try root.following(steps) }
  }

  private func validatePattern(at cursor: SchemaCursor) {
    // A list also matches a container's `env`, which is a mapping.
    for item in items { item.validatePattern(at: cursor.children) }
    for (name, member) in members {
      switch name {
      case "$not", "$only": member.validatePattern(at: cursor)
      case "$anyOf", "$allOf": for item in member.items { item.validatePattern(at: cursor) }
      case "$every": member.validatePattern(at: cursor.children)
      case _ where name.hasPrefix("$"): continue
      default:
        member.validatePattern(
          at: member.logging { () throws(PathError) in try cursor.field(name) })
      }
    }
  }

  /// The result of `move`. After a mistake, nothing further is validated.
  private func logging(_ move: () throws(PathError) -> SchemaCursor) -> SchemaCursor {
    do { return try move() } catch {
      file.log?.add(pathMistake: error.text, at: self)
      return .anything
    }
  }
}
