import Messages

extension Choice {
  /// The most candidates that a sentence names.
  private static let mostNamed: Int = 4

  /// Says which component chose which candidate and why, without the final period.
  public var sentence: Text {
    let ending: Text
    switch basis {
    case .onlyCandidate: ending = Text(" because it was the only candidate", "，因为只有它可选")
    case .rule(_, let clause):
      let space: String = clause.chinese.first?.isASCII == true ? " " : ""
      ending = Text(" because " + clause.english, "，因为" + space + clause.chinese)
    case .tie(let equals, let method):
      let others: Text = Self.list(equals.filter { $0 != winner }.map { Text($0, $0) })
      let method: Text = method ?? Text("the choice was random", "结果是随机的")
      ending = Text(
        ". It was a tie with \(others.english), so \(method.english)",
        "。它与 \(others.chinese) 并列，所以\(method.chinese)")
    }
    let rest: Text = note.map { Text(". " + $0.english, "。" + $0.chinese) } ?? .none
    return Text(
      action.english + ending.english + rest.english, action.chinese + ending.chinese + rest.chinese
    )
  }

  /// The candidates with their details. Nil if that adds nothing to `sentence`.
  public var comparison: Text? {
    guard candidates.count > 1, candidates.contains(where: { $0.detail != nil }) else { return nil }
    let all: Text = Self.list(
      candidates.map { candidate in
        candidate.detail.map {
          Text("\(candidate.name) (\($0.english))", "\(candidate.name)（\($0.chinese)）")
        } ?? Text(candidate.name, candidate.name)
      })
    return Text("Candidates: " + all.english, "候选：" + all.chinese)
  }

  private var action: Text {
    switch question {
    case .node, .volume:
      Text("\(chooser) chose \(winner) for \(purpose)", "\(chooser) 为 \(purpose) 选择了 \(winner)")
    case .preemptionVictim:
      Text(
        "\(chooser) preempted \(winner) to make room for \(purpose)",
        "\(chooser) 抢占了 \(winner)，为 \(purpose) 腾出空间")
    case .evictionVictim:
      Text("\(chooser) evicted \(winner) from \(purpose)", "\(chooser) 从 \(purpose) 驱逐了 \(winner)")
    case .podToRemove:
      Text(
        "\(chooser) removed \(winner) to scale down \(purpose)",
        "\(chooser) 为 \(purpose) 缩容时删除了 \(winner)")
    case .backend:
      Text(
        "\(chooser) sent the request for \(purpose) to \(winner)",
        "\(chooser) 把发往 \(purpose) 的请求交给了 \(winner)")
    case .ingressRule:
      Text("\(chooser) matched \(purpose) to \(winner)", "\(chooser) 把 \(purpose) 匹配到 \(winner)")
    case .route:
      Text(
        "\(chooser) used the route \(winner) for \(purpose)",
        "\(chooser) 为 \(purpose) 选用了路由 \(winner)")
    }
  }

  private static func list(_ items: [Text]) -> Text {
    let named: ArraySlice<Text> = items.prefix(mostNamed)
    let rest: Int = items.count - named.count
    return Text(
      named.map(\.english).joined(separator: ", ") + (rest > 0 ? " and \(rest) more" : ""),
      named.map(\.chinese).joined(separator: "、") + (rest > 0 ? " 等 \(items.count) 个" : ""))
  }
}
