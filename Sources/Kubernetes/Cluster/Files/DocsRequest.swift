/// A request for a page of the `docs` command. It is sent as a read of the real disk, so the
/// transcript holds the page and a replay does not depend on the installed course.
package struct DocsRequest: Sendable {
  /// No real path has this prefix.
  private static let prefix: String = "//docs "

  /// The request for the faults of `incident`, which a transcript holds in the same way.
  package static let faults: String = prefix + "/incidents.yaml"

  /// Empty for the list of topics.
  package let topic: String

  /// Nil for a request of another kind.
  package init?(request: String) {
    guard request.utf8.starts(with: Self.prefix.utf8) else { return nil }
    topic = String(decoding: request.utf8.dropFirst(Self.prefix.utf8.count), as: UTF8.self)
  }

  /// Returns the page, or exits with the reason that there is none.
  package static func page(on topic: String, _ system: inout System) throws(Halt) -> String {
    guard case .file(let text, let problem) = try system.perform(.diskFile(prefix + topic)) else {
      throw .exit(1, "")
    }
    guard let text else { throw .exit(1, problem) }
    return text
  }
}
