import Cluster
import Files
import Platform

import struct Charts.HelmIgnore
import struct Docker.IgnoreRules

/// Decides which files a folder traversal leaves out when the command does not name them.
struct TraversalRules {
  private static let projectMarkers: [String] = [
    "Dockerfile", "compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml",
    "package.json", "requirements.txt", "pyproject.toml", "go.mod", "pom.xml",
    "Chart.yaml", ".git/",
  ]
  /// Files that are read even if they are ignored, because ignore files often list themselves and
  /// the files that define the build.
  static let buildFiles: [String] = [
    ".dockerignore", ".gitignore", ".helmignore", "Dockerfile", "compose.yaml", "compose.yml",
    "docker-compose.yaml", "docker-compose.yml",
  ]

  /// Reads like `Disk.read`, from the disk or from the uploads.
  let read: (String) -> String?
  /// Parsed ignore files by folder. These caches last for one line.
  private var ignoreFiles: [String: (helm: HelmIgnore?, docker: IgnoreRules)] = [:]
  private var gitIgnores: [String: GitIgnore] = [:]
  /// Whether Git ignores a folder, by path.
  private var gitFolders: [String: Bool] = [:]

  init(read: @escaping (String) -> String?) { self.read = read }

  /// The file, or its ancestor folder, that a `.helmignore` or `.dockerignore` in the walked tree
  /// lists; nil if none does.
  ///
  /// - Parameter isBuild: true if Docker has already applied `.dockerignore`.
  mutating func ignoredPart(of path: String, below root: String, isBuild: Bool) -> String? {
    guard !Self.buildFiles.contains(FilePath.split("/" + path).name) else { return nil }
    let chain: [String] = Self.chain(from: root, to: path)
    for (index, folder) in chain.dropLast().enumerated() {
      let rules: (helm: HelmIgnore?, docker: IgnoreRules) =
        ignoreFiles[folder] ?? (
          read(folder + "/.helmignore").flatMap { try? HelmIgnore($0) },
          IgnoreRules(file: read(folder + "/.dockerignore") ?? "")
        )
      ignoreFiles[folder] = rules
      let inner = { (part: String) in
        folder == "." ? part : String(part.dropFirst(folder.count + 1))
      }
      let isExcluded: Bool = !isBuild && rules.docker.excludes("/" + inner(path))
      let found: String? = chain[(index + 1)...].first { part in
        isExcluded && rules.docker.excludes("/" + inner(part))
          || rules.helm?.ignores(inner(part), isFolder: part != path) == true
      }
      if let found { return found }
    }
    return nil
  }

  /// The file, or the folder above it and below `root`, that Git ignores.
  mutating func gitIgnoredPart(of path: String, below root: String) -> String? {
    Self.chain(from: root, to: path).dropFirst().first { part in
      if let known = gitFolders[part] { return known }
      // The nearest file with a matching pattern decides.
      var verdict: Bool?
      for folder in Self.chain(from: ".", to: part).dropLast().reversed() where verdict == nil {
        let rules: GitIgnore =
          gitIgnores[folder]
          ?? GitIgnore(
            ["/.git/info/exclude", "/.gitignore"].compactMap { read(folder + $0) }
              .joined(separator: "\n"))
        gitIgnores[folder] = rules
        let inner = String(part.dropFirst(folder == "." ? 0 : folder.count))
        verdict = rules.ignores(inner, isFolder: part != path)
      }
      if part != path { gitFolders[part] = verdict == true }
      return verdict == true
    }
  }

  /// True if the command names a folder above the file that is not a whole project, such as `certs`.
  private func isInChosenFolder(
    _ path: String, below root: String, for purpose: DiskTraversal.Purpose?,
    _ traversals: FolderTraversals
  ) -> Bool {
    Self.chain(from: root, to: path).dropLast().contains { folder in
      folder != "." && traversals.names(folder, below: root, isBuild: purpose == .building)
        && !names(in: folder).contains(where: Self.isProjectMarker)
    }
  }

  /// True if a traversal may copy a file in `part`, which Git ignores, because the command refers to it.
  func admits(
    _ path: String, inIgnored part: String, below root: String, for purpose: DiskTraversal.Purpose?,
    _ traversals: FolderTraversals
  ) -> Bool {
    traversals.names(part, below: root, isBuild: purpose == .building)
      || traversals.refers(to: path, in: part, below: root)
      || isInChosenFolder(path, below: root, for: purpose, traversals)
  }

  /// True if a traversal may read a secret, because the command is evidently meant to include it.
  func admits(
    _ kind: Credentials.Kind, at path: String, below root: String,
    for purpose: DiskTraversal.Purpose?,
    _ traversals: FolderTraversals
  ) -> Bool {
    let isCopy: Bool = purpose == .copying || purpose == .building
    if purpose?.isForChart == true || kind == .manifest && !isCopy { return true }
    guard isInChosenFolder(path, below: root, for: purpose, traversals) else { return false }
    let (folder, name): (String, String) = FilePath.split(path)
    let folderName: String = FilePath.split(folder).name.lowercased()
    return kind == .manifest || kind == .tlsKey && hasCertificate(in: folder)
      || ["cert", "ssl", "tls", "pki", "secret", "key"].contains(where: folderName.hasBytes)
      || kind != .tlsKey && purpose == .reading && !name.hasPrefix(".")
  }

  /// Guesses whether a `.pem` key is an SSH key, as cloud providers issue them. A TLS key has a
  /// certificate beside it.
  func isSSHKey(_ kind: Credentials.Kind, at path: String) -> Bool {
    kind == .tlsKey && path.hasSuffix(".pem")
      && !hasCertificate(in: FolderTraversals.parent(of: path))
  }

  private func hasCertificate(in folder: String) -> Bool {
    names(in: folder).filter {
      [".crt", ".cer", ".cert", ".csr", ".pem"].contains(where: $0.hasSuffix)
    }
    .prefix(50).contains { read(folder + "/" + $0)?.hasBytes("BEGIN CERTIFICATE") == true }
  }

  private func names(in folder: String) -> [String] {
    (read(folder + "/") ?? "").split(separator: "\n").map(String.init)
  }

  private static func isProjectMarker(_ name: String) -> Bool { projectMarkers.contains(name) }

  /// The paths from `root` down to `path`, with both ends.
  static func chain(from root: String, to path: String) -> [String] {
    var chain: [String] = [path]
    while let last = chain.last, ![root, ".", "/"].contains(last) {
      chain.append(FolderTraversals.parent(of: last))
    }
    return chain.reversed()
  }
}
