import ClusterAPI
import Resources
import Simulation
import Tree

/// The strings that a kubelet reports about a container, built once and shared by all pods of a
/// template.
final class ContainerTexts: Sendable {
  let name: String
  /// The `fieldPath` of the container's events.
  let path: String
  /// The image as the spec names it.
  let image: String
  /// The image with its registry and tag.
  let normalizedImage: String
  /// The `imageID` in the container's status.
  let imageID: String
  /// The error message if the image name is invalid.
  let imageNameError: String?
  /// `volumeMounts` of its status; null without mounts.
  let mounts: Value

  init(_ spec: Container, isInit: Bool) {
    name = spec.name
    path = "spec.\(isInit ? "initContainers" : "containers"){\(spec.name)}"
    image = spec.image
    let imageName = ImageName(spec.image)
    normalizedImage = imageName.normalized
    imageID = imageName.repository + "@sha256:" + Kubelet.digest(spec.image)
    imageNameError = ImageRegistry.referenceError(of: spec.image)
    let statuses: [Value] = spec.volumeMounts.map { mount in
      var status: Value = ["mountPath": .string(mount.mountPath), "name": .string(mount.name)]
      if mount.readOnly {
        status["readOnly"] = true
        status["recursiveReadOnly"] = "Disabled"
      }
      return status
    }
    mounts = statuses.isEmpty ? .null : .array(statuses)
  }

  func created(in release: Release) -> String {
    release.has(.containerEventsWithoutName) ? "Container created" : "Created container: \(name)"
  }

  func started(in release: Release) -> String {
    release.has(.containerEventsWithoutName) ? "Container started" : "Started container \(name)"
  }

  func present(in release: Release) -> String {
    "Container image \(quoted(image)) already present on machine"
      + (release.has(.imageAccessCheck) ? " and can be accessed by the pod" : "")
  }

  static func all(of spec: PodSpec) -> Shared<[ContainerTexts]> {
    Shared(
      wrappedValue: spec.containers.map { ContainerTexts($0, isInit: false) }
        + spec.initContainers.map { ContainerTexts($0, isInit: true) })
  }
}

extension PodWorker {
  /// Returns the cached strings of a container, or new ones if its image has changed since.
  func texts(of spec: Container) -> ContainerTexts {
    let index = texts.wrappedValue.firstIndex { $0.name == spec.name && $0.image == spec.image }
    if let index { return texts.wrappedValue[index] }
    return ContainerTexts(spec, isInit: pod.spec.initContainers.contains { $0.name == spec.name })
  }

  /// Returns the `fieldPath` for an event about a container. It is empty for the pod as a whole.
  func path(of container: String?) -> String {
    guard let container else { return "" }
    if let known = texts.wrappedValue.first(where: { $0.name == container }) { return known.path }
    let list = spot(of: container)?.isEphemeral == true ? "ephemeralContainers" : "containers"
    return "spec.\(list){\(container)}"
  }
}
