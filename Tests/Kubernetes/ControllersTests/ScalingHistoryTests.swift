import Resources
import Simulation
import Testing

@testable import Controllers

/// How fast an autoscaler may change a size.
@Suite struct ScalingHistoryTests {
  private static func rules(_ choice: String, _ policies: (String, Int32, Int32)...) -> ScalingRules
  {
    var rules = ScalingRules()
    rules.selectPolicy = choice
    rules.policies = policies.map { type, value, period in
      var policy = ScalingPolicy()
      policy.type = type
      policy.value = value
      policy.periodSeconds = period
      return policy
    }
    return rules
  }

  @Test func theChoiceOfPoliciesDecides() {
    let pace = ScalingHistory()
    let policies: [(String, Int32, Int32)] = [("Pods", 4, 15), ("Percent", 100, 15)]
    func limit(_ choice: String, _ current: Int32, up: Bool) -> Int32 {
      pace.limit(
        Self.rules(choice, policies[0], policies[1]), current: current, up: up, at: Instant.zero)
    }
    #expect(limit("Max", 2, up: true) == 6)
    #expect(limit("Max", 10, up: true) == 20)
    #expect(limit("Min", 10, up: true) == 14)
    #expect(limit("Disabled", 10, up: true) == 10)
    #expect(limit("Max", 10, up: false) == 0)
    #expect(limit("Min", 10, up: false) == 6)
  }

  @Test func whatWasAddedInThePeriodCounts() {
    var pace = ScalingHistory()
    pace.note(change: 2, at: Instant.zero)
    let rules = Self.rules("Max", ("Pods", 2, 60))
    #expect(pace.limit(rules, current: 5, up: true, at: Instant.zero + .seconds(30)) == 5)
    #expect(pace.limit(rules, current: 5, up: true, at: Instant.zero + .seconds(61)) == 7)
  }

  @Test func aSizeGoesDownOnlyWhenItWasNotNeededForAWhile() {
    var pace = ScalingHistory()
    _ = pace.stabilize(8, current: 8, up: 0, down: 60, at: Instant.zero)
    let early = pace.stabilize(2, current: 8, up: 0, down: 60, at: Instant.zero + .seconds(30))
    #expect(early.replicas == 8)
    #expect(early.finding.reason == "ScaleDownStabilized")
    let late = pace.stabilize(2, current: 8, up: 0, down: 60, at: Instant.zero + .seconds(90))
    #expect(late.replicas == 2)
  }
}
