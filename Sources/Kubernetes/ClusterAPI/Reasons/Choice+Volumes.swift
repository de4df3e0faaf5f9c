import Messages
import Resources
import Tree

extension Choice {
  /// The choice of the smallest of the available volumes that satisfy a claim. Nil if there are
  /// none.
  ///
  /// - Parameter unfit: some of the other volumes, each with the reason that rules it out.
  public static func smallest(
    of volumes: [(name: String, size: Quantity)], for claim: ObjectKey,
    requesting request: Quantity,
    on node: String? = nil, by chooser: String, unfit: [Candidate] = []
  ) -> Choice? {
    let ordered: [(name: String, size: Quantity)] = volumes.sorted { $0.size < $1.size }
    guard let best = ordered.first else { return nil }
    let equals: [String] = ordered.filter { !(best.size < $0.size) }.map(\.name)
    let rank: Text = ordered.count == 1 ? Text("only", "唯一") : Text("smallest", "最小")
    let surplus: Text =
      request < best.size
      ? Text(
        "; a claim gets a whole volume, here \(best.size.text)", "；PVC 总是得到整个卷，即 \(best.size.text)")
      : .none
    let nodeClause: Text = node.map { Text(" for " + $0, " \($0) 可用、") } ?? .none
    let clause = Text(
      "it was the \(rank.english) free volume\(nodeClause.english) with the claim's class and access modes and at least \(request.text)\(surplus.english)",
      "在\(nodeClause.chinese)存储类和访问模式相符、容量不小于 \(request.text) 的空闲 PV 中，它是\(rank.chinese)的一个\(surplus.chinese)"
    )
    return Choice(
      .volume, by: chooser, for: "PersistentVolumeClaim " + claim.name,
      among: ordered.map { Candidate($0.name, Text($0.size.text, $0.size.text)) } + unfit,
      winner: best.name,
      equals.count > 1
        ? .tie(
          equals, Text("the first one found won; names play no part in matching", "先找到的被选中；匹配与名称无关")
        ) : .rule(.resource("storage"), clause),
      evidence: [Evidence("kubectl get pv", shows: claim.text)])
  }
}
