import Cluster
import Tree

/// The errors from the last round of editing, which appear as comments when the editor reopens.
struct EditReport {
  /// The path of the saved copy of the edits. Empty before the first round.
  var file = ""
  private var reasons: [(head: String, details: [String])] = []
  /// This and the next two properties count the objects that failed, by cause.
  private(set) var retryable = 0
  private(set) var missing = 0
  private(set) var invalid = 0

  var hasReasons: Bool { !reasons.isEmpty }

  mutating func add(_ head: String) { reasons.append((head, [])) }

  /// Records the server's error for an object, and returns the message to print
  /// (`editResults.addError`).
  mutating func add(_ status: Status, of target: Target) -> String {
    let name = Self.name(of: target)
    switch status.reason {
    case "Invalid":
      invalid += 1
      reasons.append(
        (name + " was not valid", status.causes.map { "\($0.field): \($0.message)" }))
      return "error: \(name) is invalid"
    case "NotFound":
      missing += 1
      return "error: \(name) could not be found on the server"
    default:
      retryable += 1
      return "error: \(name) could not be patched: \(status.message)"
    }
  }

  /// Records a client-side validation error, and returns the message to print.
  mutating func add(validation problem: String, of target: Target) -> String {
    let name = Self.name(of: target)
    invalid += 1
    reasons.append(
      (
        name + " was not valid",
        ["<nil>: Invalid value: \"The edited file failed validation\": \(problem)"]
      ))
    return "error: \(name) is invalid"
  }

  /// `deployments.apps "web"`.
  private static func name(of target: Target) -> String {
    let resource = target.resource
    let plural = resource.group.isEmpty ? resource.plural : "\(resource.plural).\(resource.group)"
    return "\(plural) \(goQuoted(target.name))"
  }

  /// Returns the comment at the top of the edited file (`editHeader.writeTo`).
  func header(_ mode: Editing.Mode) -> String {
    var text =
      mode == .lastApplied
      ? """
      # Please edit the 'last-applied-configuration' annotations below.
      # Lines beginning with a '#' will be ignored, and an empty file will abort the edit.
      #

      """
      : """
      # Please edit the object below. Lines beginning with a '#' will be ignored,
      # and an empty file will abort the edit. If an error occurs while saving this file will be
      # reopened with the relevant failures.
      #

      """
    for (head, details) in reasons {
      text += "# \(commented(head))\(details.isEmpty ? "" : ":")\n"
      for detail in details { text += "# * \(commented(detail))\n" }
      text += "#\n"
    }
    return text
  }

  private func commented(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).joined(separator: "\n# ")
  }
}
