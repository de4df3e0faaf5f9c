import Resources

extension Object where K == Node {
  /// Region and zone as one name (`utilnode.GetZoneKey`); empty for a node without either.
  public var zone: String {
    let labels = metadata.labels
    let zone =
      labels["topology.kubernetes.io/zone"] ?? labels["failure-domain.beta.kubernetes.io/zone"]
    let region =
      labels["topology.kubernetes.io/region"] ?? labels["failure-domain.beta.kubernetes.io/region"]
    return zone == nil && region == nil ? "" : "\(region ?? ""):\u{0}:\(zone ?? "")"
  }
}
