import Files
import Hashing
import Resources

/// One repository of the catalog, from which the image for each of its tags is derived. An image
/// that the learner pushed also has a recipe.
package final class ImageRecipe: Sendable {
  let repository: String
  let tags: ImageTags
  let base: ImageBase
  /// The compressed size in megabytes of the default tags, and of the Alpine and slim tags.
  private let (megabytes, smallMegabytes): (Int64, Int64)
  /// A script that prepares the container and then runs the command, or the program itself.
  let entrypoint: [String]
  let command: [String]
  /// The exposed ports. The main program listens on the first.
  let ports: [Int32]
  /// In a value, `{version}` expands to the full version, `{series}` to the major version and
  /// `{minor}` to the first two numbers.
  let environment: StringMap
  /// Additional environment variables, by tag.
  let presets: [String: StringMap]
  /// The default working directory.
  let workingDirectory: String
  let user: Int64
  /// Empty unless `USER` gives a name rather than a number.
  let userName: String
  /// The group ID after the colon in `USER`, if there is one.
  let group: Int64?
  /// The accounts that it adds to its base.
  let users: [ImageUser]
  /// The files that it adds to its base.
  let layer: FileTree
  /// Replaces `layer` for Alpine tags, whose accounts differ. Nil if the image adds no users.
  let alpineLayer: FileTree?
  /// HTTP response bodies, by port and then by path.
  let pages: [Int32: [String: String]]
  /// Whole lines that its program logs when it starts.
  let startupLog: String
  /// True when the image's program runs until it is stopped.
  let isServer: Bool
  /// The exit code of a program that only prints `startupLog` and exits, such as `irb` without input.
  let exitCode: Int32?
  /// Packages that it adds to its base (`SystemPackage`), separated by spaces; `*` for all.
  let tools: String
  /// True if the default tags are built on `buildpack-deps`, which has more packages.
  let isForBuilding: Bool
  /// The catalog image that a pushed image was built on. Nil for a catalog image.
  let parent: Image?
  /// The file name of the stock entrypoint script that ends in `exec "$@"`; empty if there is none.
  package let stockScript: String
  /// Variants that run another program, selected by a word in the tag, such as `apache` in
  /// `php:8-apache`.
  let flavors: [(word: String, recipe: ImageRecipe)]
  /// True for a placeholder, which replaces an image that is not in the catalog.
  let isPlaceholder: Bool
  /// The image's ID if it was built and pushed in this world.
  let buildID: String?

  // Not inlined, because a copy in each row of the catalog would only add compile time.
  @inline(never) init(
    _ repository: String, _ tags: ImageTags, on base: ImageBase = .debian, megabytes: Int64,
    small: Int64? = nil, entrypoint: [String] = [], runs command: [String] = [],
    ports: [Int32] = [], environment: StringMap = [:], folder: String = "/", user: Int64 = 0,
    userName: String = "", files: StringMap = [:], links: StringMap = [:], folders: [String] = [],
    groupWritableFolders: [String] = [],
    presets: [String: StringMap] = [:], users: [ImageUser] = [],
    pages: [Int32: [String: String]] = [:], greeting: [String] = [],
    endsWith status: Int32? = nil, isServer: Bool? = nil, tools: String = "",
    isForBuilding: Bool = false, flavors: [(word: String, recipe: ImageRecipe)] = [],
    isPlaceholder: Bool = false
  ) {
    self.repository =
      isPlaceholder || repository.contains(".") ? repository : "docker.io/" + repository
    self.tags = tags
    self.base = base
    self.megabytes = megabytes
    smallMegabytes = small ?? max(1, megabytes / 4)
    self.entrypoint = entrypoint
    self.command = command
    self.ports = ports
    self.environment = environment
    self.presets = presets
    self.workingDirectory = folder
    self.user = user
    self.userName = userName
    self.users = users
    group = nil
    var nodes = folders.map { ($0, FileNode.folder) }
    nodes += groupWritableFolders.map { ($0, FileNode(.folder, mode: 0o775)) }
    nodes += links.map { ($0.key, FileNode(.link($0.value))) }
    nodes += files.map {
      ($0.key, $0.value == BaseFiles.program.text ? BaseFiles.program : FileNode(.text($0.value)))
    }
    layer = FileTree(nodes + ImageUser.files(users, on: base))
    alpineLayer = users.isEmpty ? nil : FileTree(nodes + ImageUser.files(users, on: .alpine))
    self.exitCode = status
    self.pages = pages
    self.startupLog = greeting.map { $0 + "\n" }.joined()
    self.isServer = isServer ?? !ports.isEmpty
    self.tools = tools
    self.isForBuilding = isForBuilding
    parent = nil
    let script: String = FilePath.split(entrypoint.first ?? "").name
    stockScript = script.hasSuffix("entrypoint.sh") || script.hasSuffix("entrypoint") ? script : ""
    self.flavors = flavors
    self.isPlaceholder = isPlaceholder
    buildID = nil
  }

  /// Creates the recipe for an image that was built in the simulation and then pushed or loaded.
  init(_ repository: String, _ image: DockerImage, on baseImage: Image?) {
    let baseRecipe: ImageRecipe? = baseImage?.recipe
    let configuration = image.configuration
    self.repository = repository
    tags = ImageTags("")
    base = baseImage?.base ?? .distroless
    megabytes = max(1, image.size / 2_600_000)
    smallMegabytes = megabytes
    entrypoint = configuration.entrypoint
    command = configuration.command
    ports = configuration.exposedPorts.compactMap { Int32($0.prefix { $0 != "/" }) }
    environment = configuration.variables
    presets = [:]
    workingDirectory = configuration.workingDirectory.isEmpty ? "/" : configuration.workingDirectory
    var files = baseImage?.layer ?? FileTree()
    for layer in image.layers {
      for (path, entry) in layer.files.all(below: "") { files[path] = entry }
    }
    layer = files
    alpineLayer = nil
    func text(_ path: String) -> String {
      let entry = files[path] ?? BaseFiles.layer(of: baseImage?.base ?? .distroless)[path]
      if case .node(let node)? = entry { return node.text ?? "" }
      return ""
    }
    let accounts = Accounts(passwd: text("/etc/passwd"), group: text("/etc/group"))
    let account: FileUser? = (try? accounts.find(configuration.user))?.user
    let name = String(configuration.user.prefix { $0 != ":" })
    user = account?.user ?? 0
    userName = Int64(name) == nil ? name : ""
    group = configuration.user.contains(":") ? account?.group : nil
    users = accounts.users.map {
      ImageUser(name: $0.name, number: $0.number, group: ("", $0.group), home: $0.home)
    }
    exitCode = nil
    pages = baseRecipe?.pages ?? [:]
    startupLog = baseRecipe?.startupLog ?? ""
    isServer = baseRecipe?.isServer ?? false
    tools = baseImage?.tools ?? ""
    isForBuilding = false
    parent = baseRecipe?.parent ?? baseImage
    let script: String = baseRecipe?.stockScript ?? ""
    let isReplaced: Bool = files.all(below: "").contains { FilePath.split($0.0).name == script }
    stockScript = isReplaced ? "" : script
    flavors = []
    isPlaceholder = baseRecipe?.isPlaceholder ?? false
    buildID = image.id
  }

  /// Returns the compressed size in bytes. An FNV-1a hash of the name varies it slightly by tag, as
  /// real sizes do.
  func size(of tag: String, isSmall: Bool) -> Int64 {
    let hash: UInt64 = FNV.hash64((repository + tag).utf8)
    return (isSmall ? smallMegabytes : megabytes) * 1_000_000 + Int64(hash % 900_000)
  }
}

