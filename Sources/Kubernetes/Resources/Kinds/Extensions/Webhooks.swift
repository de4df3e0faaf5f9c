import Messages
import Simulation
import Tree

/// Admission webhooks that can modify or reject objects.
public struct MutatingWebhookConfiguration: Kind {
  public var webhooks: [Value] = []
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "admissionregistration.k8s.io", "v1", "MutatingWebhookConfiguration",
    plural: "mutatingwebhookconfigurations", categories: ["api-extensions"], namespaced: false)
  public static let schema = Schema<MutatingWebhookConfiguration>(
    "MutatingWebhookConfiguration",
    Text(
      "Configures admission webhooks that can modify or reject objects before they are stored.",
      "配置变更准入 Webhook，可在对象存储前修改或拒绝对象。")
  ) {
    $0.field(
      "webhooks", \.webhooks, as: .list(.known("MutatingWebhook")), merging: .byKey(["name"]))
  }
  public static let columns: [Column<MutatingWebhookConfiguration>] = [
    .name, Column("Webhooks") { object, _ in String(object.webhooks.count) }, .age,
  ]
  public func specDiffers(from old: Self) -> Bool { webhooks != old.webhooks }
}

/// Admission webhooks that can reject objects.
public struct ValidatingWebhookConfiguration: Kind {
  public var webhooks: [Value] = []
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "admissionregistration.k8s.io", "v1", "ValidatingWebhookConfiguration",
    plural: "validatingwebhookconfigurations", categories: ["api-extensions"], namespaced: false)
  public static let schema = Schema<ValidatingWebhookConfiguration>(
    "ValidatingWebhookConfiguration",
    Text(
      "Configures admission webhooks that can reject objects, but not modify them.",
      "配置验证准入 Webhook，可以拒绝对象，但不能修改对象。")
  ) {
    $0.field(
      "webhooks", \.webhooks, as: .list(.known("ValidatingWebhook")), merging: .byKey(["name"]))
  }
  public static let columns: [Column<ValidatingWebhookConfiguration>] = [
    .name, Column("Webhooks") { object, _ in String(object.webhooks.count) }, .age,
  ]
  public func specDiffers(from old: Self) -> Bool { webhooks != old.webhooks }
}

/// An admission policy that validates requests with CEL expressions.
public struct ValidatingAdmissionPolicy: Kind {
  public var spec: Value = .emptyObject
  public var status: Value = .emptyObject
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicy",
    plural: "validatingadmissionpolicies", categories: ["api-extensions"], namespaced: false,
    status: true)
  public static let schema = Schema<ValidatingAdmissionPolicy>(
    "ValidatingAdmissionPolicy",
    Text(
      "An admission policy that validates requests with CEL expressions. It takes effect only through a binding.",
      "用 CEL 表达式校验请求的准入策略。需要绑定后才生效。")
  ) {
    $0.field("spec", \.spec, as: .known("ValidatingAdmissionPolicySpec"))
    $0.field("status", \.status, as: .known("ValidatingAdmissionPolicyStatus"))
  }
  public static let columns: [Column<ValidatingAdmissionPolicy>] = [
    .name,
    Column("Validations") { object, _ in String(object.spec["validations"]?.array?.count ?? 0) },
    Column("ParamKind") { object, _ in
      guard let kind = object.spec["paramKind"], kind.object != nil else { return "<unset>" }
      return (kind["apiVersion"]?.string ?? "") + "/" + (kind["kind"]?.string ?? "")
    },
    .age,
  ]
  public func specDiffers(from old: Self) -> Bool { spec != old.spec }
}

/// Enables a ValidatingAdmissionPolicy for a set of resources.
public struct ValidatingAdmissionPolicyBinding: Kind {
  public var spec: Value = .emptyObject
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicyBinding",
    plural: "validatingadmissionpolicybindings", categories: ["api-extensions"], namespaced: false)
  public static let schema = Schema<ValidatingAdmissionPolicyBinding>(
    "ValidatingAdmissionPolicyBinding",
    Text(
      "Enables a ValidatingAdmissionPolicy for a set of resources, optionally with parameters.",
      "对一组资源启用 ValidatingAdmissionPolicy，并可为其提供参数。")
  ) {
    $0.field("spec", \.spec, as: .known("ValidatingAdmissionPolicyBindingSpec"))
  }
  public static let columns: [Column<ValidatingAdmissionPolicyBinding>] = [
    .name,
    Column("PolicyName") { object, _ in object.spec["policyName"]?.string ?? "" },
    Column("ParamRef") { object, _ in
      guard let reference = object.spec["paramRef"], reference.object != nil else {
        return "<unset>"
      }
      let namespace = reference["namespace"]?.string.map { $0 + "/" } ?? ""
      return namespace + (reference["name"]?.string ?? "*")
    },
    .age,
  ]
  public func specDiffers(from old: Self) -> Bool { spec != old.spec }
}
