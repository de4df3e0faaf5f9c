import Cluster
import Narration
import Resources

extension Panorama {
  /// Adds the health by which a terminal colors the map of a namespace.
  package mutating func addHealth(from world: World, namespace: String) {
    var known: [String: Health] = [:]
    for kind in Catalog.workloadKinds where kind != Catalog.services {
      for record in world.api.store.tables[kind].sorted(namespace: namespace) {
        known[sceneID(of: record)] = Self.health(of: record, state: record.progress, in: world.api)
      }
    }
    for container in world.workstationEngine?.containers ?? [] {
      known[Thing(container).id] = container.condition
    }
    for index in things.indices { things[index].health = known[things[index].id] }
  }
}
