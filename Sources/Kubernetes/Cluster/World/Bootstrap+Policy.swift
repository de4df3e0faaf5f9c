import Resources
import Simulation
import Store
import Tree

/// Creates the PriorityClasses, RBAC policy and EndpointSlice of a new cluster.
extension World {
  /// The UIDs come from a separate generator, so that the generated names of later objects do not
  /// depend on these objects.
  mutating func createPolicy(seed: UInt64) {
    var random = Random(seed: seed).derived(7)
    for (name, value, description) in PriorityClass.builtIn {
      var body = PriorityClass()
      body.value = value
      body.description = description
      var metadata = Metadata(name: name)
      metadata.generation = 1
      body.setDefaults(&metadata)
      put(metadata, body, uid: random.uuid())
    }
    for entry in BootstrapRoles.roles(of: api.release) {
      var role = ClusterRole()
      role.rules = entry.rules
      if let label = entry.aggregates {
        var rule = AggregationRule()
        rule.clusterRoleSelectors = [LabelSelector(matchLabels: [label: "true"])]
        role.aggregationRule = rule
      }
      put(BootstrapRoles.metadata(entry.name, labels: entry.labels), role, uid: random.uuid())
    }
    for (role, subjects) in BootstrapRoles.bindings {
      var binding = ClusterRoleBinding()
      binding.roleRef = RoleReference("ClusterRole", role)
      binding.subjects = subjects
      put(BootstrapRoles.metadata(role), binding, uid: random.uuid())
    }
    createServerSlice(&random)
  }

  /// Creates the EndpointSlice of the `kubernetes` Service, which the API server manages itself.
  private mutating func createServerSlice(_ random: inout Random) {
    guard let endpoints = api.store.get(Endpoints.self, ObjectKey("default", "kubernetes")),
      let slice = endpoints.body.slices.first
    else { return }
    var metadata = Metadata(
      name: "kubernetes", namespace: "default", labels: [EndpointSlice.serviceLabel: "kubernetes"])
    metadata.generation = 1
    put(metadata, slice, uid: random.uuid())
  }
}
