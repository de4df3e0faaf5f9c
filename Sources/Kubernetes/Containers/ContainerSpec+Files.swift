import Files

extension ContainerSpec {
  /// dockerd's init layer, which adds `/.dockerenv`.
  private static let initLayer = FileTree([("/.dockerenv", FileNode(.text(""), mode: 0o755))])

  package var rootMount: Mount {
    var root = Mount("/", source: "overlay", type: "overlay")
    root.disk = DiskName.layer(place)
    root.isReadOnly = isReadOnly
    root.layers = layers
    let isFromScratch = image == nil && imageName.isEmpty && !layers.isEmpty
    if !isFromScratch { root.layers += ImageFiles.layers(below: image) }
    return root
  }

  package func fileView(kernelMounts: [Mount]) -> FileView {
    var root: Mount = rootMount
    if !isBuildStep { root.layers.append(Self.initLayer) }
    var view = FileView([root])
    let disk = DiskName.layer(place)
    for mount in kernelMounts { view.add(mount) }
    let name = hostName
    let containerAddress = address
    let hosts = hosts
    let resolver = resolver
    func file(_ path: String, _ text: @escaping @Sendable () -> String) {
      var mount = Mount(path, source: "/dev/sda1", type: "ext4")
      mount.disk = disk
      mount.folder = path
      mount.layers = [GeneratedFiles([path: text])]
      view.add(mount)
    }
    file("/etc/hostname") { name + "\n" }
    file("/etc/hosts") {
      "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"
        + hosts.map { "\($0.address)\t\($0.name)\n" }.joined()
        + (containerAddress.isEmpty ? "" : "\(containerAddress)\t\(name)\n")
    }
    file("/etc/resolv.conf") { resolver }
    for mount in mounts { view.add(mount) }
    return view
  }
}
