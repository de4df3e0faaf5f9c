import Files

extension System {
  /// True if an image is, or is built on, a placeholder for an image outside the catalog.
  package func isPlaceholder(_ image: DockerImage) -> Bool {
    world.registry.find(image.base)?.isPlaceholder ?? false
  }

  /// The files that a container of an image starts with.
  package func fileView(of image: DockerImage) -> FileView {
    var spec = ContainerSpec(id: "", machine: "")
    spec.image = world.registry.find(image.base)
    spec.layers = image.layers.reversed().map(\.files).filter { !$0.isEmpty }
    if let layer = spec.image?.layer { spec.layers.append(layer) }
    var root = spec.rootMount
    root.disk = nil
    if image.base.isEmpty { root.layers = spec.layers }
    return FileView([root])
  }

  /// The release of the container's BusyBox.
  package var busyboxRelease: String {
    guard let image = container(at: context.place)?.image else { return "1.37.0" }
    if image.repository.hasSuffix("/busyboxplus") { return "1.22.1" }
    return image.repository.hasSuffix("/busybox") && !image.version.isEmpty
      ? image.version : "1.37.0"
  }
}
