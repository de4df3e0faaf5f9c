import ClusterAPI

extension APIServer {
  /// True when RBAC allows a verb in all namespaces, on a resource such as `nodes/metrics` or `jobs.batch`.
  package func allows(_ user: User, _ verb: String, _ groupResource: String) -> Bool {
    let resource: Substring = groupResource.prefix { $0 != "." }
    let attributes = AccessAttributes(
      verb: verb, group: String(groupResource.dropFirst(resource.count + 1)),
      resource: String(resource))
    return Authorizer(store).decide(user, attributes).isAllowed
  }
}

extension User {
  /// The user of a pod's ServiceAccount. An empty name means `default`.
  package init(serviceAccount name: String, in namespace: String) {
    self.init(
      "system:serviceaccount:\(namespace):\(name.isEmpty ? "default" : name)",
      groups: [
        "system:serviceaccounts", "system:serviceaccounts:" + namespace, "system:authenticated",
      ])
  }
}
