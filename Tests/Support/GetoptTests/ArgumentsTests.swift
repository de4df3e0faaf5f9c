import Getopt
import Testing

@Suite struct ArgumentsTests {
  private func parse(_ line: String, long: [String: Character]? = ["count": "c"]) -> Arguments {
    Arguments(line.split(separator: " ").map(String.init), flags: "ab", values: "c", long: long)
  }

  @Test func separatesOptionsFromOperands() {
    let parsed: Arguments = parse("x -ac1 - -c 2 --count=3 --count 4 -- -b")
    #expect(parsed.problem == nil)
    #expect(parsed.has("a") && !parsed.has("b"))
    #expect(parsed.all("c") == ["1", "2", "3", "4"])
    #expect(parsed.integer("c") == 4)
    #expect(parsed.operands == ["x", "-", "-b"])
  }

  @Test(arguments: [
    ("-zya", "invalid option -- 'z'"),
    ("-ac", "option requires an argument -- 'c'"),
    ("--size=1 -a", "unrecognized option '--size'"),
    ("-a --count", "option '--count' requires an argument"),
  ])
  func reportsFirstErrorAndKeepsOtherOptions(line: String, message: String) {
    #expect(parse(line).problem == message)
    #expect(parse(line).has("a"))
  }

  @Test func rejectsLongOptionsLikePlainGetopt() {
    #expect(parse("--count 1", long: nil).problem == "invalid option -- '-'")
  }
}
