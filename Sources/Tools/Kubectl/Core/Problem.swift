import Cluster
import Resources
import Tree

/// An error for one of several objects. kubectl continues with the rest and reports it at the end.
package enum Problem: Hashable, Sendable {
  case status(Status)
  case message(String)

  /// The text to print when there are several errors (`cmdutil.StandardErrorMessage`).
  var text: String {
    switch self {
    case .status(let status): status.clientMessage
    case .message(let message): message
    }
  }

  /// Prefixes the error with `error when VERB "SOURCE"` (`cmdutil.AddSourceToErr`).
  package func addingSource(_ verb: String, _ source: String) -> Problem {
    switch self {
    case .status(var status):
      if ["ConnectionRefused", "Unreachable"].contains(status.reason) {
        return .message("error when \(verb) \(goQuoted(source)): \(status.errorText)")
      }
      status.message = "error when \(verb) \(goQuoted(source)): \(status.message)"
      return .status(status)
    case .message(let message):
      return .message("error when \(verb) \(goQuoted(source)): \(message)")
    }
  }

  /// Combines errors into one exit, like `cmdutil.CheckErr`. Returns nil if there are none.
  package static func halt(_ problems: [Problem]) -> Halt? {
    if problems.isEmpty { return nil }
    if problems.count == 1 { return problems[0].halt }
    return .failure(problems.map(\.text).joined(separator: "\n"))
  }

  package var halt: Halt {
    switch self {
    case .status(let status): return .failure(status.clientReport)
    case .message(let message):
      return .failure(message.hasPrefix("error: ") ? message : "error: " + message)
    }
  }
}

extension Status {
  /// `Error from server (NotFound): pods "x" not found`.
  package var clientMessage: String {
    switch reason {
    case "ConnectionRefused", "Unreachable": message
    case "Unauthorized": "error: You must be logged in to the server (\(message))"
    case "": "Error from server: " + message
    default: "Error from server (\(reason)): \(message)"
    }
  }

  /// The message that kubectl exits with. For an invalid object, it lists each cause.
  package var clientReport: String {
    guard reason == "Invalid" else { return clientMessage }
    var text = "The request is invalid"
    if !kind.isEmpty || !name.isEmpty {
      text = "The \(kind) \(goQuoted(name)) is invalid"
    } else if !message.isEmpty, causes.isEmpty {
      text += ": " + message
    }
    var details: [String] = []
    for cause in causes {
      let detail = cause.field.isEmpty ? cause.message : "\(cause.field): \(cause.message)"
      if !details.contains(detail) { details.append(detail) }
    }
    if details.isEmpty { return text }
    if details.count == 1 { return "\(text): \(details[0])" }
    return "\(text): \n" + details.map { "* \($0)" }.joined(separator: "\n")
  }
}

extension KubectlSession {
  /// Returns the error to throw for a failed request.
  package func fail(_ status: Status) -> Halt { Problem.status(status).halt }

  /// Returns the error to throw in order to exit with `error: MESSAGE`.
  package func fail(_ message: String) -> Halt { Problem.message(message).halt }

  /// Sends a GET request for a non-resource path, such as `/version`.
  package mutating func getNonResource(_ path: String) throws(Halt) -> Response {
    var apiRequest = Request(.get, Catalog.namespaces)
    apiRequest.path = path
    return try request(apiRequest)
  }

  /// Sends a request, and throws if the response is a failure.
  package mutating func requireSuccess(_ apiRequest: Request) throws(Halt) -> Response {
    let response = try request(apiRequest)
    if let status = response.failure { throw fail(status) }
    return response
  }
}
