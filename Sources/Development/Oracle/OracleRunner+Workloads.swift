import Cluster
import Resources
import Simulation
import Tree

extension OracleRunner {
  static let workloadTables = [
    OracleTable("intstr_scaled") { testCase, _ in
      guard let value = testCase["value"].flatMap({ try? IntOrString(tree: $0) }) else {
        return "no value in \(testCase.json())"
      }
      let total = Int(testCase["total"]?.int ?? 0)
      var differences = Differences()
      let roundings = [("roundUp", "error", true), ("roundDown", "error2", false)]
      for (name, errorKey, roundingUp) in roundings {
        do throws(IntOrStringError) {
          let scaled = try value.scaled(to: total, roundingUp: roundingUp)
          differences.expect(name, .int(Int64(scaled)), is: testCase[name])
          differences.expect(errorKey, .null, is: testCase[errorKey])
        } catch {
          differences.expect(name, .string(error.description), is: testCase[errorKey])
        }
      }
      return differences.summary(of: testCase)
    },
    OracleTable("deployment_rolling") { testCase, _ in
      let limits: Value = [
        "maxSurge": testCase["maxSurge"] ?? .null,
        "maxUnavailable": testCase["maxUnavailable"] ?? .null,
      ]
      let tree: Value = [
        "replicas": testCase["replicas"] ?? 0,
        "strategy": ["type": "RollingUpdate", "rollingUpdate": limits],
      ]
      guard var spec = try? DeploymentSpec(tree: tree) else { return "unreadable: \(tree.json())" }
      var differences = Differences()
      func expect(_ name: String, _ number: Int32) {
        differences.expect(name, .int(Int64(number)), is: testCase[name])
      }
      let update = RollingArithmetic(spec)
      expect("effectiveMaxSurge", update.surge)
      expect("effectiveMaxUnavailable", update.effectiveUnavailable)
      expect("minAvailable", update.minAvailable)
      expect("resolvedSurge", update.surge)
      expect("resolvedUnavailable", update.unavailable)
      let new = Int32(clamping: testCase["newReplicas"]?.int ?? 0)
      let all: Int32 = new +| Int32(clamping: testCase["oldReplicas"]?.int ?? 0)
      expect("newRSNewReplicas", update.newReplicaSetSize(newReplicas: new, allReplicas: all))
      spec.strategy.type = "Recreate"
      expect(
        "recreateNewReplicas",
        RollingArithmetic(spec).newReplicaSetSize(newReplicas: new, allReplicas: all))
      return differences.summary(of: testCase)
    },
    OracleTable("deployment_proportion") { testCase, _ in
      func number(_ name: String) -> Int { Int(testCase[name]?.int ?? 0) }
      let scaling = ProportionalScaling(
        deploymentReplicas: number("deploymentReplicas"), maxSurge: number("maxSurge"),
        statusReplicas: number("statusReplicas"))
      let share = scaling.share(
        ofSize: number("rsReplicas"),
        maxReplicasAnnotation: testCase["maxReplicasAnnotation"]?.string,
        toAdd: number("toAdd"), added: number("added"))
      var differences = Differences()
      differences.expect("proportion", share, is: number("proportion"))
      return differences.summary(of: testCase)
    },
    OracleTable("replicaset_deletion_order") { testCase, _ in
      guard let now = seconds(testCase["now"]) else { return "no time in \(testCase.json())" }
      let pods: [(name: String, rank: PodRank)] = (testCase["pods"]?.array ?? []).compactMap {
        row in
        rankedPod(row).map { ($0.name, PodRank($0, related: Int(row["rank"]?.int ?? 0))) }
      }
      let order = pods.sorted { $0.rank.isDeleted(before: $1.rank, now: now) }
      var differences = Differences()
      differences.expect(
        "order", .array(order.map { .string($0.name) }), is: testCase["order"])
      return differences.summary(of: testCase)
    },
    OracleTable("qos") { testCase, _ in
      let tree: Value = [
        "containers": testCase["containers"] ?? [],
        "initContainers": testCase["initContainers"] ?? [],
      ]
      guard let spec = try? PodSpec(tree: tree) else { return "unreadable: \(tree.json())" }
      var differences = Differences()
      differences.expect("qos", .string(spec.qualityOfService), is: testCase["qos"])
      return differences.summary(of: testCase)
    },
    OracleTable("toleration_tolerates") { testCase, _ in
      func text(_ part: String, _ name: String) -> String {
        testCase[[part, name]]?.string ?? ""
      }
      let toleration = Toleration(
        key: text("toleration", "key"), operator: text("toleration", "operator"),
        value: text("toleration", "value"), effect: text("toleration", "effect"))
      let taint = Taint(
        key: text("taint", "key"), value: text("taint", "value"),
        effect: text("taint", "effect"))
      var differences = Differences()
      differences.expect(
        "tolerates", .bool(toleration.tolerates(taint)), is: testCase["tolerates"])
      return differences.summary(of: testCase)
    },
    OracleTable("cron_next") { testCase, _ in
      var differences = Differences()
      do throws(CronError) {
        let schedule = try CronSchedule(parsing: testCase["spec"]?.string ?? "")
        differences.expect("error", .null, is: testCase["error"])
        guard var time = seconds(testCase["from"]) else { return "no time in \(testCase.json())" }
        for expected in testCase["next"]?.array ?? [] {
          let next = schedule.next(after: time)
          let text = next.map { Value.string(Timestamp(seconds: $0).text) } ?? .null
          differences.expect("next", text, is: expected)
          guard let next else { break }
          time = next
        }
      } catch {
        differences.expect("error", .string(error.description), is: testCase["error"])
      }
      return differences.summary(of: testCase)
    },
  ]

  /// The pod that a row of the deletion order describes.
  private static func rankedPod(_ row: Value) -> Object<Pod>? {
    func cell(_ name: String) -> Value? { row[name].flatMap { $0.isNull || $0 == "" ? nil : $0 } }
    var ready: Value = ["type": "Ready", "status": row["ready"]?.bool == true ? "True" : "False"]
    ready["lastTransitionTime"] = cell("readySince")
    let container: Value = ["restartCount": cell("restarts") ?? 0]
    var tree: Value = ["status": ["conditions": [ready], "containerStatuses": [container]]]
    tree.set("status", "phase", to: cell("phase"))
    tree.set("spec", "nodeName", to: cell("node"))
    tree.set("metadata", "name", to: cell("name"))
    tree.set("metadata", "uid", to: cell("uid"))
    tree.set("metadata", "creationTimestamp", to: cell("created"))
    tree.set(
      "metadata", "annotations", "controller.kubernetes.io/pod-deletion-cost",
      to: cell("deletionCost"))
    return object(tree, Pod.self)
  }

  private static func seconds(_ value: Value?) -> Int64? {
    value?.string.flatMap { try? Timestamp(parsing: $0).seconds }
  }
}
