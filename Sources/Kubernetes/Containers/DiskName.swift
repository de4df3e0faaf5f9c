/// The keys under which `Disks` holds the files of machines and containers.
package enum DiskName {
  /// The disk of the learner's machine, which overlays the real disk that kubestep runs on.
  package static let workstation: String = "workstation"

  package static func host(_ name: String) -> String { "host/" + name }

  /// The disk that holds a machine's files, including its volumes.
  package static func machine(_ name: String) -> String {
    name == Place.workstationName ? workstation : host(name)
  }

  /// The disk that holds a container's writable layer.
  package static func layer(_ place: Place) -> String {
    guard case .container(_, let pod, let name) = place else { return "" }
    return "container/\(pod)/\(name)"
  }
}
