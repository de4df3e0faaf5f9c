import Scenarios
import Testing

@Suite struct ScenarioTests {
  @Test(arguments: TextFixture.all(in: "Tests/Tutor/ConsoleTests/Scenarios"))
  func scenario(_ fixture: TextFixture) throws {
    try fixture.check { try PromptScenario.play($0) }
  }
}
