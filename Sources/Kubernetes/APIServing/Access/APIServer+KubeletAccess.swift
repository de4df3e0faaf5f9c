import ClusterAPI

extension APIServer {
  /// The decision that a kubelet's authorization webhook gets for a read of `nodes/SUBRESOURCE`.
  package func allows(_ user: User, toRead subresource: String, ofNode node: String) -> Bool {
    let attributes = AccessAttributes(verb: "get", resource: "nodes/" + subresource, name: node)
    return Authorizer(store).decide(user, attributes).isAllowed
  }
}
