import Cluster
import Console
import Explanations
import Messages
import Tree

/// Why a check fails.
package struct CheckCause: Sendable {
  /// The cause and the fix, each on a line, in the console's language.
  package let text: String
  /// Nil if the object just does not exist.
  package var answer: Answer?

  /// The commands that the fix may mention.
  package var commands: [String] { answer?.chain.compactMap(\.fixCommand) ?? [] }
}

extension Check.Scene {
  package func cause(ofFailing checks: [Check]) -> CheckCause? {
    for check in checks {
      var cache: Check.OutputCache = [:]
      guard ![check].allHold(in: self, &cache) else { continue }
      if let found = cause(ofFailing: check, line: cache.keys.min()) { return found }
    }
    return nil
  }

  /// - Parameter line: the command that the check ran.
  private func cause(ofFailing check: Check, line: String?) -> CheckCause? {
    switch check {
    case .output, .lines, .state(.matches(.output, _, _, _), _):
      return line.flatMap { cause(ofLine: $0) }
    case .state(.matches(.request(_, let source, _), _, _, _), _):
      if let line { return cause(ofLine: line) }
      return source.flatMap { cause(about: $0, failsStatus: true) }
    case .state(.rolledOut(let name, _), _), .state(.matches(.backends(let name), _, _, _), _):
      return cause(about: name, failsStatus: true)
    case .object(let name, let path, _):
      return cause(about: name, failsStatus: path?.hasPrefix(".status") == true)
    case .state(.matches(.object(let name), let path, let pattern, _), _):
      let failsStatus: Bool =
        path?.hasPrefix(".status") ?? pattern.rejectsStatus(of: console.tree(of: name))
      return cause(about: name, failsStatus: failsStatus)
    case .state(.matches(.objects(let selection), nil, let pattern, _), _):
      for record in console.records(selection) ?? [] where pattern.rejectsStatus(of: record.tree) {
        let name: String = "\(record.namespace):\(selection.kind)/\(record.name)"
        if let found = cause(about: [name]) { return found }
      }
      return nil
    case .state(.matches(.containers(let name, _, _, _), _, _, _), _): return absence(of: name)
    default: return nil
    }
  }

  /// An object's fault explains its status, but not a spec that differs from what the task asks for.
  private func cause(about name: String, failsStatus: Bool) -> CheckCause? {
    absence(of: name) ?? (failsStatus ? cause(about: [name]) : nil)
  }

  package func cause(about words: [String]) -> CheckCause? {
    console.snapshot.cause(about: words).map(cause(in:))
  }

  private func cause(in answer: Answer) -> CheckCause {
    CheckCause(
      text: answer.report(console.language), answer: answer)
  }

  /// - Parameter mayBlameIt: false for a command that the candidate has not seen and cannot change.
  package func cause(ofLine line: String, mayBlameIt: Bool = false) -> CheckCause? {
    var copy: Console = consoleForChecking
    copy.type([line])
    guard let answer = copy.snapshot.causeOfLastLine, mayBlameIt || answer.root.subject != .command
    else { return nil }
    return cause(in: answer)
  }

  /// Says that an object does not exist, or is in another namespace.
  private func absence(of name: String) -> CheckCause? {
    guard console.record(name) == nil, let (kind, key) = console.snapshot.object(name) else {
      return nil
    }
    let title: String = console.world.api.type(kind).resource.kind + " " + key.name
    let other: String? = console.world.api.store.tables[kind].sorted().first {
      $0.name == key.name
    }?.namespace
    let text: Text =
      if let other {
        Text(
          "Cause: \(title) exists in namespace \(other), but not in \(key.namespace).",
          "原因：命名空间 \(other) 中有 \(title)，但 \(key.namespace) 中没有。")
      } else {
        Text("Cause: \(title) does not exist.", "原因：\(title) 不存在。")
      }
    return CheckCause(text: text[console.language])
  }
}

extension ValuePattern {
  /// True if the pattern for an object, or for a list of objects, asks for a status that this one lacks.
  fileprivate func rejectsStatus(of object: Value?) -> Bool {
    switch self {
    case .fields(let fields, _):
      fields.contains { $0.name == "status" && !$0.pattern.matches(object?["status"]) }
    case .every(let pattern): pattern.rejectsStatus(of: object)
    case .allOf(let all), .elements(let all, _): all.contains { $0.rejectsStatus(of: object) }
    default: false
    }
  }
}
