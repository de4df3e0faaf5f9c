import Tree

/// What a node's containerd read from `config.toml` when it started (containerd 1.7, docs/cri/config.md).
package struct ContainerdSettings: Sendable {
  package private(set) var servesCRI: Bool = true
  package private(set) var usesSystemdCgroups: Bool = true
  /// True if the file changes other settings, which are not simulated.
  private(set) var hasOtherSettings: Bool = false

  /// The error of every CRI call while the plugin is disabled.
  package static let disabledError: String =
    "rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"

  private static let plugin: String = "\"io.containerd.grpc.v1.cri\""
  private static let runc: String = "plugins.\(plugin).containerd.runtimes.runc"

  /// The output of `containerd config default`.
  package static let defaults: String = """
    # Abridged: the real containerd prints many more settings.
    disabled_plugins = []
    root = "/var/lib/containerd"
    state = "/run/containerd"
    version = 2

    [grpc]
      address = "/run/containerd/containerd.sock"

    [plugins]

      [plugins.\(plugin)]
        sandbox_image = "registry.k8s.io/pause:3.8"

        [plugins.\(plugin).cni]
          bin_dir = "/opt/cni/bin"
          conf_dir = "/etc/cni/net.d"

        [plugins.\(plugin).containerd]
          default_runtime_name = "runc"
          snapshotter = "overlayfs"

          [plugins.\(plugin).containerd.runtimes]

            [\(runc)]
              runtime_type = "io.containerd.runc.v2"

              [\(runc).options]
                SystemdCgroup = false
    """

  /// The settings of a node that starts out as part of the cluster.
  init() {}

  init(_ text: String) {
    usesSystemdCgroups = false
    let defaultEntries: [String] = Self.entries(Self.defaults)
    for entry in Self.entries(text) where !defaultEntries.contains(entry) {
      switch entry {
      case "disabled_plugins=[\"cri\"]", "disabled_plugins=[\(Self.plugin)]": servesCRI = false
      case "[\(Self.runc).options]SystemdCgroup=true": usesSystemdCgroups = true
      default: hasOtherSettings = true
      }
    }
  }

  /// Each line prefixed with its table's header, without whitespace or comments.
  private static func entries(_ text: String) -> [String] {
    var table: String = ""
    return text.split(whereSeparator: \.isNewline).compactMap { line in
      let entry: String = line.prefix { $0 != "#" }.filter { !$0.isWhitespace }
        .replacing("'", with: "\"")
      guard entry.hasPrefix("[") else { return entry.isEmpty ? nil : table + entry }
      table = entry
      return entry
    }
  }
}

extension UnitEnvironment {
  func containerdSettings(on host: String) -> ContainerdSettings {
    controlPlane?.runtimes[host] ?? ContainerdSettings()
  }
}

extension System {
  package mutating func containerd(on host: String, _ setting: (ContainerdSettings) -> Bool) -> Bool
  {
    holds { setting($0.containerdSettings(on: host)) }
  }
}
