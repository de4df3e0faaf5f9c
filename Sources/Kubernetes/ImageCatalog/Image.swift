import Files
import Resources
import Servers

/// A pullable image: a recipe at one tag, which determines its files, programs and defaults.
package struct Image: Sendable {
  package let recipe: ImageRecipe
  package let tag: String
  private let match: ImageTags.Match

  init(
    _ recipe: ImageRecipe, tag: String,
    _ match: ImageTags.Match = ImageTags.Match(version: nil, isAlpine: false, isSlim: false)
  ) {
    self.recipe = recipe
    self.tag = tag
    self.match = match
  }

  package var repository: String { recipe.repository }
  package var base: ImageBase { match.isAlpine ? .alpine : recipe.base }
  /// The compressed size in bytes.
  package var size: Int64 { recipe.size(of: tag, isSmall: match.isAlpine || match.isSlim) }
  /// The full version that the tag resolves to, such as `1.27.5` for `1.27`. Empty if the
  /// repository has no versions.
  package var version: String { match.version?.text ?? "" }
  /// The default working directory.
  package var workingDirectory: String { recipe.workingDirectory }
  /// The default user ID.
  package var user: Int64 { recipe.user }
  /// The user name in `USER`. Empty if `USER` is numeric or absent.
  package var userName: String { recipe.userName }
  /// The default group ID.
  package var group: Int64 { recipe.group ?? account(user).group }
  package var ports: [Int32] { recipe.ports }

  /// The primary group and home directory that a runtime finds for a user ID.
  package func account(_ number: Int64) -> (group: Int64, home: String) {
    if number == 0 { return (0, "/root") }
    if let found = recipe.users.first(where: { $0.number(on: base) == number }) {
      return (found.group?.number ?? number, found.home)
    }
    let found: Accounts.User? = BaseFiles.users[base]?.first { $0.number == number }
    return (found?.group ?? 0, found?.home ?? "/")
  }

  /// The command that precedes a container's arguments: a setup script, or the program itself.
  package var entrypoint: [String] { recipe.entrypoint }
  /// The image's CMD: the default arguments.
  package var command: [String] { recipe.command }
  /// The main program, after any stock entrypoint script. Empty if the image has none.
  package var program: String { ContainerCommand(entrypoint + command, self).words.first ?? "" }

  /// True when the image contains a server of this name or path.
  package func serves(_ program: String) -> Bool {
    let name = FilePath.split(program).name
    let mainName = FilePath.split(self.program).name
    if base == .busybox, Servers.applets.contains(name) { return true }
    if isPlaceholder { return !PlaceholderServer.isSystemTool(name) && layer[program] == nil }
    if isAlias(name) { return true }
    // `python` is `python3`.
    let isMain: Bool = name == mainName || name + "3" == mainName
    if !name.isEmpty, name == recipe.stockScript { return isServer }
    if let parent = recipe.parent {
      return name != parent.recipe.stockScript && parent.serves(program)
        || isMain && Servers.find(name) != nil
    }
    if isMain, isServer || exitCode != nil || Servers.find(name) != nil { return true }
    return ImagePrograms.contains(name, in: repository)
      || ImagePrograms.forBuilding.contains(name) && tools == SystemPackage.forBuilding
  }

  /// The catalog image that this image was built on, or this image if it is in the catalog.
  package var stock: Image { recipe.parent ?? self }

  /// True if `name` is the file name of the catalog image's main program.
  package func isMainProgram(_ name: String) -> Bool {
    FilePath.split(stock.program).name == name
  }

  /// True for a placeholder, which replaces an image that is not in the catalog.
  package var isPlaceholder: Bool { recipe.isPlaceholder }

  /// True if the image's server is a stub that only opens the real server's ports. Cluster add-ons
  /// are excluded, because the cluster simulates them elsewhere.
  package var isStandIn: Bool {
    stock.isServer && !ImageRegistry.simulatedByCluster.contains(stock.repository)
      && (stock.recipe.pages.isEmpty || stock.repository.hasPrefix("docker.io/library/"))
  }

  /// True if `name` is another name of the image's server, such as `apachectl`.
  package func isAlias(_ name: String) -> Bool {
    Servers.find(program)?.aliases.contains(FilePath.split(name).name) ?? false
  }

  /// True for an image that was built and pushed in this world.
  package var isPushed: Bool { recipe.buildID != nil }
  package var buildID: String? { recipe.buildID }

  /// The first number of the version, or the first two before PostgreSQL 10.
  var majorVersion: String {
    let hasTwoParts: Bool = repository == "docker.io/library/postgres" && version.hasPrefix("9.")
    return version.split(separator: ".").prefix(hasTwoParts ? 2 : 1).joined(separator: ".")
  }

  /// From PostgreSQL 18 on, the data is in a directory for each major version, below a single volume.
  private var hasVersionedData: Bool {
    repository == "docker.io/library/postgres" && Int(majorVersion) ?? 0 >= 18
  }

  /// The image's environment variables, with the version filled in.
  package var environment: StringMap {
    let minor: String = version.split(separator: ".").prefix(2).joined(separator: ".")
    let variables = StringMap(
      recipe.environment.map { name, text in
        if name == "PGDATA", hasVersionedData {
          return (name, "/var/lib/postgresql/\(majorVersion)/docker")
        }
        return (
          name,
          text.replacing("{version}", with: version).replacing("{series}", with: majorVersion)
            .replacing("{minor}", with: minor)
        )
      })
    return recipe.presets[tag].map { variables.merging($0) } ?? variables
  }

  /// The packages added to the base, separated by spaces. `*` means all packages.
  var tools: String {
    if recipe.isForBuilding, !match.isAlpine, !match.isSlim { return SystemPackage.forBuilding }
    return recipe.tools
  }

  /// The files that the image adds to its base.
  package var layer: FileTree {
    var layer: FileTree = match.isAlpine ? recipe.alpineLayer ?? recipe.layer : recipe.layer
    if hasVersionedData {
      layer.forget(below: "/var/lib/postgresql/data")
      if case .node(var home)? = layer["/var/lib/postgresql"] {
        home.mode = 0o1777
        layer["/var/lib/postgresql"] = .node(home)
      }
    }
    return layer
  }

  /// The paths that the real image declares with `VOLUME`.
  package var volumes: [String] {
    switch stock.repository {
    case "docker.io/library/postgres":
      [stock.hasVersionedData ? "/var/lib/postgresql" : "/var/lib/postgresql/data"]
    case "docker.io/library/mysql", "docker.io/library/mariadb": ["/var/lib/mysql"]
    case "docker.io/library/redis": ["/data"]
    case "docker.io/library/mongo": ["/data/configdb", "/data/db"]
    case "docker.io/library/registry": ["/var/lib/registry"]
    case "docker.io/library/rabbitmq": ["/var/lib/rabbitmq"]
    case "docker.io/library/cassandra": ["/var/lib/cassandra"]
    case "docker.io/library/zookeeper": ["/data", "/datalog", "/logs"]
    case "docker.io/jenkins/jenkins": ["/var/jenkins_home"]
    case "docker.io/prom/prometheus": ["/prometheus"]
    default: []
    }
  }

  /// The lines that the image's program logs at startup.
  package var startupLog: String { recipe.startupLog }

  /// True when the image's program runs until it is stopped.
  package var isServer: Bool { recipe.isServer }

  /// True for a program specific to this image: the main program, or one that the recipe lists as
  /// an empty file in `/usr/bin`.
  package func hasSpecificProgram(_ name: String) -> Bool {
    if FilePath.split(program).name == name { return true }
    guard case .node(let file)? = layer[SystemPackage.path(of: name)] else { return false }
    return file.content == .text("")
  }

  /// The exit code of a program that only prints `startupLog` and exits. Nil for other programs.
  package var exitCode: Int32? { recipe.exitCode }

  /// Returns the HTTP response bodies by path for a port. The result is empty for an open port
  /// without pages, and nil if nothing listens.
  package func pages(on number: Int32) -> [String: String]? {
    recipe.ports.contains(number) && number > 0 ? recipe.pages[number] ?? [:] : nil
  }
}
