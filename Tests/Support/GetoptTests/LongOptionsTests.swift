import Getopt
import Testing

@Suite struct LongOptionsTests {
  private func words(_ line: String) -> [String] { line.split(separator: " ").map(String.init) }

  @Test func readsNamesAfterOneOrTwoDashes() {
    let parsed = LongOptions(
      words("echo -text=a=b x --port 80 -debug y - -port -1 --modes=a,b --last"), flags: ["debug"])
    #expect(parsed.operands == ["x", "y", "-"])
    #expect(parsed.options.map(\.name) == ["text", "port", "debug", "port", "modes", "last"])
    #expect(parsed["text"] == "a=b")
    #expect(parsed["port"] == "-1")
    #expect(parsed["debug"] == "true")
    #expect(parsed["last"] == "")
    #expect(parsed["other"] == nil)
    #expect(parsed.list("modes") == ["a", "b"])
  }

  @Test func callerDecidesWhichOptionsTakeAValue() {
    let parsed = LongOptions(
      words("-z a -q b -")[...], short: ["-z": "zone", "-q": "quiet"], dashIsOperand: false
    ) { name, rest in name == "zone" ? rest.popFirst() : nil }
    #expect(parsed.operands == ["b"])
    #expect(parsed["zone"] == "a")
    #expect(parsed.has("quiet"))
    #expect(parsed["quiet"] == nil)
  }
}
