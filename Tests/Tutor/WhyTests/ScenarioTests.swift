import Scenarios
import Testing

@Suite struct WhyScenarioTests {
  @Test(arguments: TextFixture.all(in: "Tests/Tutor/WhyTests/Scenarios"), TestRun.lookaheads)
  func scenario(_ fixture: TextFixture, looksAhead: Bool) throws {
    try fixture.check { try PromptScenario.play($0, looksAhead: looksAhead) }
  }
}
