/// What a server did with a request, for `why`. Nothing in the simulation reads it.
package struct ServerDecision: Sendable {
  package var refusal: ServerRefusal?
  package internal(set) var proxy: ProxyDecision?
}

/// The reason that a server rejected or failed a request.
package enum ServerRefusal: Hashable, Sendable {
  /// `index` is the page that would serve `path`, if that is a directory.
  case missingFile(path: String, index: String = "")
  case unreadableFile(path: String, user: Int64)
  /// The application has no handler for the request. `known` lists its routes.
  case route(method: String, path: String, known: [String])
  /// The HTTP method is not allowed for static files.
  case method(String)
  /// An error that the application did not catch.
  case exception(FailedCall)
  /// A directive decided the status.
  case directive(ConfigurationLine)
  case redirectCycle(ConfigurationLine, path: String)
  case database(DatabaseRefusal)
}

/// A configuration directive with its source location.
package struct ConfigurationLine: Hashable, Sendable {
  package let name: String, arguments: [String], file: String, line: Int

  package var text: String { ([name] + arguments).joined(separator: " ") }
}

extension ServerHost {
  /// Records why the request fails. The first refusal counts, since later ones follow from it.
  package mutating func refuse(_ refusal: ServerRefusal) {
    if decision.refusal == nil { decision.refusal = refusal }
  }

  /// Records that a file is missing or unreadable.
  mutating func refuse(file path: String) {
    let isDenied: Bool = files.isDenied(path) || files.entry(at: path)?.isReadable == false
    refuse(isDenied ? .unreadableFile(path: path, user: user) : .missingFile(path: path))
  }
}
