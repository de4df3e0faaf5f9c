import Hashing

extension PodWorker {
  /// The ID of the pod's sandbox, derived from the pod's UID.
  var sandboxID: String { SHA256.hex(of: "sandbox " + uid) }
}
