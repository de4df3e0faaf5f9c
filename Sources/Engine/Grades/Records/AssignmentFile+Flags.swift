import Assignments
import Messages

extension AssignmentFile {
  /// An error for each name in a decision's `accept` that is not an acceptable flag, with its line.
  package var unacceptableFlags: [(line: Int?, problem: Text)] {
    decisions.flatMap { decision in
      decision.accepted.compactMap(Self.problem(accepting:)).map { (decision.line, $0) }
    }
  }

  private static func problem(accepting name: String) -> Text? {
    let code = GradeFlag.Code(rawValue: name)
    if code?.isAcceptable == true { return nil }
    if code?.needsDecision == true || code == .missing {
      return Text(
        "cannot accept \(name); to grade that work, set a percent",
        "不能接受 \(name)；要为这份作答给分，请指定 percent")
    }
    let flags: [String] = GradeFlag.Code.allCases.filter(\.isAcceptable).map(\.rawValue)
    return Text(
      "cannot accept \(name.inOneLine); accept takes \(flags.joined(separator: ", "))",
      "不能接受 \(name.inOneLine)；accept 应为以下之一：\(flags.joined(separator: "、"))")
  }
}
