import Resources
import Tree

/// An error response of the API server (`metav1.Status`). A `code` of 0 means that the client got
/// no response.
public struct Status: Error, Hashable, Sendable {
  /// One entry of `details.causes`, such as an invalid field.
  public struct Cause: Hashable, Sendable {
    public let reason: String
    public let message: String
    public let field: String
    /// Extra information for `why`, which is not serialized.
    public let fact: FieldErrors.Fact?

    public init(reason: String, message: String, field: String, fact: FieldErrors.Fact? = nil) {
      self.fact = fact
      self.reason = reason
      self.message = message
      self.field = field
    }
  }

  public var code: Int
  public var reason: String
  public var message: String
  public var name = ""
  public var group = ""
  public var kind = ""
  public var causes: [Cause] = []
  /// The error of the client's HTTP transport, or empty if the server responded.
  public var transport = ""
  /// Explanations from the check that rejected the request. They are for `why`, and are not
  /// serialized.
  public private(set) var reasons: [Reason] = []

  public func because(_ reasons: Reason...) -> Status {
    var status: Status = self
    status.reasons += reasons
    return status
  }

  /// The error text to embed in another message.
  public var errorText: String { transport.isEmpty ? message : transport }

  public init(_ code: Int, _ reason: String, _ message: String) {
    self.code = code
    self.reason = reason
    self.message = message
  }

  private init(
    _ code: Int, _ reason: String, _ resource: Resource, _ name: String, _ message: String
  ) {
    self.init(code, reason, message)
    self.name = name
    group = resource.group
    kind = resource.plural
  }

  public static func notFound(_ resource: Resource, _ name: String) -> Status {
    Status(404, "NotFound", resource, name, "\(resource.groupResource) \(quoted(name)) not found")
  }

  public static func alreadyExists(_ resource: Resource, _ name: String) -> Status {
    Status(
      409, "AlreadyExists", resource, name,
      "\(resource.groupResource) \(quoted(name)) already exists")
  }

  public static func conflict(_ resource: Resource, _ name: String, _ detail: String) -> Status {
    Status(
      409, "Conflict", resource, name,
      "Operation cannot be fulfilled on \(resource.groupResource) \(quoted(name)): \(detail)")
  }

  /// The conflict for an update that is based on an outdated resource version.
  public static func stale(_ resource: Resource, _ name: String) -> Status {
    conflict(
      resource, name,
      "the object has been modified; please apply your changes to the latest version and try again")
  }

  public static func badRequest(_ message: String) -> Status { Status(400, "BadRequest", message) }

  public static func forbidden(_ resource: Resource, _ name: String, _ detail: String) -> Status {
    let subject =
      name.isEmpty ? resource.groupResource : "\(resource.groupResource) \(quoted(name))"
    return Status(403, "Forbidden", resource, name, "\(subject) is forbidden: \(detail)")
  }

  public static func invalid(_ resource: Resource, _ name: String, _ errors: FieldErrors) -> Status
  {
    let complaints = errors.entries
    let list =
      complaints.count == 1
      ? complaints[0].message : "[" + complaints.map(\.message).joined(separator: ", ") + "]"
    let qualified = resource.group.isEmpty ? resource.kind : resource.kind + "." + resource.group
    var status = Status(
      422, "Invalid", "\(qualified) \(quoted(name)) is invalid: \(list)")
    status.name = name
    status.group = resource.group
    status.kind = resource.kind
    status.causes = complaints.map {
      Cause(reason: $0.reason, message: $0.detail, field: $0.field, fact: $0.fact)
    }
    return status
  }

  public static func methodNotAllowed(_ resource: Resource, _ verb: RequestVerb) -> Status {
    Status(
      405, "MethodNotAllowed", resource, "",
      "the server does not allow this method on the requested resource")
  }

  /// The status as it is sent to clients.
  public var tree: Value {
    var tree: Value = [
      "kind": "Status", "apiVersion": "v1", "metadata": [:], "status": "Failure",
      "message": .string(message), "reason": .string(reason), "code": .int(Int64(code)),
    ]
    var details: [(String, Value)] = []
    if !name.isEmpty { details.append(("name", .string(name))) }
    if !group.isEmpty { details.append(("group", .string(group))) }
    if !kind.isEmpty { details.append(("kind", .string(kind))) }
    if !causes.isEmpty {
      details.append(
        (
          "causes",
          .array(
            causes.map {
              [
                "reason": .string($0.reason), "message": .string($0.message),
                "field": .string($0.field),
              ]
            })
        ))
    }
    if !details.isEmpty { tree["details"] = .object(Fields(details)) }
    return tree
  }
}
