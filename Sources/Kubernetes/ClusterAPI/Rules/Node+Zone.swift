import Resources

extension Object where K == Node {
  /// A key that combines the region and the zone (`utilnode.GetZoneKey`). Empty if the node has
  /// neither.
  public var zone: String {
    let labels = metadata.labels
    let zone =
      labels["topology.kubernetes.io/zone"] ?? labels["failure-domain.beta.kubernetes.io/zone"]
    let region =
      labels["topology.kubernetes.io/region"] ?? labels["failure-domain.beta.kubernetes.io/region"]
    return zone == nil && region == nil ? "" : "\(region ?? ""):\u{0}:\(zone ?? "")"
  }
}
