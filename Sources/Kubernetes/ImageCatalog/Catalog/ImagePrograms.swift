import Messages
import Tree

/// The programs that real images have and the simulation does not run.
enum ImagePrograms {
  /// True when the real image of a repository has such a program.
  static func contains(_ program: String, in repository: String) -> Bool {
    byRepository[repository]?.contains(program) ?? false
  }

  /// The toolchain of the images that are built on `buildpack-deps`.
  static let forBuilding: Set<String> = ["autoconf", "cc", "g++", "gcc", "make", "pkg-config"]

  /// Every program, in byte order.
  static let names: [String] = Array(Set(byRepository.values.joined()))
    .sortedByBytes()

  /// Each row is `REPOSITORY…: PROGRAM…`.
  private static let byRepository: [String: Set<String>] = RowFile(
    "programs.txt", text: EmbeddedFiles.text
  )
  .read(into: [:]) { found, row in
    let cells: [RowFile.Row] = try row.cells(":", count: 2...2)
    for name in cells[0].words {
      let repository: String = "docker.io/" + (name.contains("/") ? "" : "library/") + name
      found[repository, default: []].formUnion(cells[1].words)
    }
  }
}
