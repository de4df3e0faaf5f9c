import Files
import Messages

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
  /// A program keeps those that it started with, because every replay of its tape must make the same calls.
  package var switches = Switches()
  /// The lines that were typed at the prompt. Only a line that runs `history` gets them.
  package var history: [String] = []

  package init() {}
}
