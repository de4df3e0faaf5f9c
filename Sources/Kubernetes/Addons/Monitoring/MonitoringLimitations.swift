import Messages

/// What the kubelet's HTTP server and Heapster do not simulate.
package enum MonitoringLimitations {
  package static let tables: [LimitationTable] = [endpoints, heapster]

  package static let endpoints = LimitationTable("Kubelet endpoints", in: .nodes)

  static let heapster = LimitationTable("Heapster", in: .nodes)
}
