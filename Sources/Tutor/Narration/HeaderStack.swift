import Tree
import Wire

/// The headers of a frame, outermost first, with the fields that a picture shows.
package struct HeaderStack {
  private let layers: [Dissection.Layer]
  /// The number of leading layers that belong to a tunnel; 0 for an unencapsulated packet.
  private let outerCount: Int

  package init(_ dissection: Dissection) {
    let names = dissection.layers.map(\.name)
    layers = dissection.layers
    if let tunnel = names.firstIndex(of: "VXLAN") {
      outerCount = tunnel + 1
    } else {
      let inner = names.lastIndex(of: "IPv4")
      outerCount = inner == names.firstIndex(of: "IPv4") ? 0 : inner ?? 0
    }
  }

  private func inner(_ name: String) -> Dissection.Layer? {
    layers.dropFirst(outerCount).first { $0.name == name }
  }

  /// The header values that identify a packet along its path, because neither tunnels nor address
  /// translation change them.
  package var identity: [String] {
    let fields = [
      ("ARP", "operation"), ("ARP", "sender IP"), ("ARP", "target IP"), ("IPv4", "id"),
      ("IPv4", "fragment offset"), ("ICMP", "type"), ("TCP", "sequence"), ("TCP", "flags"),
    ]
    return fields.map { inner($0)?.value($1) ?? "" }
  }

  /// `arp`, `request`, `reply` or `error`.
  var role: String {
    if inner("ARP") != nil { return "arp" }
    if inner("Quoted packet") != nil { return "error" }
    if let flags = inner("TCP")?.value("flags") {
      if flags.contains("RST") { return "error" }
      return flags.contains("ACK") ? "reply" : "request"
    }
    return inner("ICMP")?.value("type")?.hasSuffix("reply") == true ? "reply" : "request"
  }

  /// Returns the layer of this stack that corresponds to layer `index` of `other`: the one with the
  /// same name on the same side of the tunnel boundary.
  func counterpart(of index: Int, in other: HeaderStack) -> Dissection.Layer? {
    let side = index < other.outerCount ? layers.prefix(outerCount) : layers.dropFirst(outerCount)
    return side.first { $0.name == other.layers[index].name }
  }

  /// Returns the names of the headers that `earlier` has and this stack lacks.
  func removed(since earlier: HeaderStack?) -> [String] {
    guard let earlier else { return [] }
    return earlier.layers.indices.filter { counterpart(of: $0, in: earlier) == nil }
      .map { earlier.layers[$0].name }
  }

  /// Returns the headers as JSON for the web view (`PacketHeader[]` in `types/packet.d.ts`),
  /// marking what changed since `earlier`.
  func tree(since earlier: HeaderStack?) -> Value {
    .array(
      layers.enumerated().map { index, layer in
        let before = earlier?.counterpart(of: index, in: self)
        var tree: Value = [
          "name": .string(layer.name), "bytes": .int(Int64(layer.range.count)),
          "fields": .array(Self.fields(of: layer, since: before)),
        ]
        if index < outerCount { tree["outer"] = .bool(true) }
        if earlier != nil, before == nil { tree["added"] = .bool(true) }
        return tree
      })
  }

  private static func fields(of layer: Dissection.Layer, since before: Dissection.Layer?) -> [Value]
  {
    shownFields(of: layer.name).compactMap { name in
      guard let value = layer.value(name) else { return nil }
      var field: Value = ["name": .string(name), "value": .string(value)]
      if let old = before?.value(name), old != value { field["was"] = .string(old) }
      return field
    }
  }

  private static func shownFields(of layer: String) -> [String] {
    switch layer {
    case "Ethernet": ["source", "destination"]
    case "ARP": ["operation", "sender IP", "sender MAC", "target IP"]
    case "IPv4": ["source", "destination", "TTL"]
    case "ICMP": ["type", "next-hop MTU"]
    case "UDP": ["source port", "destination port"]
    case "TCP": ["source port", "destination port", "flags"]
    case "VXLAN": ["VNI"]
    default: []
    }
  }
}
