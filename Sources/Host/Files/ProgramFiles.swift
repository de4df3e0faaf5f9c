/// The files of a machine or container as one program sees and changes them.
package struct ProgramFiles: Sendable {
  package let view: FileView
  package var user: FileUser
  package private(set) var disks: Disks
  /// The program's changes, in order.
  package private(set) var changes: [FileChange] = []
  private let time: Int64

  package init(_ view: FileView, _ disks: Disks, user: FileUser, time: Int64) {
    self.view = view
    self.disks = disks
    self.user = user
    self.time = time
  }

  /// A standalone file tree with these files, for testing a program.
  package init(_ texts: KeyValuePairs<String, String> = [:]) {
    var root = Mount("/", source: "overlay", type: "overlay")
    root.disk = "root"
    root.layers = [FileTree(texts.map { ($0.key, FileNode(.text($0.value))) })]
    self.init(FileView([root]), Disks(), user: .root, time: 0)
  }

  package func read(_ path: String) throws(FileProblem) -> String {
    let found = try view.find(path, disks, as: user)
    guard found.node.isFile else { throw .isFolder }
    guard user.may(.read, found.node), let text = found.node.text else { throw .denied }
    return text
  }

  /// The names in a folder in byte order.
  package func names(in folder: String) throws(FileProblem) -> [String] {
    try view.list(folder, disks, as: user)
  }

  package mutating func write(_ path: String, _ text: String) throws(FileProblem) {
    make(try view.write(path, text, disks, as: user, time: time))
  }

  /// Creates a folder unless it already exists.
  package mutating func makeFolder(_ path: String) throws(FileProblem) {
    if let found = try? view.find(path, disks, as: user) {
      guard found.node.isFolder else { throw .exists }
      return
    }
    make(try view.make(.folder, at: path, disks, as: user, time: time))
  }

  /// Creates a folder and its parents like `mkdir -p`, ignoring errors.
  package mutating func makeFolders(_ path: String) {
    var folder = ""
    for part in path.split(separator: "/").prefix(64) {
      folder += "/" + part
      try? makeFolder(folder)
    }
  }

  /// Looks up a user in `/etc/passwd`.
  package func account(_ name: String) -> FileUser? {
    let accounts = Accounts(passwd: (try? read("/etc/passwd")) ?? "", group: "")
    return (try? accounts.find(name))?.user
  }

  /// Changes the owner recursively, like `chown -R`. Symbolic links are skipped.
  package mutating func changeOwner(_ path: String, to owner: FileUser) throws(FileProblem) {
    let node = try view.find(path, disks, as: user, followsLast: false).node
    if node.target != nil { return }
    if node.user != owner.user {
      make(try view.change(path, disks, as: user) { $0.user = owner.user })
    }
    for name in node.isFolder ? try names(in: path) : [] {
      try changeOwner(path + "/" + name, to: owner)
    }
  }

  package mutating func remove(_ path: String) throws(FileProblem) {
    make(try view.remove(path, disks, as: user))
  }

  private mutating func make(_ change: FileChange) {
    disks.make(change)
    changes.append(change)
  }
}
