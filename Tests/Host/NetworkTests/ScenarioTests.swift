import Scenarios
import Testing

@Suite struct NetworkScenarioTests {
  @Test(arguments: TextFixture.all(in: "Tests/Host/NetworkTests/Scenarios"))
  func scenario(_ fixture: TextFixture) throws {
    try fixture.check { try PromptScenario.play($0) }
  }
}
