import Resources
import Testing
import Tree

/// Objects in an older version of the API are kept as the newest one has them.
@Suite struct OlderVersionTests {
  @Test func anAutoscalersShareBecomesAMetric() {
    let old: Value = [
      "apiVersion": "autoscaling/v1", "kind": "HorizontalPodAutoscaler",
      "spec": ["maxReplicas": 5, "targetCPUUtilizationPercentage": 50],
    ]
    let new = OlderVersion.converted(old)
    #expect(new["apiVersion"]?.string == "autoscaling/v2")
    #expect(new["spec"]?["targetCPUUtilizationPercentage"] == nil)
    let target = new["spec"]?["metrics"]?[0]?["resource"]?["target"]
    #expect(target?["averageUtilization"]?.int == 50)
  }

  @Test func othersStayAsTheyAre() {
    let pod: Value = ["apiVersion": "v1", "kind": "Pod"]
    #expect(OlderVersion.converted(pod) == pod)
  }
}
