import Files

extension World {
  /// Creates an executable file on every machine, without any event.
  package mutating func install(script: String, at path: String) {
    for name in machineNames {
      let disk: String = name == Place.workstationName ? DiskName.workstation : DiskName.host(name)
      files[disk, path] = .node(FileNode(.text(script), mode: 0o755))
    }
  }
}
