import Files
import Resources
import Simulation

/// A container as its runtime has it, whoever had it made: a kubelet for a pod, or dockerd.
package struct RuntimeContainer: Sendable {
  package let machine: String
  /// Decides which programs it has.
  package let image: Image?
  package let imageName: String
  package let hostName: String
  package let address: String
  let user: FileUser
  /// The command line that the container was started with.
  let words: [String]
  let startedAt: Instant?
  let isRunning: Bool
  /// True when the container's main program is a server.
  let isServer: Bool
  /// True when nothing in the container's configuration sets it apart from others of its image.
  let isCommon: Bool
  /// True when the image's entrypoint script has run first.
  let hasScript: Bool
}
