import Files
import Tree

/// The programs and release files of a catalog image, which follow from its tag and are computed on demand.
package struct ImageFiles: FileLayer {
  private let image: Image
  private let programPaths: [String]
  private let required: [RequiredFile]

  private init(image: Image) {
    self.image = image
    required = image.requiredFiles
    let managers: [String] =
      switch image.base {
      case .alpine: ["/sbin/apk"]
      case .debian, .ubuntu: ["/usr/bin/apt", "/usr/bin/apt-get", "/usr/bin/dpkg"]
      default: []
      }
    programPaths = image.ownProgramPaths + managers
  }

  /// The layers below an image's own files, the uppermost first.
  package static func layers(below image: Image?) -> [any FileLayer] {
    guard let image else { return [BaseFiles.layer(of: .debian)] }
    let isFromScratch: Bool = image.isPushed && image.recipe.parent == nil
    if isFromScratch { return [BaseFiles.layer(of: image.base)] }
    // Alpine, Ubuntu and BusyBox images come without tzdata.
    let zones: [any FileLayer] = [.debian, .redhat].contains(image.base) ? [TimeZoneFiles()] : []
    return [ImageFiles(image: image.stock), BaseFiles.layer(of: image.base)] + zones
  }

  /// The text of an entrypoint script whose setup the simulator performs.
  package static let stockScript: String =
    "#!/bin/sh\n# kubestep simulates the setup that the real script performs here.\nexec \"$@\"\n"

  package subscript(path: String) -> FileEntry? {
    if let text = SystemRelease.text(at: path, of: image) { return .node(FileNode(.text(text))) }
    let (folder, name) = FilePath.split(path)
    if folder == "/usr/bin", image.addsSystemProgram(name) { return .node(BaseFiles.program) }
    if let file = required.first(where: { $0.path == path }) { return .node(file.node) }
    guard programPaths.contains(path) else { return nil }
    let isScript: Bool = name == image.recipe.stockScript
    return .node(isScript ? FileNode(.text(Self.stockScript), mode: 0o755) : BaseFiles.program)
  }

  package func names(in folder: String) -> [String] {
    let prefix: String = folder + "/"
    let release: [String] = SystemRelease.paths.filter {
      $0.hasPrefix(prefix) && SystemRelease.text(at: $0, of: image) != nil
    }
    let names: [String] =
      (release + (programPaths + required.map(\.path)).filter { $0.hasPrefix(prefix) })
      .map { String($0.dropFirst(prefix.count).prefix { $0 != "/" }) }
    return folder == "/usr/bin"
      ? names + Image.systemPrograms.filter(image.addsSystemProgram) : names
  }
}

// Where an image keeps its programs.
extension Image {
  /// The common Linux tools, in byte order.
  fileprivate static let systemPrograms: [String] =
    (Applets.names(on: .alpine).filter { !["[[", "ash", "busybox", "sh"].contains($0) }
    + SystemPackage.all.flatMap(\.programs)).sortedByBytes()
  private static let systemNames: Set<String> = Set(systemPrograms)
  private static let applets: Set<String> = Set(Applets.names(on: .alpine))

  /// The folders of main programs that are not in `/usr/local/bin`.
  private static let folders: [String: String] = [
    "nginx": "/usr/sbin", "mysqld": "/usr/sbin", "mariadbd": "/usr/sbin", "mongod": "/usr/bin",
    "php-fpm": "/usr/local/sbin", "haproxy": "/usr/local/sbin", "caddy": "/usr/bin",
    "catalina.sh": "/usr/local/tomcat/bin", "mvn": "/usr/bin", "registry": "/bin",
  ]

  /// True for a common tool that this image has in `/usr/bin`, on top of its base's files.
  fileprivate func addsSystemProgram(_ name: String) -> Bool {
    guard base.hasShell, Self.systemNames.contains(name) else { return false }
    if base.isBusybox, Self.applets.contains(name) { return false }
    if base == .busybox, name == "telnet" { return false }
    return !SystemPackage.isMissing(name, on: base, with: tools)
  }

  package var requiredFiles: [RequiredFile] { RequiredFile.all(of: stock) }

  /// The entrypoint script, the main program and the clients that come with it.
  fileprivate var ownProgramPaths: [String] {
    guard !isPlaceholder else { return [] }
    let main: String = program
    var paths: [String] = []
    for word in recipe.stockScript.isEmpty ? [main] : [entrypoint[0], main] where !word.isEmpty {
      let name: String = FilePath.split(word).name
      if base.hasShell, name == "sh" || name == "ash" || Self.systemNames.contains(name) {
        continue
      }
      if word.contains("/") {
        paths.append(FilePath.absolute(word, in: workingDirectory))
      } else if name == "postgres", base == .debian {
        paths.append("/usr/lib/postgresql/\(majorVersion)/bin/postgres")
      } else {
        paths.append((Self.folders[name] ?? "/usr/local/bin") + "/" + name)
      }
    }
    let local: String = "/usr/local/bin/"
    let system: String = "/usr/bin/"
    switch main {
    case "redis-server": return paths + [local + "redis-cli"]
    case "postgres":
      return paths + ["psql", "pg_isready"].map { (base == .alpine ? local : system) + $0 }
    case "mysqld": return paths + [system + "mysql", system + "mysqladmin"]
    case "mariadbd": return paths + [system + "mariadb", system + "mariadb-admin"]
    case "python3": return paths + ["python", "pip", "pip3"].map { local + $0 }
    case "node": return paths + [local + "npm", local + "yarn"]
    default: return paths
    }
  }

  /// The path at which the catalog's image has a program; nil if it has no file for it.
  package func path(ofProgram name: String) -> String? {
    if isPushed, recipe.parent == nil { return nil }
    let image: Image = stock
    if let path = image.ownProgramPaths.first(where: { FilePath.split($0).name == name }) {
      return path
    }
    if base.isBusybox, Self.applets.contains(name) { return Applets.path(of: name, on: base) }
    return base.hasShell && name == "sh" || image.addsSystemProgram(name)
      ? SystemPackage.path(of: name) : nil
  }
}
