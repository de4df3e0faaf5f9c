import Console
import Simulation
import Testing

@Suite struct ShellScannerTests {
  @Test(arguments: [
    (#"a 'b c' "d $(e "f g")" h\ i"#, ["a", "'b c'", #""d $(e "f g")""#, #"h\ i"#]),
    (
      "a ${b:-c d} `e f` $(g h) i#j # k l",
      ["a", "${b:-c d}", "`e f`", "$(g", "h)", "i#j", "# k l"]
    ),
    (#"'a\' "b\" c" 'd e"#, [#"'a\'"#, #""b\" c""#, "'d e"]),
  ])
  func findsTheSpacesBetweenWords(line: String, words: [String]) {
    let found = ShellScanner(line[...]).split { $0.kind == .space && $0.isBare }
    #expect(found.map { $0.map(\.source).joined() } == words)
  }

  @Test func losesNothingAndClosesOnlyWhatIsOpen() {
    let alphabet = Array("a \n\\'\"`$(){}#<>&|;中")
    var random = Random(seed: 1)
    for _ in 0..<500 {
      let line = String((0..<20).map { _ in alphabet[random.below(alphabet.count)] })
      var text = ""
      var depth = 0
      var lowest = 0
      for token in ShellScanner(line[...]) {
        text += token.source
        if token.kind == .open { depth += 1 }
        if token.kind == .close { depth -= 1 }
        lowest = min(lowest, depth)
      }
      #expect(text == line && lowest == 0)
    }
  }
}
