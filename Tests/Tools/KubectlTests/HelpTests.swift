import Testing

@testable import Kubectl

@Suite struct HelpTests {
  /// A heading that names no verb, or a row without its three columns, would be left out in silence.
  @Test func examplesBelongToVerbs() {
    let verbs = Kubectl.verbs.map { "# " + $0.path.joined(separator: " ") }
    for line in (HelpExamples.reading + "\n" + HelpExamples.writing).split(separator: "\n") {
      if line.hasPrefix("# ") {
        #expect(verbs.contains(String(line)))
      } else {
        #expect(line.split(separator: " | ", maxSplits: 2).count == 3, "\(line)")
      }
    }
  }
}
