import Cluster
import Scoring

extension Rules {
  func switches(inSandbox: Bool) -> Switches {
    var switches = Switches(hasRealisticServers: self >= .v080)
    switches.hasRealisticDelays = self >= .v070
    switches.allowsYAMLFallback = self >= .v080
    switches.checksProgramPaths = self >= .v080
    switches.hasKubectlShortcut = hasKubectlShortcut
    switches.limitsPolling = self >= .v080
    switches.hasShortStaticPIDs = self >= .v080
    switches.recordsNetworkEdits = self >= .v090
    switches.hasAwkArrays = self >= .v090
    switches.lastManifestWins = self >= .v080 && inSandbox
    switches.collectsOrphanedPods = self >= .v080 && inSandbox
    switches.keepsDownloads = self >= .v080 && inSandbox
    switches.notesDifferences = inSandbox
    return switches
  }
}
