import Testing
import Typography

@Suite struct TerminalSanitizerTests {
  @Test(arguments: [
    ("plain é 节点 — ok\n\ttab", "plain é 节点 — ok\n\ttab"),
    ("\u{1B}]0;owned\u{7}", "^[]0;owned^G"), ("a\rb", "a\\rb"), ("a\r\nb", "a\r\nb"),
    ("\u{9B}2J\u{7F}", "\\u009b2J\\u007f"), ("\u{202E}gpj.exe", "\\u202egpj.exe"), ("\0", "^@"),
    ("\u{1B}[31mred", "^[[31mred"),
  ])
  func showsWhatWouldSteerATerminal(_ text: String, _ shown: String) {
    #expect(TerminalSanitizer.text(text) == shown)
  }

  @Test func letsColoursOfARecordingPassAndNothingElse() {
    let text = "\u{1B}[1;31mred\u{1B}[0m \u{1B}[2J\u{1B}[31;\u{1B}]8;;x\u{7}"
    #expect(
      TerminalSanitizer.text(text, keepingColors: true)
        == "\u{1B}[1;31mred\u{1B}[0m ^[[2J^[[31;^[]8;;x^G")
  }

  @Test func aNameStaysOnItsLine() {
    #expect(TerminalSanitizer.line("eve\n  score 24 of 24\r\nx") == "eve\\n  score 24 of 24\\nx")
  }
}
