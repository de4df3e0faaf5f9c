/// A kubelet's instruction to the runtime about a container's files and log.
package enum ContainerChange: Sendable {
  /// A new run: an empty layer over the image, and a log of its own.
  case renew(ProcessContext.Place)
  /// Checks a pod's volumes and sandbox options against the node; the kubelet gets the result in the same event.
  case preparePod(node: String, uid: String)
  /// Prepares a container's mounts and security profiles; the kubelet gets the result in the same event.
  case create(ProcessContext.Place)
  /// The node lacks an image that may not be pulled.
  case missImage(String)
  /// Measures a node for its kubelet's eviction manager.
  case observe(node: String)
  /// The server that the container is made for starts; with its image where it is like all others of that.
  case serve(ProcessContext.Place, commonImage: String?)
  /// Sends SIGTERM to the container's own server, which is killed if it outlasts the grace period.
  case terminateServer(ProcessContext.Place, grace: Int64)
  /// Keeps a record of the servers of a container that is about to be killed.
  case noteServers(ProcessContext.Place)
  /// The container ends: every program in it does.
  case end(ProcessContext.Place)
  /// The pod is gone with everything in it.
  case removePod(uid: String, containers: [ProcessContext.Place])
}
