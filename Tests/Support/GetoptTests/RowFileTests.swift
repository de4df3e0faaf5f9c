import Messages
import Testing

@Suite struct RowFileTests {
  private let rows = Array(
    RowFile("a.txt") { _ in "# comment\n\n[one, two]\nveiw | get list | a|b\n  more: x: y" })

  @Test func readsHeadingsCellsAndContinuations() throws {
    #expect(rows.map(\.isIndented) == [false, false, true])
    #expect(
      try rows.compactMap(\.heading).flatMap { try $0.cells(",") }.map(\.text) == ["one", "two"])
    #expect(try rows[1].cells(" | ").map(\.words) == [["veiw"], ["get", "list"], ["a|b"]])
    #expect(try rows[2].cells(":", count: 2...2, joinsRest: true).map(\.text) == ["more", "x: y"])
  }

  @Test func namesTheLineOfAMistake() {
    func problem(_ read: () throws -> Any) -> String? {
      #expect(throws: RowFile.Problem.self) { try read() }?.description
    }
    let role = problem { try rows[1].cells("|")[0].name("role", among: ["view"]) }
    #expect(role == "Data/a.txt:4: invalid role: veiw")
    #expect(
      problem { try rows[2].cells(":", count: 2...2) } == "Data/a.txt:5: too many cells: more: x: y"
    )
    #expect(
      problem { try rows[2].cells("|", count: 2...2) } == "Data/a.txt:5: too few cells: more: x: y")
  }
}
