import Files
import Resources

/// A repository of the model's registries: a row of the catalogue, from which each of its tags follows.
package final class ImageRecipe: Sendable {
  let repository: String
  let tags: ImageTags
  let base: ImageBase
  /// Megabytes over the network: of the usual tags, and of those on Alpine and of the slim ones.
  private let (megabytes, smallMegabytes): (Int64, Int64)
  /// A script that prepares the container and then runs the command, or the program itself.
  let entrypoint: [String]
  let command: [String]
  /// The ports that it declares; its program listens on the first.
  let ports: [Int32]
  /// `{version}` stands for the release, `{series}` for its major version and `{minor}` for its first two numbers.
  let environment: StringMap
  /// Variables that a tag sets beside them.
  let presets: [String: StringMap]
  let folder: String
  let user: Int64
  /// Empty unless `USER` gives a name rather than a number.
  let userName: String
  /// The group that `USER` gives after a colon.
  let group: Int64?
  /// The accounts that it adds to its base.
  let users: [ImageUser]
  /// The files that it adds to its base.
  let layer: FileTree
  /// The same for its tags on Alpine, where the users are others.
  let alpineLayer: FileTree?
  /// Paths that its HTTP server answers, with their bodies, by port.
  let pages: [Int32: [String: String]]
  /// Whole lines that its program logs when it starts.
  let greeting: String
  /// True when the image's program runs until it is stopped.
  let isServer: Bool
  /// The exit status of a program of which the model has only the greeting: `irb` where nobody types.
  let status: Int32?
  /// Packages that it adds to its base (`SystemPackage`), separated by spaces; `*` for all.
  let tools: String
  /// True when the usual tags are built on `buildpack-deps`, which has more packages.
  let isForBuilding: Bool
  /// The catalogue's image that this one was built on; nil for the catalogue's own.
  let parent: Image?
  /// The file name of the stock entrypoint script that ends in `exec "$@"`; empty if there is none.
  package let stockScript: String
  /// Variants that run another program, by the word in their tags: `apache` for `php:8-apache`.
  let flavors: [(word: String, recipe: ImageRecipe)]
  /// True when it stands in for an image outside the catalogue.
  let isPlaceholder: Bool
  /// The image's ID if it was built and pushed in this world.
  let buildID: String?

  // Not inlined: a copy in each row of the catalogue would only cost the compiler time.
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
    self.folder = folder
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
    self.status = status
    self.pages = pages
    self.greeting = greeting.map { $0 + "\n" }.joined()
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

  /// An image that somebody has built on one of the catalogue, and pushed.
  init(_ repository: String, _ image: DockerImage, on baseImage: Image?) {
    let below: ImageRecipe? = baseImage?.recipe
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
    folder = configuration.folder.isEmpty ? "/" : configuration.folder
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
    status = nil
    pages = below?.pages ?? [:]
    greeting = below?.greeting ?? ""
    isServer = below?.isServer ?? false
    tools = baseImage?.tools ?? ""
    isForBuilding = false
    parent = below?.parent ?? baseImage
    let script: String = below?.stockScript ?? ""
    let isReplaced: Bool = files.all(below: "").contains { FilePath.split($0.0).name == script }
    stockScript = isReplaced ? "" : script
    flavors = []
    isPlaceholder = below?.isPlaceholder ?? false
    buildID = image.id
  }

  /// Bytes over the network; tags differ a little, as in reality.
  func size(of tag: String, isSmall: Bool) -> Int64 {
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    for byte in repository.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
    for byte in tag.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
    return (isSmall ? smallMegabytes : megabytes) * 1_000_000 + Int64(hash % 900_000)
  }
}

/// A user that an image adds to its `/etc/passwd`.
struct ImageUser: Sendable {
  let name: String
  let number: Int64
  /// On Alpine, where it is another number.
  var small: Int64?
  /// Its primary group, unless that has the user's name and number. The name is empty for a group of the base.
  var group: (name: String, number: Int64)?
  var home = "/nonexistent"
  var shell = "/bin/false"
  /// A folder that is its own, beside its home.
  var owns: String?

  func number(on base: ImageBase) -> Int64 { base == .alpine ? small ?? number : number }

  /// The files that name them, over those of the base.
  static func files(_ users: [ImageUser], on base: ImageBase) -> [(String, FileNode)] {
    guard !users.isEmpty else { return [] }
    let below = BaseFiles.layer(of: base)
    func text(_ path: String) -> String {
      if case .node(let node)? = below[path] { return node.text ?? "" }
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
