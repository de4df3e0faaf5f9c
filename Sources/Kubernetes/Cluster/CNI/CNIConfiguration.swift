import Files
import Messages
import Tree

/// A node's CNI configuration and plugin files, checked as containerd and the plugins would.
struct CNIConfiguration {
  private static let folder: String = "/etc/cni/net.d"
  private static let programFolder: String = "/opt/cni/bin"
  private static let watchedPaths: [String] = [
    "/etc/cni", folder, "/opt/cni", programFolder, "/run/flannel",
    NetworkAgents.subnetFile,
  ]

  /// The programs of the package `kubernetes-cni`.
  static let standardPlugins = FileTree(
    [
      "bandwidth", "bridge", "dhcp", "dummy", "firewall", "host-device", "host-local", "ipvlan",
      "loopback", "macvlan", "portmap", "ptp", "sbr", "static", "tap", "tuning", "vlan", "vrf",
    ].map { (programFolder + "/" + $0, BaseFiles.program) })

  /// The plugin types; empty if there is no valid configuration.
  let plugins: [String]
  /// Why adding a pod fails; nil if it succeeds.
  let error: String?
  let limitation: Limitation?

  init(_ view: FileView, _ files: Disks) {
    plugins = Self.plugins(view, files)
    error = plugins.lazy.compactMap { Self.error(of: $0, view, files) }.first
    let needed: [String] =
      ["loopback", "host-local", "portmap"] + (plugins.contains("flannel") ? ["bridge"] : [])
    let deleted: String? = needed.first {
      (try? view.find(Self.programFolder + "/" + $0, files)) == nil
    }
    limitation =
      plugins.first.flatMap { NetworkAgentLimitations.plugins[$0] }
      ?? deleted.flatMap { NetworkAgentLimitations.deletedPlugins[$0] }
  }

  /// The entries of a node's disk on which the configuration depends.
  static func entries(on disk: FileTree) -> [FileEntry?] {
    let contents: [String] = [folder, programFolder].flatMap { path in
      disk.names(in: path).map { path + "/" + $0 }
    }
    return (watchedPaths + contents).map { disk[$0] }
  }

  /// The plugin types in the first configuration file, the only one that containerd loads; none if it is invalid.
  private static func plugins(_ view: FileView, _ files: Disks) -> [String] {
    guard (try? view.find(folder, files)) != nil,
      let name = view.names(in: folder, files).sortedByBytes().first(where: { name in
        [".conf", ".conflist", ".json"].contains { name.hasSuffix($0) }
          && (try? view.find(folder + "/" + name, files)) != nil
      }), let text = (try? view.find(folder + "/" + name, files))?.node.text,
      let configuration = try? Value(json: text)
    else { return [] }
    let plugins = name.hasSuffix(".conflist") ? configuration["plugins"]?.array : [configuration]
    let types = (plugins ?? []).compactMap { $0["type"]?.string }
    return types.count == plugins?.count ? types : []
  }

  /// Why a plugin fails to add a pod; nil if it succeeds.
  private static func error(of plugin: String, _ view: FileView, _ files: Disks) -> String? {
    let failure = "plugin type=\"\(plugin)\" failed (add): "
    let isInstalled =
      ["calico", "portmap", "bandwidth", "tuning", "firewall"].contains(plugin)
      || NetworkAgentLimitations.plugins[plugin] != nil
      || (try? view.find("/opt/cni/bin/" + plugin, files)) != nil
    if !isInstalled {
      return failure + "failed to find plugin \"\(plugin)\" in path [/opt/cni/bin]"
    }
    guard plugin == "flannel", (try? view.find(NetworkAgents.subnetFile, files)) == nil else {
      return nil
    }
    return failure
      + "loadFlannelSubnetEnv failed: open \(NetworkAgents.subnetFile): no such file or directory"
  }
}
