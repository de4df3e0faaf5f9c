import Cluster
import Messages

/// The disk space that apt and apk use in a container.
///
/// Each package is one nominal file, which has a size but does not store that many bytes. Its text
/// says why it was installed: `dependency`, the name of an apk `--virtual` group, or nothing if the
/// user asked for it.
enum PackageSizes {
  private static let folder: String = "/usr/lib/packages"
  private static let automatic: String = "dependency"
  /// Build images such as gcc already have these packages.
  private static let toolchain: [String] = ["g++", "gcc", "libc-devtools", "libc6-dev", "make"]

  /// A `+` before a name in `needs` marks a recommended package, which is optional.
  private typealias Package = (megabytes: Int, needs: [String])

  private static let rows: [String: Package] = RowFile(
    "packages/sizes.txt", text: EmbeddedFiles.text
  )
  .read(into: [:]) { found, row in
    let cells: [RowFile.Row] = try row.cells(count: 2...Int.max)
    found[cells[0].text] = (try cells[1].value("size") { Int($0) }, cells[2...].map(\.text))
  }

  private static func row(_ name: String) -> Package? {
    rows[name.hasPrefix("openjdk") ? "openjdk" : name]
  }

  /// The packages and everything that they pull in.
  private static func closure(of names: [String], withRecommended: Bool) -> [String] {
    names
      + names.flatMap { name in
        let needed: [String] = (row(name)?.needs ?? []).filter {
          withRecommended || !$0.hasPrefix("+")
        }
        return closure(
          of: needed.map { String($0.trimmingPrefix("+")) }, withRecommended: withRecommended)
      }
  }

  static func addLists(_ system: inout System) {
    if system.imageBase == .alpine {
      return system.addNominalFile("/var/cache/apk/APKINDEX.tar.gz", kilobytes: 2_500)
    }
    system.addNominalFile(
      "/var/lib/apt/lists/main_Packages.lz4",
      kilobytes: system.imageBase == .ubuntu ? 50_000 : 19_900)
  }

  static func install(_ names: [String], arguments: [String], _ system: inout System) {
    let isAlpine: Bool = system.imageBase == .alpine
    if isAlpine, !arguments.contains("--no-cache") { addLists(&system) }
    let words: [String] = arguments.flatMap { $0.split(separator: "=").map(String.init) }
    let group: String? =
      isAlpine ? words.drop { $0 != "--virtual" && $0 != "-t" }.dropFirst().first : nil
    let recommends: Bool = !isAlpine && !arguments.contains("--no-install-recommends")
    for name in closure(of: names, withRecommended: recommends) {
      // Alpine's base has the TLS libraries.
      if isAlpine && name == "openssl" && !names.contains(name) { continue }
      if toolchain.contains(name), system.hasServer("gcc") { continue }
      let megabytes: Int =
        row(name)?.megabytes ?? (RealPackages.isPassive(name) ? 0 : 2)
      system.addNominalFile(
        folder + "/" + name, kilobytes: megabytes * (isAlpine ? 750 : 1000),
        text: names.contains(name) ? group ?? "" : automatic)
    }
  }

  /// The packages that `apk add --virtual GROUP` installed.
  static func members(of group: String, _ system: inout System) -> [String] {
    (system.names(in: folder) ?? []).filter { system.worldFile(folder + "/" + $0) == group }
  }

  /// Returns false if the package was not installed here.
  static func remove(_ name: String, _ system: inout System) -> Bool {
    system.names(in: folder)?.contains(name) == true
      && system.removeFile(folder + "/" + name) == nil
  }

  /// Removes the dependencies that no package needs anymore.
  static func removeOrphans(_ system: inout System) {
    let candidates: [String] = members(of: automatic, &system)
    let requested: [String] = (system.names(in: folder) ?? []).filter { !candidates.contains($0) }
    let needed: [String] = closure(of: requested, withRecommended: system.imageBase != .alpine)
    for name in candidates where !needed.contains(name) { system.removeFile(folder + "/" + name) }
  }
}
