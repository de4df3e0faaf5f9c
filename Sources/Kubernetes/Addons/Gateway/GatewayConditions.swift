import Resources
import Tree

/// The status conditions that NGINX Gateway Fabric sets, with its exact messages
/// (`internal/controller/state/conditions`).
///
/// Adding a condition replaces any earlier one of the same type.
struct GatewayConditions: Hashable, Sendable {
  private(set) var all: [StandardCondition] = []

  init(_ all: [StandardCondition] = []) { add(all) }

  mutating func add(_ conditions: [StandardCondition]) {
    for condition in conditions {
      all.removeAll { $0.type == condition.type }
      all.append(condition)
    }
  }

  /// The conditions as a status field, all with the same transition time and observed generation.
  func tree(_ time: Time, _ generation: Int64) -> Value {
    .array(
      all.map {
        StandardCondition(
          $0.type, $0.status, $0.reason, $0.message, at: time, generation: generation
        ).tree
      })
  }

  private static func yes(_ type: String, _ reason: String, _ message: String) -> StandardCondition
  {
    StandardCondition(type, "True", reason, message, at: nil)
  }

  private static func no(_ type: String, _ reason: String, _ message: String) -> StandardCondition {
    StandardCondition(type, "False", reason, message, at: nil)
  }

  // MARK: Classes

  static let classAccepted = [
    yes("Accepted", "Accepted", "GatewayClass is accepted"),
    yes("SupportedVersion", "SupportedVersion", "Gateway API CRD versions are supported"),
  ]
  static func otherVersion(than recommended: String) -> [StandardCondition] {
    [
      no(
        "SupportedVersion", "UnsupportedVersion",
        "Gateway API CRD versions are not recommended. Recommended version is \(recommended)")
    ]
  }
  static let parametersResolved = [
    yes("ResolvedRefs", "ResolvedRefs", "ParametersRef resource is resolved")
  ]
  static func parametersMissing(_ name: String) -> [StandardCondition] {
    [
      no("ResolvedRefs", "ParametersRefNotFound", "ParametersRef resource could not be found"),
      yes(
        "Accepted", "InvalidParameters",
        "GatewayClass is accepted, but ParametersRef is ignored due to an error: spec.parametersRef.name: Not found: \(quoted(name))"
      ),
    ]
  }
  static let classIgnored = [
    no(
      "Accepted", "GatewayClassConflict",
      "The resource is ignored due to a conflicting GatewayClass resource")
  ]

  // MARK: Gateways and listeners

  static let gatewayAccepted = [
    yes("Accepted", "Accepted", "Gateway is accepted"),
    yes("Programmed", "Programmed", "Gateway is programmed"),
  ]
  static func gatewayRefused(_ reason: String, _ message: String) -> [StandardCondition] {
    [no("Accepted", reason, message), no("Programmed", "Invalid", message)]
  }
  static let someListenersInvalid = [
    yes("Accepted", "ListenersNotValid", "Gateway has at least one valid listener")
  ]
  static let listenerAccepted = [
    yes("Accepted", "Accepted", "Listener is accepted"),
    yes("Programmed", "Programmed", "Listener is programmed"),
    yes("ResolvedRefs", "ResolvedRefs", "All references are resolved"),
    no("Conflicted", "NoConflicts", "No conflicts"),
  ]
  static func listenerRefused(_ reason: String, _ message: String) -> [StandardCondition] {
    [no("Accepted", reason, message), no("Programmed", "Invalid", message)]
  }
  static func routeKindRefused(_ message: String) -> [StandardCondition] {
    [no("ResolvedRefs", "InvalidRouteKinds", message), no("Programmed", "Invalid", message)]
  }
  static func listenerConflict(on port: Int64) -> [StandardCondition] {
    let message =
      "Multiple listeners for the same port \(port) specify incompatible protocols; ensure only one protocol per port"
    return [
      no("Accepted", "ProtocolConflict", message), yes("Conflicted", "ProtocolConflict", message),
      no("Programmed", "Invalid", message),
    ]
  }
  static func certificateRefused(_ reason: String, _ message: String) -> [StandardCondition] {
    [
      no("Accepted", reason, message), no("ResolvedRefs", reason, message),
      no("Programmed", "Invalid", message),
    ]
  }

  // MARK: Routes

  static let routeAccepted = [
    yes("Accepted", "Accepted", "The route is accepted"),
    yes("ResolvedRefs", "ResolvedRefs", "All references are resolved"),
  ]
  static func backendRefused(_ reason: String, _ message: String) -> [StandardCondition] {
    [no("ResolvedRefs", reason, message)]
  }
  static let noMatchingParent = [
    no("Accepted", "NoMatchingParent", "Listener is not found for this parent ref")
  ]
  static let notAllowed = [
    no("Accepted", "NotAllowedByListeners", "Route is not allowed by any listener")
  ]
  static let noMatchingHostname = [
    no(
      "Accepted", "NoMatchingListenerHostname",
      "Listener hostname does not match the Route hostnames")
  ]
  static let listenerInvalid = [
    no("Accepted", "InvalidListener", "Listener is invalid for this parent ref")
  ]
  static func rulesRefused(_ message: String) -> [StandardCondition] {
    [no("Accepted", "UnsupportedValue", message)]
  }
  static func someRulesRefused(_ message: String) -> [StandardCondition] {
    [yes("PartiallyInvalid", "UnsupportedValue", "Dropped Rule(s): " + message)]
  }
}
