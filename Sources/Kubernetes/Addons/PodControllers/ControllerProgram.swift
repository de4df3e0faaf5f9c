import Resources
import Simulation

/// The logic of a controller that runs in a pod, such as NGINX Gateway Fabric. `PodController` runs
/// it. To add one, write a conforming type and add a case to `AddonCommand` and
/// `PodController.program`.
package protocol ControllerProgram: Sendable {
  /// The resources to watch, each as its plural and group, such as
  /// `gateways.gateway.networking.k8s.io`.
  static var watched: [String] { get }
  /// The source of its events and the field manager of its writes.
  static var name: String { get }

  init(_ home: ControllerContainer)

  /// True when a change of this object triggers a reconcile; other changes are seen by the next
  /// one.
  func isConcerned(by record: any Record) -> Bool

  /// Examines the cached objects and requests the actions that are needed.
  mutating func reconcile(_ context: inout ReconcileContext)
}

extension ControllerProgram {
  /// The catalog index of each watched kind that the API server serves.
  package static func watchedKinds(in api: APIServer) -> [String: Int] {
    var kinds: [String: Int] = [:]
    for name in watched {
      kinds[name] = api.types.indices.last {
        api.isServed($0) && api.types[$0].resource.groupResource == name
      }
    }
    return kinds
  }
}

/// The container in which a controller runs. Its pod's ServiceAccount is the controller's identity.
package struct ControllerContainer: Sendable {
  package let place: ProcessContext.Place
  package let pod: Object<Pod>
  /// The command line, including the program's name.
  package let arguments: [String]

  package init(place: ProcessContext.Place, pod: Object<Pod>, arguments: [String]) {
    self.place = place
    self.pod = pod
    self.arguments = arguments
  }

  package var user: User { User(serviceAccount: pod.spec.serviceAccountName, in: pod.namespace) }

  /// The value of a flag in the form `--NAME=VALUE`.
  func option(_ name: String) -> String? {
    let prefix = "--\(name)="
    return arguments.first { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
  }
}
