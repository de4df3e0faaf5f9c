import Cluster
import Flags
import Resources
import Tree

/// Locates the pod spec in the objects of a kind.
enum PodSpecLocation {
  /// Returns the field path of the pod spec, or nil if the kind has none.
  static func spec(_ resource: Resource) -> [String]? {
    switch resource.groupResource {
    case "pods": ["spec"]
    case "cronjobs.batch": ["spec", "jobTemplate", "spec", "template", "spec"]
    case "deployments.apps", "replicasets.apps", "statefulsets.apps", "daemonsets.apps",
      "replicationcontrollers", "jobs.batch":
      ["spec", "template", "spec"]
    default: nil
    }
  }

  /// The failure for a named object that has no pod template.
  static func refusal(_ target: Target, _ flags: ParsedFlags) -> Alteration {
    let isLocal = flags.isKnown("local") && flags.bool("local")
    let name = isLocal ? "\(target.resource.singular)/\(target.name)" : target.objectName
    return .failed([.message("error: \(name) \(missing(target))")])
  }

  /// The message for an object without a pod template, which names its Go type.
  static func missing(_ target: Target) -> String {
    let type =
      target.record is CustomObject
      ? "*unstructured.Unstructured" : "*\(target.resource.version).\(target.resource.kind)"
    return "the object is not a pod or does not have a pod template: \(type)"
  }
}

extension Value {
  /// Changes each container and init container whose name matches, in the pod spec at the path
  /// `spec`. Returns the number of matches.
  mutating func changeContainers(
    _ spec: [String], where isChosen: (String) -> Bool,
    _ change: (inout Value) -> Void
  ) -> Int {
    var count = 0
    for list in ["initContainers", "containers"] {
      guard var containers = self[spec + [list]]?.array else { continue }
      for index in containers.indices where isChosen(containers[index]["name"]?.string ?? "") {
        change(&containers[index])
        count += 1
      }
      set((spec + [list])[...], to: .array(containers))
    }
    return count
  }
}
