import Cluster
import Resources

extension Catalog {
  /// Owners before what they own; Services last.
  package static let workloadKinds: [Int] = [
    Catalog.index(of: CronJob.self), Catalog.index(of: Deployment.self),
    Catalog.index(of: StatefulSet.self), Catalog.index(of: DaemonSet.self),
    Catalog.index(of: Job.self), Catalog.index(of: ReplicaSet.self),
    Catalog.index(of: ReplicationController.self), Catalog.index(of: Pod.self),
    Catalog.index(of: Service.self),
  ]
}

/// Returns the ID of an object in pictures, such as `Pod default/web-1`.
package func sceneID(of record: any Record) -> String {
  record.resource.kind + " " + record.key.text
}

extension World {
  /// The Docker engine on the learner's workstation; nil before its first request.
  package var workstationEngine: DockerEngine? {
    dockers.first { $0.host == Place.workstationName }
  }

  /// The names of all Docker containers, keyed by the names of their network namespaces.
  package var dockerContainers: [String: String] {
    let pairs = dockers.flatMap(\.containers).map { ("docker/" + $0.id, $0.name) }
    return Dictionary(pairs) { first, _ in first }
  }
}
