import Resources

/// The number of nodes that have each image (`ImageStateSummary`).
struct ImageCounts: Sendable {
  private var nodes: [String: Int] = [:]

  var isEmpty: Bool { nodes.isEmpty }
  func count(of image: String) -> Int { nodes[image] ?? 0 }

  mutating func count(_ node: Object<Node>, sign: Int) {
    for image in node.status.images {
      for name in image.names {
        let count = (nodes[name] ?? 0) + sign
        nodes[name] = count == 0 ? nil : count
      }
    }
  }
}
