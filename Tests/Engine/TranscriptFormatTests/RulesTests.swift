import Scoring
import Testing
import Tree

@testable import TranscriptFormat

@Suite struct RulesTests {
  private func start(_ kind: String, setup: String, scoring: String) throws -> SessionStart {
    let record = try Value(
      json: """
        {"format": 2, "kind": "\(kind)", "seed": "1", "setup": {\(setup)},
         "around": {"lang": "en", "columns": 80\(scoring)}}
        """)
    return try #require(SessionStart(record))
  }

  @Test(arguments: [
    ("exam", "", "", Rules.v040),
    ("exam", "\"rules\": 2", "", .v050),
    ("exam", "\"rules\": 2", ", \"scoring\": 2", .v060),
    ("lesson", "", "", .v050),
    ("lesson", "", ", \"scoring\": 2", .v060),
    ("lesson", "", ", \"scoring\": 3", .v070),
    ("lesson", "", ", \"scoring\": 4", .v080),
    ("lesson", "", ", \"scoring\": 5", .v090),
    ("lesson", "", ", \"scoring\": 6", .v0100),
  ])
  func markersSelectTheRules(kind: String, setup: String, scoring: String, rules: Rules) throws {
    let start = try start(kind, setup: setup, scoring: scoring)
    #expect(start.rules == rules)
    #expect(SessionStart(start.tree)?.rules == rules)
  }

  @Test func theRulesOfALaterReleaseCompareAsGreater() {
    #expect(Rules.v090 < Rules.v0100)
  }

  @Test func onlyFormat1ScoresPredictions() throws {
    #expect(Format1.start(["mode": "lesson"], columns: 80)?.rules.scoresPredictions == true)
    #expect(try !start("lesson", setup: "", scoring: "").rules.scoresPredictions)
  }

  @Test func aNewSessionRecordsTheCurrentRules() {
    var start = SessionStart(kind: "exam")
    Rules.current.mark(setup: &start.setup)
    #expect(SessionStart(start.tree)?.rules == .current)
  }
}
