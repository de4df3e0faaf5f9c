import Resources
import Simulation

/// A controller that runs in a pod, such as the one of NGINX Gateway Fabric: which kinds it watches, and what it makes of
/// them. A new one is a type like this and a case of `AddonCommand`.
package protocol ControllerProgram: Sendable {
  /// The kinds that it watches, each by its plural and group: `gateways.gateway.networking.k8s.io`.
  static var watched: [String] { get }
  /// The name under which it leaves events and changes objects.
  static var name: String { get }

  init(_ home: ControllerContainer)

  /// True when a change of this object triggers a reconcile; other changes are seen by the next one.
  func isConcerned(by record: any Record) -> Bool

  /// Examines the cached objects and requests the actions that are needed.
  mutating func reconcile(_ look: inout ReconcileContext)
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

/// The container of a controller, and as whom it speaks to the API server.
package struct ControllerContainer: Sendable {
  package let place: ProcessContext.Place
  package let pod: Object<Pod>
  /// The words of its command line.
  package let arguments: [String]

  package init(place: ProcessContext.Place, pod: Object<Pod>, arguments: [String]) {
    self.place = place
    self.pod = pod
    self.arguments = arguments
  }

  package var user: User { User(serviceAccount: pod.spec.serviceAccountName, in: pod.namespace) }

  /// The value of a flag: `nginx` of `--gatewayclass=nginx`.
  func option(_ name: String) -> String? {
    let prefix = "--\(name)="
    return arguments.first { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
  }
}
