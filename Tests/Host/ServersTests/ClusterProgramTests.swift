import Servers
import Testing

/// The programs of a control plane end where a flag, a file or the store is wrong, with the words by which people find it.
@Suite struct ClusterProgramTests {
  private static func start(_ arguments: String...) -> (log: String, isUp: Bool) {
    var host = ServerHost(arguments: arguments)
    let server = try? ClusterProgram(&host)
    return (host.log.map(\.text).joined(), server != nil)
  }

  @Test func anUnknownFlagEndsIt() {
    let found = Self.start("kube-apiserver", "--authorization-modus=Node,RBAC")
    #expect(!found.isUp)
    #expect(found.log == "Error: unknown flag: --authorization-modus\n")
  }

  @Test func aMissingKubeconfigEndsIt() {
    let found = Self.start("kube-scheduler", "--kubeconfig=/etc/kubernetes/none.conf")
    #expect(!found.isUp)
    #expect(
      found.log.hasSuffix(
        "\"command failed\" err=\"stat /etc/kubernetes/none.conf: no such file or directory\"\n"))
  }

  @Test func itServesWhereAllIsWell() {
    let found = Self.start("kube-scheduler", "--leader-elect=true", "--bind-address=127.0.0.1")
    #expect(found.isUp)
    #expect(found.log.contains("Serving securely on 127.0.0.1:10259"))
  }
}
