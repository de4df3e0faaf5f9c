import Resources

/// The answer to a client that asks the resource metrics API for pods.
public enum MetricsAnswer: Sendable {
  /// No APIService names the group.
  case unknown
  /// The server behind the group does not answer.
  case unavailable
  case pods([Object<PodMetrics>])

  /// How client-go words it that there is no answer.
  public var problem: String {
    switch self {
    case .unknown: "the server could not find the requested resource (get pods.metrics.k8s.io)"
    case .unavailable:
      "the server is currently unable to handle the request (get pods.metrics.k8s.io)"
    case .pods: ""
    }
  }
}
