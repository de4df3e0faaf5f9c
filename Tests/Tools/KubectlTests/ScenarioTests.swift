import Scenarios
import Testing

@Suite struct KubectlScenarioTests {
  @Test(arguments: TextFixture.all(in: "Tests/Tools/KubectlTests/Scenarios"))
  func scenario(_ fixture: TextFixture) throws {
    try fixture.check { try PromptScenario.play($0, files: "Tests/Tools/KubectlTests/Manifests") }
  }
}
