import Simulation
import Testing
import Tree

@Suite struct LineDifferenceTests {
  private static func lines(_ letters: String) -> [String] { letters.map(String.init) }

  /// The expected hunks come from GNU diff.
  @Test(arguments: [
    ("abc", "abc", 3, ""),
    ("", "ab", 3, "@@ -0,0 +1,2 @@|+a|+b|"),
    ("a", "", 3, "@@ -1 +0,0 @@|-a|"),
    ("abc", "axcd", 3, "@@ -1,3 +1,4 @@| a|-b|+x| c|+d|"),
    ("abc", "axcd", 0, "@@ -2 +2 @@|-b|+x|@@ -3,0 +4 @@|+d|"),
    ("abcd", "xbcy", 1, "@@ -1,4 +1,4 @@|-a|+x| b| c|-d|+y|"),
    ("abcde", "xbcdy", 1, "@@ -1,2 +1,2 @@|-a|+x| b|@@ -4,2 +4,2 @@| d|-e|+y|"),
    ("ab", "ax", Int.max, "@@ -1,2 +1,2 @@| a|-b|+x|"),
  ])
  func printsUnifiedHunks(old: String, new: String, context: Int, expected: String) {
    let text = LineDifference(Self.lines(old), Self.lines(new)).unified(context: context)
    #expect(text.replacing("\n", with: "|") == expected)
  }

  @Test func isValidAndAsShortAsTheStandardLibrarys() {
    var random = Random(seed: 1)
    for _ in 0..<2000 {
      let old = (0..<random.below(12)).map { _ in "\(random.below(4))" }
      let new = (0..<random.below(12)).map { _ in "\(random.below(4))" }
      let difference = LineDifference(old, new)
      let expected = new.difference(from: old)
      // Several diffs can be equally short, so the edits themselves may differ.
      var patched = old
      for change in difference.changes.reversed() {
        patched.replaceSubrange(change.old, with: new[change.new])
      }
      #expect(patched == new)
      #expect(difference.commonCount == old.count - expected.removals.count)
    }
  }

  @Test func largeDifferencesBecomeOneChange() {
    let old = ["first"] + (0..<5000).map { "\($0)" } + ["last"]
    let new = ["first"] + (0..<5000).reversed().map { "\($0)" } + ["last"]
    let difference = LineDifference(old, new)
    #expect(difference.steps < LineDifference.maxSteps + 10_000)
    #expect(difference.changes.map(\.old) == [1..<5001])
    #expect(difference.changes.map(\.new) == [1..<5001])
  }
}
