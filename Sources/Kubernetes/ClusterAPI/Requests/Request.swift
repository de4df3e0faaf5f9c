import Resources
import Simulation
import Tree

/// Who asks: a name and groups, as authentication found them.
public struct User: Hashable, Sendable {
  public var name: String
  public var groups: [String]
  /// None or one: most users have none, and requests are passed on often.
  private var more: [UserDetails] = []

  public var details: UserDetails? {
    get { more.first }
    set { more = newValue.map { [$0] } ?? [] }
  }

  public init(_ name: String, groups: [String] = []) {
    self.name = name
    self.groups = groups
  }

  /// The administrator that kubectl's configuration names in a new cluster.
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

/// How a patch is written.
public enum PatchType: String, Hashable, Sendable {
  case json, merge, strategic, apply
}

/// The policy for an object's dependents when the object is deleted.
public enum Propagation: String, Hashable, Sendable {
  case background = "Background"
  case foreground = "Foreground"
  case orphan = "Orphan"
}

/// How strictly unknown fields are taken.
public enum FieldValidation: String, Hashable, Sendable {
  case strict = "Strict"
  case warn = "Warn"
  case ignore = "Ignore"
}

/// One request to the API server: the same value whoever sends it.
@dynamicMemberLookup
public struct Request: Sendable {
  /// The payload of the request.
  public enum Body: Sendable {
    case none
    /// JSON as it came over the wire.
    case tree(Value)
    /// An object of a component that speaks the server's own types.
    case record(any Record)
    /// The scheduler's `v1.Binding`, which says nothing but a node's name.
    case binding(node: String)
  }

  public var verb: RequestVerb
  /// True for a pod's status from a component that sends its whole copy where the real one sends a patch.
  public var isStatusPatch: Bool = false
  /// The kind's place in the store.
  public var kind: Int
  public var namespace = ""
  public var name = ""
  public var subresource = ""
  public var body = Body.none
  public var user = User.admin
  /// Whom the answer goes to.
  public var client = Component.apiServer
  /// The field manager, taken from the program's name.
  public var manager = "kubectl"
  /// For explanations only. The API server does not read it.
  public var rationale: Rationale?

  /// Rarely used options, stored separately because requests are passed on more often than they are read.
  private var details: Shared<RequestDetails>?

  public init(_ verb: RequestVerb, _ kind: Int, namespace: String = "", name: String = "") {
    self.verb = verb
    self.kind = kind
    self.namespace = namespace
    self.name = name
  }
}

/// Selectors, conditions and manners of a request, of which most have none.
public struct RequestDetails: Hashable, Sendable {
  fileprivate static let usual = RequestDetails()

  public var labelSelector = ""
  public var fieldSelector = ""
  /// Where a list or watch starts, or the precondition of a deletion.
  public var resourceVersion = ""
  /// The API version of the patch and the response, if it is older than the kind's own.
  public var apiVersion: String = ""
  public var limit = 0
  public var patchType = PatchType.strategic
  public var isDryRun = false
  /// Server-side apply takes over fields that others manage.
  public var force = false
  public var fieldValidation = FieldValidation.warn
  public var propagation: Propagation?
  /// Seconds.
  public var gracePeriod: Int64?
  public var preconditionUID = ""
  /// Ask for the table that the server prints instead of the objects.
  public var wantsTable = false
  /// The client's timeout; zero when the server's own timeout applies.
  public var timeout = Milliseconds.zero
  /// A non-resource path, such as `/readyz`.
  public var path = ""
  /// The sender's proof of who it is; nil for those that the model vouches for: components, and the administrator.
  public var credentials: Credentials?
  public var source: RequestSource?
}

extension Request {
  public subscript<Detail>(
    dynamicMember path: WritableKeyPath<RequestDetails, Detail>
  ) -> Detail {
    get {
      guard let details else { return RequestDetails.usual[keyPath: path] }
      return details.wrappedValue[keyPath: path]
    }
    set {
      var changed = details?.wrappedValue ?? .usual
      changed[keyPath: path] = newValue
      details = Shared(wrappedValue: changed)
    }
  }
}
