import Scoring
import Testing
import Tree

@testable import TranscriptFormat

@Suite struct ScoringMarkerTests {
  private func start(_ kind: SessionMode = .lesson, scoring: Value?) -> SessionStart? {
    var around: Value = ["lang": "en", "columns": 80, "interactive": true]
    around["scoring"] = scoring
    return SessionStart([
      "format": 2, "kind": .string(kind.rawValue), "seed": "1", "setup": .emptyObject,
      "around": around,
    ])
  }

  @Test(arguments: [nil, 2, 3, 4, 5, 6] as [Value?])
  func anEarlierMarkerChangesNothing(scoring: Value?) throws {
    let start = try #require(self.start(scoring: scoring))
    #expect(start == self.start(scoring: 7))
    #expect(start.tree["around"]?["scoring"] == 7)
  }

  @Test(arguments: [1, 8, "7"] as [Value])
  func anUnknownMarkerIsRefused(scoring: Value) {
    #expect(start(scoring: scoring) == nil)
  }

  @Test func anEarlyInterviewHasThePipedOrder() {
    #expect(start(.interview, scoring: 3)?.settings.isInteractive == false)
    #expect(start(.interview, scoring: 4)?.settings.isInteractive == true)
  }
}
