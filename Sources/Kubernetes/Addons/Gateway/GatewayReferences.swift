import Controllers
import Resources
import Store
import Tree

/// The Services, Secrets and namespaces that Gateways and routes refer to, and the grants that let them.
struct GatewayReferences: Sendable {
  private let look: ReconcileContext
  private let grants: [CustomObject]

  init(_ look: ReconcileContext) {
    self.look = look
    grants = look.all("referencegrants." + GatewayGraph.group)
  }

  func service(_ key: ObjectKey) -> Object<Service>? { look.cache.get(Service.self, key) }
  func namespace(_ name: String) -> Object<Namespace>? {
    look.cache.get(Namespace.self, ObjectKey("", name))
  }

  /// True where a ReferenceGrant in the object's own namespace lets another namespace refer to it.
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

  /// Why a Secret is no certificate; nil where it is one.
  func problem(ofCertificate key: ObjectKey) -> String? {
    guard let secret = look.cache.get(Secret.self, key) else { return "secret does not exist" }
    let type = secret.body.type
    if type == "kubernetes.io/tls" { return nil }
    return "secret type must be \"kubernetes.io/tls\" not \(quoted(type))"
  }
}
