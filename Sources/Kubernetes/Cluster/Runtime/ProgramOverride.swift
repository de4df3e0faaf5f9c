/// How a container's files change the meaning of a simulated program's name.
package enum ProgramOverride: Hashable, Sendable {
  /// The program is no longer found, because its file is gone or is not on the `PATH`.
  case lost
  /// An executable script at this path is found first.
  case script(String)
}

extension System {
  /// Nil outside containers, and if the name has its usual meaning.
  package mutating func override(ofProgram name: String) -> ProgramOverride? {
    guard case .container = context.place else { return nil }
    let world = world
    let place = context.place
    let folder = session.folder
    let searchPath: String = session.variables["PATH"] ?? ProgramSearch.defaultPath
    let answer = tape.perform(at: {
      guard searchPath != ProgramSearch.defaultPath || world.mayOverridePrograms(at: place) else {
        return .text(nil)
      }
      let search = ProgramSearch(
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
    registry.hasCustomImages || files[DiskName.layer(place)] != nil
      || container(at: place)?.spec.hasOwnMounts != false
  }
}
