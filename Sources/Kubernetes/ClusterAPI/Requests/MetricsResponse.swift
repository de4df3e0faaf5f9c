import Resources

/// The result of a request for pod metrics to the resource metrics API.
public enum MetricsResponse: Sendable {
  /// No APIService is registered for the API group.
  case unknown
  /// The group's server does not respond.
  case unavailable
  case pods([Object<PodMetrics>])

  /// client-go's error message, or an empty string on success.
  public var problem: String {
    switch self {
    case .unknown: "the server could not find the requested resource (get pods.metrics.k8s.io)"
    case .unavailable:
      "the server is currently unable to handle the request (get pods.metrics.k8s.io)"
    case .pods: ""
    }
  }
}
