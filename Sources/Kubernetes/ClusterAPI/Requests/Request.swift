import Resources
import Simulation
import Tree

/// The authenticated user of a request.
public struct User: Hashable, Sendable {
  public var name: String
  public var groups: [String]
  /// Holds at most one element. An array keeps the struct small: most users have no details, and
  /// requests are copied often.
  private var detailsStorage: [UserDetails] = []

  public var details: UserDetails? {
    get { detailsStorage.first }
    set { detailsStorage = newValue.map { [$0] } ?? [] }
  }

  public init(_ name: String, groups: [String] = []) {
    self.name = name
    self.groups = groups
  }

  /// The user in the kubeconfig of a new cluster.
  public static let admin = User(
    "kubernetes-admin", groups: ["system:masters", "system:authenticated"])
  public static let scheduler = component("kube-scheduler")
  public static let controllerManager = component("kube-controller-manager")
  public static func component(_ name: String) -> User {
    User("system:" + name, groups: admin.groups)
  }
}

/// The action of a request, in RBAC terms.
public enum RequestVerb: String, Hashable, Sendable {
  case get, list, watch, create, update, patch, delete, deletecollection
}

/// The format of a patch.
public enum PatchType: String, Hashable, Sendable {
  case json, merge, strategic, apply
}

/// The policy for an object's dependents when the object is deleted.
public enum Propagation: String, Hashable, Sendable {
  case background = "Background"
  case foreground = "Foreground"
  case orphan = "Orphan"
}

/// How the API server treats unknown fields.
public enum FieldValidation: String, Hashable, Sendable {
  case strict = "Strict"
  case warn = "Warn"
  case ignore = "Ignore"
}

/// A request to the API server. Components and command-line clients use the same type.
///
/// The members of `RequestDetails` are available as if they were members of the request.
@dynamicMemberLookup
public struct Request: Sendable {
  /// The payload of the request.
  public enum Body: Sendable {
    case none
    /// JSON as it came over the wire.
    case tree(Value)
    /// A typed object from a component, which needs no decoding.
    case record(any Record)
    /// The scheduler's `v1.Binding`, reduced to the node's name.
    case binding(node: String)
  }

  public var verb: RequestVerb
  /// True for a pod's status from a component that sends its whole copy where the real one sends a patch.
  public var isStatusPatch: Bool = false
  /// The kind's index in the store.
  public var kind: Int
  public var namespace = ""
  public var name = ""
  public var subresource = ""
  public var body = Body.none
  public var user = User.admin
  /// The component that receives the response.
  public var client = Component.apiServer
  /// The field manager, taken from the program's name.
  public var manager = "kubectl"
  /// For explanations only. The API server does not read it.
  public var rationale: Rationale?

  /// Rarely used options, stored behind a pointer because requests are copied more often than these
  /// are read.
  private var details: Shared<RequestDetails>?

  public init(_ verb: RequestVerb, _ kind: Int, namespace: String = "", name: String = "") {
    self.verb = verb
    self.kind = kind
    self.namespace = namespace
    self.name = name
  }
}

/// The selectors, preconditions and options of a request. Most requests set none of them.
public struct RequestDetails: Hashable, Sendable {
  fileprivate static let defaults = RequestDetails()

  public var labelSelector = ""
  public var fieldSelector = ""
  /// Where a list or watch starts, or the precondition of a deletion.
  public var resourceVersion = ""
  /// The API version of the patch and the response, if it is older than the stored version.
  public var apiVersion: String = ""
  public var limit = 0
  public var patchType = PatchType.strategic
  public var isDryRun = false
  /// True if a server-side apply takes over conflicting fields from other managers.
  public var force = false
  public var fieldValidation = FieldValidation.warn
  public var propagation: Propagation?
  /// Seconds.
  public var gracePeriod: Int64?
  public var preconditionUID = ""
  /// True to get a server-side table instead of the objects.
  public var wantsTable = false
  /// The client's timeout; zero when the server's own timeout applies.
  public var timeout = Milliseconds.zero
  /// A non-resource path, such as `/readyz`.
  public var path = ""
  /// The client's credentials. Nil for trusted senders, the components and the administrator, whose
  /// `user` is accepted without authentication.
  public var credentials: Credentials?
  public var source: RequestSource?
}

extension Request {
  public subscript<Detail>(
    dynamicMember path: WritableKeyPath<RequestDetails, Detail>
  ) -> Detail {
    get {
      guard let details else { return RequestDetails.defaults[keyPath: path] }
      return details.wrappedValue[keyPath: path]
    }
    set {
      var changed = details?.wrappedValue ?? .defaults
      changed[keyPath: path] = newValue
      details = Shared(wrappedValue: changed)
    }
  }
}
