/// The keys under which `Disks` holds the files of machines and containers.
package enum DiskName {
  /// The disk of the learner's own machine, which lies over the one that kubestep was started on.
  package static let workstation: String = "workstation"

  package static func host(_ name: String) -> String { "host/" + name }

  /// The disk on which a machine keeps its own files, volumes among them.
  package static func machine(_ name: String) -> String {
    name == Place.workstationName ? workstation : host(name)
  }

  /// A container's own layer over its image.
  package static func layer(_ place: Place) -> String {
    guard case .container(_, let pod, let name) = place else { return "" }
    return "container/\(pod)/\(name)"
  }
}
