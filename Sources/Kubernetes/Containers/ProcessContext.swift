import Files
import Resources

/// Where and as whom a program runs.
package struct ProcessContext: Hashable, Sendable {
  package typealias Place = ClusterAPI.Place

  package var place = Place.workstation
  package var user = User.admin
  package var language = Language.english
  /// True when the output is a terminal; programs ask before they draw.
  package var isTerminal = false
  /// True when a user types the program's standard input.
  package var isInteractive = false
  package var columns = 80
  /// The user that it runs as, where that is not its place's own (`docker exec -u`, `su`).
  package var account: FileUser?
  /// The place whose network it uses, where that is not its own (`nsenter -n`).
  package var network: Place?
  /// True for checks and installers, whose kubectl does not depend on the learner's credentials.
  package var hasOwnKubeconfig: Bool = false
  /// False to skip a client's start-up time and the namespace controller's grace period.
  package var hasRealisticDelays: Bool = true
  /// False while a transcript from before 0.8.0 replays.
  package var hasRealisticServers: Bool = true
  /// False in older transcripts, whose kubectl never read invalid JSON as YAML.
  package var allowsYAMLFallback: Bool = true
  /// True when the last of several manifests for one static pod overrides the others.
  package var lastManifestWins: Bool = false
  /// True if a node's packaged programs run only from paths that exist.
  package var checksProgramPaths: Bool = true
  package var hasKubectlShortcut: Bool = true
  /// True if pods that are bound to a nonexistent node are deleted.
  package var collectsOrphanedPods: Bool = false
  /// True if wget does not overwrite an earlier download.
  package var keepsDownloads: Bool = false
  /// True if a polling loop is stopped at its work limit.
  package var limitsPolling: Bool = true
  /// Selects the PID range of static pods from this process on. Nil keeps the current range.
  package var hasShortStaticPIDs: Bool?
  /// The lines that were typed at the prompt. Only a line that runs `history` gets them.
  package var history: [String] = []

  package init() {}
}
