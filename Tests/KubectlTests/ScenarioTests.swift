import Scenarios
import Testing

@Suite struct KubectlScenarioTests {
  @Test(arguments: TextFixture.all(in: "Tests/KubectlTests/Scenarios"))
  func scenario(_ fixture: TextFixture) throws {
    try fixture.check { try PromptScenario.play($0, files: "Tests/KubectlTests/Manifests") }
  }
}
