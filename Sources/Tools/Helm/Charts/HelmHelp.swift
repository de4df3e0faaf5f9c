import ClientHelp
import Cluster
import Flags

/// The `--help` pages, whose text is in `ClientHelp/Data/helm.txt`.
enum HelmHelp {
  /// - Parameter path: the words after `helm`, which may name a group or be empty.
  static func print(_ path: [String], _ system: inout System) {
    let verb: (any HelmVerb)? = Helm.commands[path]
    // Hide flags without a description, which exist only for compatibility or are not simulated.
    let described: [String] = HelpPage(["helm"] + path, flags: verb?.flags ?? []).flags
      .filter { $0.help != .none }.map(\.name)
    let flags: [FlagSpec] = (verb?.flags ?? []).filter { described.contains($0.name) }
    var page = HelpPage(["helm"] + path, flags: flags, inherits: true)
    page.aliases = verb?.aliases ?? []
    system.print(page.text(system.context.language))
  }
}
