import Console
import Testing

/// Real behavior that holds in every kind of session.
@Suite struct OneModelTests {
  private static let orphan =
    #"kubectl run p --image=nginx --overrides='{"spec":{"nodeName":"gone"}}'"#
  private static let mysql = "docker run -d -e MYSQL_ROOT_PASSWORD=a -v data:/var/lib/mysql --name "
  private static let page = "http://example.com/"

  /// A world, and some lines whose last one succeeds.
  @Test(
    arguments: [
      ("single", ["kubectl create namespace a && kubectl run p --image=nginx -n a"]),
      ("single", ["kubectl get pods --watch; echo next > after", "test -f after"]),
      ("single", ["k get pods"]),
      (
        "single",
        [
          "kubectl create namespace a; kubectl delete namespace a --wait=false; sleep 2; kubectl get namespace a"
        ]
      ),
      ("single", ["echo a,b | awk '{ split($0, parts, \",\"); print parts[2] }' | grep b"]),
      ("single", ["wget -q \(page)", "wget -q \(page)", "test -f index.html.1"]),
      ("single", [orphan, "sleep 120", "! kubectl get pod p"]),
      (
        "docker",
        [
          "docker run -d --name db -m 8m -e POSTGRES_PASSWORD=a postgres", "sleep 30",
          "! docker ps | grep db",
        ]
      ),
      ("kubeadm", ["on control-plane /usr/local/bin/kubelet --version; test $? = 127"]),
      ("kubeadm", ["on control-plane netstat -tlnp | grep 'kube-scheduler'"]),
      (
        "kubeadm",
        ["on node-1 ip route add 10.9.0.0/16 dev eth0", "changes | grep 'changes the routes'"]
      ),
      (
        "single",
        [
          "kubectl create service clusterip a --tcp=80",
          #"! kubectl patch service a -p '{"spec":{"trafficDistribution":"Near"}}'"#,
        ]
      ),
      (
        "docker",
        [mysql + "one mysql:8.0", mysql + "two mysql:8.0", "docker logs two 2>&1 | grep lock"]
      ),
      (
        "kubeadm",
        [
          "on control-plane 'kubeadm reset -f && kubeadm init'",
          "! on control-plane grep -r cluster-cidr /etc/kubernetes/manifests",
        ]
      ),
    ], [false, true])
  func theLastLineSucceeds(_ example: (world: String, lines: [String]), isSandbox: Bool) throws {
    var console = Console(try #require(Worlds.named(example.world)))
    console.settings.isSandbox = isSandbox
    let outcomes = example.lines.map { console.run($0, readFile: Console.noDisk) }
    #expect(outcomes.last?.exit == 0)
  }
}
