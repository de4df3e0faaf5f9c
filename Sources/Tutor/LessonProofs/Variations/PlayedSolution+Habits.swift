import Judging
import Resources

/// `kubestep check` tests a task's checks with variations of its solution. These must still pass.
/// `initial` and `final` list the objects before and after the solution.
extension PlayedSolution {
  /// Returns variations with harmless extra commands that learners often run, such as listing
  /// objects or starting a test pod.
  ///
  /// - Parameter endsWhenSolved: true for a task of a lesson or a quiz, where the extra commands
  ///   must come before the solution.
  func habits(endsWhenSolved: Bool) -> [Variation] {
    let objects: [any Record] = (endsWhenSolved ? initial : final).objects.values.filter {
      !$0.isOfSystem
    }
    func namespaces(_ records: [any Record]) -> [String] {
      Set(records.map { $0.namespace }).subtracting([""]).sorted()
    }
    let restarts: [String] = namespaces(objects.filter { $0.resource.plural == "deployments" }).map
    {
      "kubectl rollout restart deployment -n " + $0
    }
    let actions: [(VariationKind, [String])] = [
      (.look, ["kubectl get all -A", "kubectl describe pods", "docker ps -a", "ls"]),
      (
        .testPod,
        namespaces(objects).map {
          "kubectl run leftover -n \($0) --image=busybox:1.36 -- sleep 3600"
        }
      ),
      (.restart, restarts.isEmpty ? [] : restarts + ["sleep 45"]), (.wait, ["sleep 180"]),
    ]
    // These two would break the solution's own commands, so they always come last.
    return actions.filter { !$1.isEmpty }.map {
      endsWhenSolved ? Variation(kind: $0, before: $1) : Variation(kind: $0, after: $1)
    } + [
      Variation(
        kind: .namespace, after: ["kubectl config set-context --current --namespace=kube-public"]),
      Variation(kind: .directory, after: ["cd /tmp"]),
    ]
  }
}

extension Record {
  var isOfSystem: Bool { namespace.hasPrefix("kube-") }
}
