import ClusterAPI
import Resources
import Simulation
import Tree

/// The texts that a kubelet reports about a container, built once and shared by all pods of a template.
final class ContainerTexts: Sendable {
  let name: String
  /// The part of the pod that an event is about.
  let path: String
  /// The image as the spec names it, and with its registry and tag.
  let image: String
  let normalizedImage: String
  /// Its identity, as a container's status shows it.
  let imageID: String
  /// The reason why the image's name is none; nil for a valid one.
  let invalidity: String?
  /// `volumeMounts` of its status; null without mounts.
  let mounts: Value

  init(_ spec: Container, isInit: Bool) {
    name = spec.name
    path = "spec.\(isInit ? "initContainers" : "containers"){\(spec.name)}"
    image = spec.image
    let imageName = ImageName(spec.image)
    normalizedImage = imageName.normalized
    imageID = imageName.repository + "@sha256:" + Kubelet.digest(spec.image)
    invalidity = ImageRegistry.invalidity(of: spec.image)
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
  /// The texts of a container with its present image, which may be exchanged while it runs.
  func texts(of spec: Container) -> ContainerTexts {
    let place = texts.wrappedValue.firstIndex { $0.name == spec.name && $0.image == spec.image }
    if let place { return texts.wrappedValue[place] }
    return ContainerTexts(spec, isInit: pod.spec.initContainers.contains { $0.name == spec.name })
  }

  /// The part of the pod that events about a container name; nothing for the pod as a whole.
  func path(of container: String?) -> String {
    guard let container else { return "" }
    if let known = texts.wrappedValue.first(where: { $0.name == container }) { return known.path }
    let list = spot(of: container)?.isEphemeral == true ? "ephemeralContainers" : "containers"
    return "spec.\(list){\(container)}"
  }
}
