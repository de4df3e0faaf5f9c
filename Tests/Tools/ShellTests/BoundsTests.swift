import Cluster
import Testing

/// Lines that would never end, or take all memory: each is over after few events, and says what it did.
@Suite struct BoundsTests {
  @Test(arguments: [
    "x=a; while true; do x=$x$x; done", "x=a; while true; do x=$x$x; done; echo $x | wc -c",
    "seq 10000 | sed 'G;h'", "seq 100 | awk '{x = x $0 x}'",
    "x=$(yes | head -n 10000); echo ${x%%*a*b*c}",
    "yes | head -n 10000 | tr -d '\\n' | grep -E '((y{1,100}){1,100})z'", "seq 1000000000",
    "printf '%1000000000d' 1",
    "x=$(yes | head -n 10000); while :; do echo $x; done | wc -c",
  ])
  func endsWhatHasDoneTooMuch(_ line: String) {
    var bench = Bench()
    let result = bench.run(line)
    #expect(result.exit == 137 || result.exit == 2, "\(result.exit) \(result.err.prefix(200))")
    #expect(result.err.contains("kubestep's limit is "), "\(result.err.prefix(200))")
    // The next line has its own budget.
    #expect(bench.run("echo next").out == "next\n")
  }

  @Test(arguments: [
    "env ", "exec ", "command ", "eval ", "time ", "xargs ", "timeout 1 ", "on node-1 ",
  ])
  func nestingHasADepth(_ command: String) {
    var bench = Bench()
    let place = command.hasPrefix("on") ? ProcessContext.Place.workstation : Bench.container
    let result = bench.run(String(repeating: command, count: 200) + "true", at: place)
    #expect(result.exit != 0)
    #expect(result.err.contains(" levels of nesting"), "\(result.err.prefix(200))")
  }

  @Test func aForkBombFindsNoMoreRoom() {
    var bench = Bench()
    _ = bench.run("f() { f & f & }; f", limit: 20_000)
    #expect(bench.run("echo next").out == "next\n")
  }

  @Test(arguments: [
    ("echo abc | grep -B 9223372036854775807 a", "abc\n"),
    ("echo abc | grep -A-1 a || echo no", "no\n"),
    ("echo abc | nl -v 9223372036854775807 | wc -l", "1\n"),
    ("echo a | uniq -f 9223372036854775807", "a\n"),
  ])
  func numbersEndWhereTheirRangeDoes(_ line: String, _ output: String) {
    var bench = Bench()
    #expect(bench.run(line).out == output)
  }
}
