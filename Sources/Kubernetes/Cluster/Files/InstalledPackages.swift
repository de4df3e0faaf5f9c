import Files

/// The Debian packages of Kubernetes on a machine, as `/var/lib/dpkg/status` lists them.
///
/// The version that a machine's program reports comes from this file.
package struct InstalledPackages: Hashable, Sendable {
  package struct Item: Hashable, Sendable {
    package let name: String
    /// For example, `1.32.13-1.1`.
    package var version: String
    /// True after `apt-mark hold`, which prevents upgrades.
    package var isHeld: Bool
  }

  package static let path = "/var/lib/dpkg/status"
  package private(set) var items: [Item]

  /// The packages of a node that was set up with a release.
  init(_ release: Release) {
    items = ["kubeadm", "kubectl", "kubelet"].map {
      Item(name: $0, version: Self.version(release), isHeld: true)
    }
  }

  package init(_ text: String) {
    items = []
    for line in text.split(separator: "\n") {
      if line.hasPrefix("Package: ") {
        items.append(Item(name: String(line.dropFirst(9)), version: "", isHeld: false))
      } else if let last = items.indices.last {
        if line.hasPrefix("Status: ") { items[last].isHeld = line.hasPrefix("Status: hold ") }
        if line.hasPrefix("Version: ") { items[last].version = String(line.dropFirst(9)) }
      }
    }
  }

  package static func version(_ release: Release) -> String { release.text.dropFirst() + "-1.1" }

  package subscript(name: String) -> Item? {
    get { items.first { $0.name == name } }
    set {
      guard let index = items.firstIndex(where: { $0.name == name }), let newValue else { return }
      items[index] = newValue
    }
  }

  package var text: String {
    items.map { item in
      """
      Package: \(item.name)
      Status: \(item.isHeld ? "hold" : "install") ok installed
      Maintainer: Kubernetes Authors <dev@kubernetes.io>
      Architecture: amd64
      Version: \(item.version)

      """
    }.joined(separator: "\n")
  }
}

/// The apt and dpkg files that describe a node's packages.
package enum PackageFiles {
  /// The apt source for Kubernetes. Its URL names the minor release.
  package static let source = "/etc/apt/sources.list.d/kubernetes.list"
  /// Holds the minor release that the last `apt-get update` found.
  package static let lists = "/var/lib/apt/updated"

  static func layer(_ release: Release) -> GeneratedFiles {
    GeneratedFiles([
      InstalledPackages.path: { InstalledPackages(release).text },
      lists: { release.series },
      source: {
        "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/\(release.series)/deb/ /\n"
      },
    ])
  }
}

extension System {
  /// The Kubernetes packages of the program's machine; nil if it is not a node.
  package mutating func packages() -> InstalledPackages? {
    guard case .host = context.place, let text = worldFile(InstalledPackages.path) else {
      return nil
    }
    return InstalledPackages(text)
  }

  /// The installed release of a package, such as `kubelet`; nil if the machine is not a node.
  package mutating func release(of package: String) -> Release? {
    packages()?[package].flatMap { Release($0.version) }
  }
}
