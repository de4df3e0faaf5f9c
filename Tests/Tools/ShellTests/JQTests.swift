import Shell
import Testing

@Suite struct JQTests {
  private let shop = """
    {"a":{"b":null},"items":[{"labels":{"app":"web"},"n":1,"name":"a1"},{"labels":{"app":"db"},"n":2,"name":"b1"},{"labels":{},"n":3,"name":"c1"}]}
    """

  /// Every line of the fixture was answered by jq 1.6.
  @Test func answersAsTheRealOne() throws {
    var bench = Bench()
    _ = bench.run("echo '\(shop)' > shop.json", at: .workstation)
    var wrong: [String] = []
    for recorded in try Recorded.all("jq.txt") {
      let got = bench.run(recorded.line, at: .workstation)
      if got.out != recorded.out || got.exit != recorded.exit
        || !recorded.error.isEmpty && got.err != recorded.error + "\n"
      {
        wrong.append(
          "\(recorded.line)\n  wanted \(recorded.exit) \(recorded.out)\(recorded.error)\n  got    \(got.exit) \(got.out)\(got.err)"
        )
      }
    }
    #expect(wrong.isEmpty, "\(wrong.joined(separator: "\n"))")
  }

  /// Values that double at each round, in letters or only on paper.
  @Test(arguments: [
    "reduce range(100) as $i (\"ab\"; . + .) | length", "reduce range(60) as $i (1; [., .])",
    "reduce range(60) as $i (1; [., .]) | tojson | length",
    "reduce range(60) as $i (1; {a: ., b: .}) | . == .", "reduce range(60) as $i (1; [., .]) | add",
    "reduce range(60) as $i (1; [., .]) | \"\\(.)\"",
    "reduce range(9) as $i (\"aaaaaaaa\"; gsub(\"a\"; \"aaaaaaaa\")) | length",
    "[range(100000) | null | .[99999] = 1] | length",
  ])
  func growthHasAnEnd(_ filter: String) {
    var bench = Bench()
    let result = bench.run("jq -n '\(filter)'", at: .workstation)
    #expect(result.exit == 137 && result.err.contains("ended: "), "\(result)")
  }

  @Test func depthHasAnEnd() {
    var bench = Bench()
    let line = "jq -n 'reduce range(100000) as $i (null; [.]) | length'"
    let result = bench.run(line, at: .workstation)
    #expect(result.exit == 2)
    #expect(result.err == "jq: kubestep's limit is 256 levels of nesting\n")
  }
}
