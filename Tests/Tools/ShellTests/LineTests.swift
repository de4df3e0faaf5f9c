import Cluster
import Shell
import Testing

@Suite struct LineTests {
  /// Every line of the fixture was answered by dash 0.5.12 and the GNU tools of Debian 12.
  @Test func answersAsTheRealTools() throws {
    var wrong: [String] = []
    var fresh = Bench()
    _ = fresh.run("mkdir /w; cd /w")
    for recorded in try Recorded.all("lines.txt") {
      var bench = fresh
      let got = bench.run(recorded.line)
      if got.out != recorded.out || got.exit != recorded.exit {
        wrong.append(
          "\(recorded.line)\n  wanted \(recorded.exit) \(recorded.out.debugDescription)\n  got    \(got.exit) \(got.out.debugDescription) \(got.err.debugDescription)"
        )
      }
      if !recorded.error.isEmpty, got.err != recorded.error + "\n" {
        wrong.append("\(recorded.line)\n  wanted \(recorded.error)\n  got    \(got.err)")
      }
    }
    #expect(wrong.isEmpty, "\(wrong.joined(separator: "\n"))")
  }

  @Test(arguments: [
    ("echo a", true), ("echo 'a", false), ("echo \"a", false), ("echo a \\", false),
    ("cat <<EOF", false), ("cat <<EOF\na", false), ("cat <<EOF\na\nEOF", true), ("a |", false),
    ("a &&", false), ("echo $(ls", false), ("echo ${a", false), ("( a", false), ("{ a", false),
    ("for i in a; do", false), ("fi", true), ("echo )", true), ("", true), ("echo '\\'", true),
    ("echo `a", false), ("echo a \\\n", false), ("echo a \\\nb", true), ("if a; then b; fi", true),
  ])
  func knowsWhetherALineIsComplete(_ text: String, _ isComplete: Bool) {
    #expect(Shell.isComplete(text) == isComplete)
  }

  @Test(arguments: [
    ("cat <<EOF", "EOF", "\tEOF"), ("cat <<-'END'\na", "\tEND", "END "),
    ("cat <<A <<B\nA", "B", "A"),
    ("for a in b; do x=$(cat <<EOF", "EOF", ")"), ("echo 'a", "b' c", "\""),
    ("echo \"a", "\"", "'"),
  ])
  func knowsWhatAnOpenTextWaitsFor(_ text: String, _ ending: String, _ other: String) throws {
    let terminator = try #require(Shell.terminator(of: text))
    #expect(terminator.mayEnd(in: ending) && !terminator.mayEnd(in: other))
  }

  @Test func findsTheNearestName() {
    let shell = Shell(commands: [], verbs: ["kubectl"])
    #expect(shell.nearest(to: "grpe") == "grep")
    #expect(shell.nearest(to: "kubeclt") == "kubectl")
    #expect(shell.nearest(to: "xyzzyxyzzy") == nil)
  }

  @Test func thePromptKnowsLoopsFunctionsAndAliases() {
    var bench = Bench()
    func run(_ line: String) -> String { bench.run(line, at: .workstation).out }
    #expect(run("for i in {1..3} x{a,b}; do echo -n $i.; done") == "1.2.3.xa.xb.")
    #expect(run("alias e='echo -n' ee='e E'; alias e") == "alias e='echo -n'\n")
    #expect(run("ee 1; if true; then e 2; fi") == "E 12")
    #expect(run("twice() { e $1$1; }") == "")
    #expect(run("twice a; echo {a..c} \"{a,b}\" {x} '{1..2}'") == "aaa b c {a,b} {x} {1..2}\n")
    #expect(run("unalias ee; type e twice").hasSuffix("twice is a shell function\n"))
  }

  @Test func remembersBetweenLines() {
    var bench = Bench()
    _ = bench.run("x=5; mkdir a; cd a; echo hi > f", at: .workstation)
    #expect(bench.run("echo $x; pwd; cat f", at: .workstation).out == "5\n/home/learner/a\nhi\n")
    #expect(bench.run("false", at: .workstation).exit == 1)
    #expect(bench.run("echo $?", at: .workstation).out == "1\n")
  }

  @Test func jobsRunBesideThePrompt() {
    var bench = Bench()
    _ = bench.run("sleep 5 && echo done &", at: .workstation)
    #expect(bench.run("jobs", at: .workstation).out.contains("Running"))
    #expect(bench.run("fg", at: .workstation).out.hasSuffix("done\n"))
  }
}
