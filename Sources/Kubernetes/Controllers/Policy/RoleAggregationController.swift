import Resources
import Simulation
import Tree

/// Fills each aggregated ClusterRole with the rules of the ClusterRoles that it selects
/// (`pkg/controller/clusterroleaggregation`).
enum RoleAggregationController {
  static func reconcile(_ context: inout Reconciliation) {
    guard let role = context.cache.get(ClusterRole.self, context.key),
      let selectors = role.body.aggregationRule?.clusterRoleSelectors
    else { return }
    var rules: [PolicyRule] = []
    for selector in selectors {
      guard let requirements = selector.requirements else { continue }
      for record in context.cache.table(Catalog.clusterRoles).sorted() {
        guard record.uid != role.uid, requirements.matches(record.metadata.labels),
          let other = record as? Object<ClusterRole>
        else { continue }
        rules += other.rules.filter { !rules.contains($0) }
      }
    }
    guard rules != role.rules else { return }
    var body = role.body
    body.rules = rules
    context.update(Object(role.metadata, body))
  }

  /// The roles to reconcile after `role` changes, which are all aggregated ClusterRoles.
  static func dependents(on role: any Record, _ cache: ClusterCache) -> [ObjectKey] {
    cache.all(ClusterRole.self).filter { $0.body.aggregationRule != nil }.map(\.key)
  }
}
