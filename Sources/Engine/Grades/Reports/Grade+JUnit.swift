import Messages
import Scoring

/// JUnit XML: a suite for each transcript, with cases for the replay, each item and the verdict.
extension Grade {
  func testSuite(in language: Language, isDetailed: Bool) -> String {
    let name = [learner, file].filter { !$0.isEmpty }.joined(separator: " ")
    let remarks = messages.joined(separator: "; ")
    var cases: [(name: String, failure: String?)] = []
    if !isUngraded { cases.append(("replay", isCredited ? nil : remarks)) }
    let isPending = { (item: ScoredItem) in
      isInProgress && item.outcome == .open || item.outcome == .unchecked
    }
    cases += items.filter { $0.maximum > 0 && !isPending($0) }.map { item in
      let isPassed = item.outcome == .passed && item.score > 0
      return (item.id, isPassed ? nil : item.summary(in: language, isDetailed: false))
    }
    if let hasPassed { cases.append(("pass mark", hasPassed ? nil : verdict[language])) }
    let details = isDetailed ? items.map { $0.summary(in: language, isDetailed: true) } : []
    let output = (messages + details).map(\.xmlText).joined(separator: "\n")
    let failures = cases.count { $0.failure != nil }
    var percentages: [(String, Int?)] = [("percent", points.percent), ("credit", credit)]
    if let summary, !assignment.isEmpty { percentages.append(("grade", summary.percent)) }
    if let atDeadline { percentages.append(("percent_at_deadline", atDeadline.percent)) }
    let properties: String = percentages.map {
      "      <property name=\"\($0.0)\" value=\"\($0.1?.points ?? "")\"/>\n"
    }.joined()
    let reason: String = isUngraded ? remarks : verdict[language]
    var skipped: [String] =
      items.filter { $0.maximum > 0 && isPending($0) }.map(\.id)
      + (isUndecided && hasPassed == nil ? ["pass mark"] : [])
    if isUngraded { skipped = ["replay", "pass mark"] }
    let body: String =
      "    <properties>\n\(properties)    </properties>\n"
      + cases.map { testCase($0.name, failure: $0.failure) }.joined()
      + skipped.map { testCase($0, failure: reason, element: "skipped") }.joined()
    return
      "  <testsuite name=\"\(name.xmlText)\" tests=\"\(cases.count + skipped.count)\" failures=\"\(failures)\">\n"
      + body + (output.isEmpty ? "" : "    <system-out>\(output)</system-out>\n")
      + "  </testsuite>\n"
  }

  private func testCase(_ name: String, failure: String?, element: String = "failure") -> String {
    let start = "    <testcase classname=\"\(lesson.xmlText)\" name=\"\(name.xmlText)\""
    guard let failure else { return start + "/>\n" }
    return start + "><\(element) message=\"\(failure.xmlText)\"/></testcase>\n"
  }
}

extension String {
  /// The text escaped for XML, on one line. Control characters, which XML forbids, are replaced
  /// with visible forms.
  var xmlText: String {
    let allowed: [Unicode.Scalar] = inOneLine.unicodeScalars.map {
      $0 == "\u{FFFE}" || $0 == "\u{FFFF}" ? "\u{FFFD}" : $0
    }
    return String(UnicodeScalarView(allowed)).htmlEscaped
  }
}
