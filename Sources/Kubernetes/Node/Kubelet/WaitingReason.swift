/// Why a container is waiting. The raw value is `state.waiting.reason` in the container's status.
enum WaitingReason: String, Sendable {
  case crashLoopBackOff = "CrashLoopBackOff"
  case createContainerConfigError = "CreateContainerConfigError"
  case createContainerError = "CreateContainerError"
  case errImageNeverPull = "ErrImageNeverPull"
  case errImagePull = "ErrImagePull"
  case imagePullBackOff = "ImagePullBackOff"
  case invalidImageName = "InvalidImageName"

  /// True if the next attempt to pull the image or create the container must wait for
  /// `ContainerWorker.notBefore`. A crash loop's back-off is checked before that attempt.
  var delaysRetry: Bool {
    switch self {
    case .createContainerConfigError, .createContainerError, .errImagePull, .imagePullBackOff: true
    case .crashLoopBackOff, .errImageNeverPull, .invalidImageName: false
    }
  }
}
