import Patterns
import Testing

@Suite struct PathPatternTests {
  private let paths = ["a", "a.go", "a/b", "a/b.go", "a/x/b", "a/x/b.go", "ab", "{a,b}"]

  private func matched(_ pattern: PathPattern?) -> String? {
    pattern.map { paths.filter($0.matches).joined(separator: " ") }
  }

  /// A pattern, and what it matches in `.helmignore`, `.Files.Glob` and `.dockerignore` syntax.
  @Test func eachSyntaxHasItsOwnRules() {
    let cases: [(String, String?, String?, String)] = [
      ("*.go", "a.go", "a.go", "a.go"),
      ("a/[^/]", "a/b", "a/b", "a/b"),
      ("a?b", "", "", ""),
      ("**.go", "a.go", "a.go a/b.go a/x/b.go", "a.go a/b.go a/x/b.go"),
      ("**/*.go", "a/b.go", "a/b.go a/x/b.go", "a.go a/b.go a/x/b.go"),
      ("a/**/b", "a/x/b", "a/x/b", "a/b a/x/b"),
      ("a/**", "a/b a/b.go", "a/b a/b.go a/x/b a/x/b.go", "a/b a/b.go a/x/b a/x/b.go"),
      ("{a,b}", "{a,b}", "a", "{a,b}"),
      (#"\{a,b\}"#, "{a,b}", "{a,b}", "{a,b}"),
      ("/a//b", "", "", "a/b"),
      ("[a", nil, nil, ""),
      ("{a,{b}}", "", nil, ""),
    ]
    for (text, filepath, extended, docker) in cases {
      #expect(matched(PathPattern(filepath: text)) == filepath, "\(text)")
      #expect(matched(PathPattern(extended: text)) == extended, "\(text)")
      #expect(matched(PathPattern(docker: text)) == docker, "\(text)")
    }
  }

  @Test func aMatchCoversFoldersAboveAndBelow() {
    let pattern = PathPattern(docker: "a/*")
    #expect(pattern.match("a") == (false, false, true))
    #expect(pattern.match("a/x") == (true, true, false))
    #expect(pattern.match("a/x/b") == (false, true, false))
    #expect(pattern.match("b") == (false, false, false))
  }

  @Test func expansionIsBounded() {
    #expect(PathPattern(extended: String(repeating: "{a,b}", count: 40)) == nil)
    #expect(PathPattern(extended: String(repeating: "**a", count: 40)) == nil)
  }
}
