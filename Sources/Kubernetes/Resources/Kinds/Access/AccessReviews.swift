import Messages
import Tree

/// The action that an access review checks: a verb on a resource, or on a path.
public struct AccessReviewSpec: Modeled {
  public var resourceAttributes: ResourceAttributes?
  public var nonResourceAttributes: NonResourceAttributes?
  public var user = ""
  public var groups: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<AccessReviewSpec>("SubjectAccessReviewSpec") {
    $0.field("resourceAttributes", \.resourceAttributes)
    $0.field("nonResourceAttributes", \.nonResourceAttributes)
    $0.field("user", \.user)
    $0.field("groups", \.groups)
    $0.kept("extra", .map(.list(.string)))
    $0.kept("uid", .string)
  }
}

/// A verb on a resource.
public struct ResourceAttributes: Modeled {
  public var namespace = ""
  public var verb = ""
  public var group = ""
  public var version = ""
  public var resource = ""
  public var subresource = ""
  public var name = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ResourceAttributes>("ResourceAttributes") {
    $0.field("namespace", \.namespace)
    $0.field("verb", \.verb)
    $0.field("group", \.group)
    $0.field("version", \.version)
    $0.field("resource", \.resource)
    $0.field("subresource", \.subresource)
    $0.field("name", \.name)
    $0.kept("fieldSelector", .known("FieldSelectorAttributes"))
    $0.kept("labelSelector", .known("LabelSelectorAttributes"))
  }
}

/// A verb on a non-resource URL.
public struct NonResourceAttributes: Modeled {
  public var path = ""
  public var verb = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NonResourceAttributes>("NonResourceAttributes") {
    $0.field("path", \.path)
    $0.field("verb", \.verb)
  }
}

/// The result of an access review: allowed or not, and the reason.
public struct AccessReviewStatus: Modeled {
  public var allowed = false
  public var denied = false
  public var reason = ""
  public var evaluationError = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<AccessReviewStatus>("SubjectAccessReviewStatus") {
    $0.field("allowed", \.allowed, always: true)
    $0.field("denied", \.denied)
    $0.field("reason", \.reason)
    $0.field("evaluationError", \.evaluationError)
  }
}

/// Checks whether the current user can perform an action.
public struct SelfSubjectAccessReview: Kind {
  public var spec = AccessReviewSpec()
  public var status = AccessReviewStatus()
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "authorization.k8s.io", "v1", "SelfSubjectAccessReview", plural: "selfsubjectaccessreviews",
    namespaced: false, verbs: ["create"])
  public static let schema = Schema<SelfSubjectAccessReview>(
    "SelfSubjectAccessReview",
    Text(
      "Checks whether the current user can perform an action. kubectl auth can-i uses it.",
      "检查当前用户能否执行某个操作，供 kubectl auth can-i 使用。")
  ) {
    $0.field(
      "spec", \.spec,
      as: AccessReviewSpec.shape.named(
        "SelfSubjectAccessReviewSpec", without: ["user", "groups", "extra", "uid"]), always: true,
      required: true)
    $0.field("status", \.status, always: true)
  }
}

/// Checks whether a user or group can perform an action.
public struct SubjectAccessReview: Kind {
  public var spec = AccessReviewSpec()
  public var status = AccessReviewStatus()
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "authorization.k8s.io", "v1", "SubjectAccessReview", plural: "subjectaccessreviews",
    namespaced: false, verbs: ["create"])
  public static let schema = Schema<SubjectAccessReview>(
    "SubjectAccessReview",
    Text("Checks whether a user or group can perform an action.", "检查某个用户或用户组能否执行某个操作。")
  ) {
    $0.field("spec", \.spec, always: true, required: true)
    $0.field("status", \.status, always: true)
  }
}

/// A SubjectAccessReview within one namespace.
public struct LocalSubjectAccessReview: Kind {
  public var spec = AccessReviewSpec()
  public var status = AccessReviewStatus()
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "authorization.k8s.io", "v1", "LocalSubjectAccessReview", plural: "localsubjectaccessreviews",
    verbs: ["create"])
  public static let schema = Schema<LocalSubjectAccessReview>(
    "LocalSubjectAccessReview",
    Text(
      "Checks whether a user or group can perform an action in a given namespace.",
      "检查某个用户或用户组能否在指定命名空间中执行某个操作。")
  ) {
    $0.field("spec", \.spec, always: true, required: true)
    $0.field("status", \.status, always: true)
  }
}

/// Lists the actions that the current user can perform in a namespace.
public struct SelfSubjectRulesReview: Kind {
  public var spec: Value = .emptyObject
  public var status: Value = .null
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "authorization.k8s.io", "v1", "SelfSubjectRulesReview", plural: "selfsubjectrulesreviews",
    namespaced: false, verbs: ["create"])
  public static let schema = Schema<SelfSubjectRulesReview>(
    "SelfSubjectRulesReview",
    Text(
      "Lists the actions that the current user can perform in a namespace. kubectl auth can-i --list uses it.",
      "列出当前用户在某个命名空间中可以执行的操作，供 kubectl auth can-i --list 使用。")
  ) {
    $0.field("spec", \.spec, as: .known("SelfSubjectRulesReviewSpec"), always: true, required: true)
    $0.field("status", \.status, as: .known("SubjectRulesReviewStatus"))
  }
}

/// Returns the current user's identity.
public struct SelfSubjectReview: Kind {
  public var status: Value = .null
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "authentication.k8s.io", "v1", "SelfSubjectReview", plural: "selfsubjectreviews",
    namespaced: false, verbs: ["create"])
  public static let schema = Schema<SelfSubjectReview>(
    "SelfSubjectReview",
    Text(
      "Returns the identity of the current user. kubectl auth whoami uses it.",
      "返回当前用户的身份信息，供 kubectl auth whoami 使用。")
  ) {
    $0.field("status", \.status, as: .known("SelfSubjectReviewStatus"))
  }
}

/// Authenticates a bearer token.
public struct TokenReview: Kind {
  public var spec: Value = .emptyObject
  public var status: Value = .null
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "authentication.k8s.io", "v1", "TokenReview", plural: "tokenreviews", namespaced: false,
    verbs: ["create"])
  public static let schema = Schema<TokenReview>(
    "TokenReview",
    Text(
      "Authenticates a bearer token and returns the user that it belongs to.",
      "认证 Bearer 令牌，并返回令牌对应的用户。")
  ) {
    $0.field("spec", \.spec, as: .known("TokenReviewSpec"), always: true, required: true)
    $0.field("status", \.status, as: .known("TokenReviewStatus"))
  }
}
