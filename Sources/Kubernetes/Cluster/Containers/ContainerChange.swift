import Resources
import Simulation

/// A kubelet's instruction to the runtime about a container's files and log.
enum ContainerChange: Sendable {
  /// A new run: an empty layer over the image, and a log of its own.
  case renew(ProcessContext.Place, hasHostFolders: Bool)
  /// The server that the container is made for starts; with its image where it is like all others of that.
  case serve(ProcessContext.Place, commonImage: String?)
  /// The container ends: every program in it does.
  case end(ProcessContext.Place)
  /// The pod is gone with everything in it.
  case removePod(uid: String, containers: [ProcessContext.Place])
}
