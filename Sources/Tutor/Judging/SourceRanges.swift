import Tree

import struct Wire.CIDR

/// The clients that a Service's load balancer admits, as the shortest list of CIDR blocks.
struct SourceRanges: ComputedSubject {
  let service: String

  private static let annotation: String = "service.beta.kubernetes.io/load-balancer-source-ranges"

  func tree(in judged: JudgedState) -> Value? {
    guard let tree = judged.console.tree(of: service) else { return nil }
    var texts: [String] = tree["spec"]?.strings("loadBalancerSourceRanges") ?? []
    // The annotation applies only when the field is not set.
    if texts.isEmpty {
      let list: String = tree[["metadata", "annotations"]]?.text(Self.annotation) ?? ""
      texts = list.trimmed.split(separator: ",").map(String.init)
    }
    let blocks: [CIDR] = texts.compactMap { CIDR(parsing: $0.trimmed)?.network }
    guard blocks.count == texts.count else { return nil }
    return .array(Self.merged(blocks.isEmpty ? [.everything] : blocks).map { .string("\($0)") })
  }

  /// Sorts the blocks, drops those inside another, and joins the two halves of a larger block.
  private static func merged(_ blocks: [CIDR]) -> [CIDR] {
    var merged: [CIDR] = []
    for var block in blocks.sorted(by: {
      ($0.address.bits, $0.length) < ($1.address.bits, $1.length)
    })
    where merged.last?.contains(block) != true {
      while let last = merged.last, last.length == block.length, last.length > 0,
        CIDR(last.address, last.length - 1).contains(block)
      {
        block = CIDR(last.address, last.length - 1)
        merged.removeLast()
      }
      merged.append(block)
    }
    return merged
  }
}