/// A user that an image adds to its `/etc/passwd`.
struct ImageUser: Sendable {
  let name: String
  let number: Int64
  /// The user ID on Alpine, if it differs.
  var alpineNumber: Int64?
  /// The primary group, if it differs from the user's name and ID. An empty name means that the
  /// base already has the group.
  var group: (name: String, number: Int64)?
  var home = "/nonexistent"
  var shell = "/bin/false"
  /// A directory that the user owns in addition to its home.
  var owns: String?

  func number(on base: ImageBase) -> Int64 { base == .alpine ? alpineNumber ?? number : number }

  /// Returns the users' directories, and the base's `/etc/passwd` and `/etc/group` with the users
  /// appended.
  static func files(_ users: [ImageUser], on base: ImageBase) -> [(String, FileNode)] {
    guard !users.isEmpty else { return [] }
    let baseFiles = BaseFiles.layer(of: base)
    func text(_ path: String) -> String {
      if case .node(let node)? = baseFiles[path] { return node.text ?? "" }
      return ""
    }
    var passwd = text("/etc/passwd")
    var group = text("/etc/group")
    var nodes: [(String, FileNode)] = []
    for user in users {
      let number: Int64 = user.number(on: base)
      let (groupName, groupID) = user.group ?? (user.name, number)
      passwd += "\(user.name):x:\(number):\(groupID)::\(user.home):\(user.shell)\n"
      if !groupName.isEmpty { group += "\(groupName):x:\(groupID):\n" }
      for case let folder? in [user.home, user.owns] where folder != "/nonexistent" {
        nodes.append((folder, FileNode(.folder, user: number, group: groupID)))
      }
    }
    return nodes + [
      ("/etc/passwd", FileNode(.text(passwd))), ("/etc/group", FileNode(.text(group))),
    ]
  }
}
