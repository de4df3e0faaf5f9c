import Resources

/// Makes every pod tolerate a node that is not ready or unreachable for five minutes, unless the
/// pod has its own toleration.
enum DefaultTolerationSeconds {
  static func admit(_ pod: inout Pod) {
    for key in ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"] {
      let isTolerated = pod.spec.tolerations.contains {
        ($0.key == key || $0.key.isEmpty) && ($0.effect == "NoExecute" || $0.effect.isEmpty)
      }
      if !isTolerated {
        pod.spec.tolerations.append(
          Toleration(key: key, operator: "Exists", effect: "NoExecute", seconds: 300))
      }
    }
  }
}
