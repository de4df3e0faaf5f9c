import Cluster

extension System {
  /// Adds a note for a unit that is not simulated, if real machines often have it or the user wrote
  /// its unit file.
  mutating func reportMissingUnit(_ name: String) {
    let table = ShellLimitations.units
    for folder in ["/etc/systemd/system", "/lib/systemd/system", UnitFiles.folder]
    where names(in: folder)?.contains(where: { $0 == name || $0 == name + ".service" }) == true {
      return report(table["your own units", shownAs: name])
    }
    let isOtherType: Bool = [".target", ".socket", ".timer", ".slice", ".mount"].contains(
      where: name.hasSuffix)
    report(table[isOtherType || name.hasPrefix("systemd-") ? "systemd-*" : name, shownAs: name])
  }
}
