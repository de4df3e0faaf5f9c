import Files

/// Searches a container's files for a program, through its mounts and its `PATH`.
struct ProgramSearch {
  let view: FileView
  let disks: Disks
  let folder: String
  let searchPath: String
  let image: Image?

  static let defaultPath: String = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
  private static let standardFolders: [String] = defaultPath.split(separator: ":").map(String.init)

  private func candidates(_ program: String) -> [String] {
    program.contains("/")
      ? [program] : searchPath.split(separator: ":").prefix(64).map { "\($0)/\(program)" }
  }

  /// The file that a program's name or path refers to.
  func file(_ program: String) -> (path: String, node: FileNode)? {
    for path in candidates(program) {
      let found = try? view.find(FilePath.absolute(path, in: folder), disks)
      if let node = found?.node, node.text != nil { return (path, node) }
    }
    return nil
  }

  /// True when the image has a program that the container cannot find: a mount hides it, it was deleted, or it is not
  /// on the `PATH`.
  func isLost(_ program: String) -> Bool {
    guard let image, file(program) == nil else { return false }
    let layer: FileTree = image.layer
    for path in candidates(program) {
      switch layer[FilePath.absolute(path, in: folder)] {
      case .hidden?: return true
      case .node(let node)? where !node.isFolder: return true
      default: continue
      }
    }
    guard let path = image.path(ofProgram: FilePath.split(program).name) else { return false }
    // Real images have links to their programs and further `PATH` entries, which the model omits.
    let isSearched: Bool =
      !program.contains("/") && Self.standardFolders.contains(FilePath.split(path).folder)
    return isSearched || file(path) == nil
  }

  /// The script that a program refers to; nil for a binary, a stock entrypoint script or a missing file.
  func script(_ program: String) -> (path: String, text: String, isExecutable: Bool)? {
    guard let (path, node) = file(program), let text = node.text, !text.isEmpty,
      !text.utf8.starts(with: "\u{7F}ELF".utf8), text != ImageFiles.stockScript
    else { return nil }
    return (path, text, node.mode & 0o111 != 0)
  }
}

/// How a container's files change the meaning of a simulated program's name.
package enum ProgramOverride: Hashable, Sendable {
  case lost
  /// An executable script at this path is found first.
  case script(String)
}

extension System {
  /// Nil outside containers, and if the name has its usual meaning.
  package mutating func override(ofProgram name: String) -> ProgramOverride? {
    guard case .container = context.place else { return nil }
    let (world, place, folder) = (world, context.place, session.folder)
    let searchPath: String = session.variables["PATH"] ?? ProgramSearch.defaultPath
    let answer = tape.perform(at: {
      guard searchPath != ProgramSearch.defaultPath || world.mayOverridePrograms(at: place) else {
        return .text(nil)
      }
      let search: ProgramSearch = ProgramSearch(
        view: world.fileView(at: place), disks: world.files, folder: folder,
        searchPath: searchPath, image: world.runtimeContainer(at: place)?.image)
      if let script = search.script(name), script.isExecutable { return .text(script.path) }
      return .text(search.isLost(name) ? "" : nil)
    })
    guard case .text(let path?) = answer else { return nil }
    return path.isEmpty ? .lost : .script(path)
  }
}

extension World {
  /// False for a pod's container that has only its catalog image's files, which saves assembling its file view.
  fileprivate func mayOverridePrograms(at place: ProcessContext.Place) -> Bool {
    registry.hasBuilds || files[Self.layerDisk(place)] != nil
      || container(at: place)?.spec.hasOwnMounts != false
  }
}
