import Cluster
import Console
import Testing

@Suite struct ProbeTests {
  /// Probes are frames while a capture runs and messages otherwise; the cluster must not notice.
  @Test func watchingTheWireChangesNothing() {
    let seen = [false, true].map { isCapturing in
      var console = Console(.standard)
      func run(_ line: String) -> String { console.run(line) { _ in (nil, "") }.out }
      if isCapturing { _ = run("capture start a.pcapng") }
      _ = run(
        """
        kubectl run web --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"web","image":"nginx:1.27",
        "readinessProbe":{"httpGet":{"port":81}},"livenessProbe":{"httpGet":{"port":80,"path":"/gone"}}}]}}'
        """)
      let text = run("sleep 45; kubectl get pod web -o yaml; kubectl logs web; kubectl events")
      #expect((console.world.network?.frames.isEmpty == false) == isCapturing)
      return text.split(separator: "\n")
    }
    #expect(seen[0].contains { $0.contains("kube-probe") })
    #expect(Array(seen[0].difference(from: seen[1])) == [])
  }
}
