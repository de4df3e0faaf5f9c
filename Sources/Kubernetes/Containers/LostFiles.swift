import Files

/// The files that a container had written when it was removed or replaced. Only `why` reads them.
package struct LostFiles: Sendable {
  package let place: Place
  /// Set for a Docker container. A pod's spec is in the store's history.
  package let spec: ContainerSpec?
  package let disks: Disks
}

extension ContainerRuntime {
  private static let maximumLostFiles: Int = 16

  package mutating func keepFiles(of place: Place, _ disks: Disks) {
    let spec: ContainerSpec? = standaloneContainer(at: place)?.spec
    if spec?.isBuildStep == true { return }
    // Keep only the first and latest run of a container, so that a crash loop does not evict other
    // entries.
    let earlierRuns: [Int] = lostFiles.indices.filter { lostFiles[$0].place == place }
    if earlierRuns.count > 1 { lostFiles.remove(at: earlierRuns[1]) }
    if lostFiles.count == Self.maximumLostFiles { lostFiles.removeFirst() }
    lostFiles.append(LostFiles(place: place, spec: spec, disks: disks))
  }
}
