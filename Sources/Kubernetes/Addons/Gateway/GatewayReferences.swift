import Controllers
import Resources
import Store
import Tree

/// Looks up the Services, Secrets and namespaces that Gateways and routes refer to, and checks
/// ReferenceGrants.
struct GatewayReferences: Sendable {
  private let context: ReconcileContext
  private let grants: [CustomObject]

  init(_ context: ReconcileContext) {
    self.context = context
    grants = context.all("referencegrants." + GatewayGraph.group)
  }

  func service(_ key: ObjectKey) -> Object<Service>? { context.cache.get(Service.self, key) }
  func namespace(_ name: String) -> Object<Namespace>? {
    context.cache.get(Namespace.self, ObjectKey("", name))
  }

  /// True if a ReferenceGrant in the target's namespace allows objects of the kind `source` in
  /// `namespace` to refer to the target, which `kind` and `key` identify.
  func allow(
    _ kind: String, _ key: ObjectKey, from source: String, in namespace: String
  ) -> Bool {
    grants.contains { grant in
      grant.namespace == key.namespace
        && grant.content[path: ["spec", "from"]]?.array?.contains {
          $0["group"]?.string == GatewayGraph.group && $0["kind"]?.string == source
            && $0["namespace"]?.string == namespace
        } ?? false
        && grant.content[path: ["spec", "to"]]?.array?.contains {
          ["", "core"].contains($0["group"]?.string ?? "") && $0["kind"]?.string == kind
            && ($0["name"]?.string ?? key.name) == key.name
        } ?? false
    }
  }

  /// Why a Secret cannot be used as a certificate; nil if it can.
  func problem(ofCertificate key: ObjectKey) -> String? {
    guard let secret = context.cache.get(Secret.self, key) else { return "secret does not exist" }
    let type = secret.body.type
    if type == "kubernetes.io/tls" { return nil }
    return "secret type must be \"kubernetes.io/tls\" not \(quoted(type))"
  }
}
