import Files

/// The Python or Node.js that a command name selects: an image's own, a distribution's, or a virtual environment's.
package struct ScriptInterpreter: Sendable {
  /// The first match in `PATH`; empty if there is none.
  package let path: String
  package let version: String
  /// True if apt or apk installed it.
  package let isFromDistribution: Bool
  package let isVirtual: Bool
  /// Where Python looks for packages. pip installs into the first.
  package let packageFolders: [String]

  package static let distributionFolder: String = "/usr/lib/python3/dist-packages"
  private static let header: String = "\u{7F}ELF "

  /// The content of a program that a distribution's package installs, which records its version.
  package static func program(version: String) -> String { header + version }

  package static func version(ofProgram text: String?) -> String? {
    text.flatMap { $0.hasPrefix(header) ? String($0.dropFirst(header.count)) : nil }
  }

  package init(
    _ name: String, searchPath: String?, imageVersion: String?, read: (String) -> String?
  ) {
    let folders: [Substring] = (searchPath ?? "").split(separator: ":")
    let candidates: [String] =
      name.contains("/") ? [name] : folders.map { "\($0)/\(name)" }
    path = candidates.first { read($0) != nil } ?? ""
    let installed: String? = path.isEmpty ? nil : Self.version(ofProgram: read(path))
    isFromDistribution = installed != nil
    version = installed ?? imageVersion ?? (Servers.isNode(name) ? "22.21.0" : "3.11.2")
    let prefix: String = FilePath.split(FilePath.split(path).folder).folder
    let settings: String? = path.isEmpty ? nil : read(prefix + "/pyvenv.cfg")
    isVirtual = settings != nil
    let shared: String = isFromDistribution ? Self.distributionFolder : ScriptPackages.pythonFolder
    packageFolders =
      (isVirtual ? ["\(prefix)/lib/python\(Self.series(of: version))/site-packages"] : [])
      + (settings?.contains("site-packages = false") == true ? [] : [shared])
  }

  /// The interpreter that a server was started as.
  init(_ host: ServerHost, variables: [String: String]) {
    let name: String = host.arguments.first ?? ""
    self.init(
      name, searchPath: variables["PATH"],
      imageVersion: variables[Servers.isNode(name) ? "NODE_VERSION" : "PYTHON_VERSION"]
    ) { try? host.read(FilePath.absolute($0, in: host.folder)) }
  }

  /// `3.12` for `3.12.3`.
  package static func series(of version: String) -> String {
    version.split(separator: ".").prefix(2).joined(separator: ".")
  }

  package var series: String { Self.series(of: version) }

  func hasPackage(_ name: String, _ host: ServerHost) -> Bool {
    packageFolders.contains { host.files.entry(at: $0 + "/" + name) != nil }
  }
}
