import Cluster
import Console
import Foundation
import Messages
import Resources
import Snapshots
import Testing

/// The network at the prompt: captures and time.
@Suite struct PromptTests {
  private static func run(_ line: String, _ console: inout Console) -> Outcome {
    console.run(line) { _ in (nil, "no such file") }
  }

  @Test(arguments: [Language.english, .chinese]) func capturesBytes(_ language: Language) throws {
    var console = Console(try #require(Worlds.named("netlab-vxlan")), language: language)
    let outcome = Self.run("capture a.pcapng on pod1 ping -c 1 10.244.2.3", &console)
    #expect(outcome.exit == 0)
    let files = console.drainFiles()
    #expect(files.map(\.path) == ["a.pcapng"])
    let bytes = try #require(files.first?.bytes)
    #expect(Array(bytes.prefix(4)) == [0x0A, 0x0D, 0x0D, 0x0A])
    let text = String(decoding: bytes, as: UTF8.self)
    #expect(text.contains("pod1/eth0") && text.contains("node2/flannel.1"))
    #expect(text.contains(language == .english ? "encapsulated in VXLAN" : "封装成 VXLAN"))
    #expect(console.drainFiles().isEmpty)
  }

  @Test func goesBackOverChanges() throws {
    var console = Console(try #require(Worlds.named("netlab-vxlan")))
    let before = console.digest()
    let routes = Self.run("on node1 ip route", &console).out
    _ = Self.run("on node1 ip route del 10.244.2.0/24", &console)
    #expect(Self.run("on node1 ip route", &console).out != routes)
    #expect(console.digest() != before)
    _ = Self.run("undo", &console)
    _ = Self.run("undo", &console)
    #expect(console.digest() == before)
    #expect(Self.run("on node1 ip route", &console).out == routes)
  }

  @Test func interruptedPingSaysItsLastWords() throws {
    var console = Console(try #require(Worlds.named("netlab-vxlan")))
    console.submit("on pod1 ping 10.244.2.3")
    _ = console.advance(events: 60)
    console.interrupt()
    let text = console.drain().map(\.text).joined()
    #expect(text.contains("--- 10.244.2.3 ping statistics ---"))
    #expect(console.isIdle)
  }

  /// A cluster's machines are built only when first inspected, and from then on keep up with its pods.
  @Test func clustersAreBuiltWhenLookedAt() throws {
    var console = Console(.standard)
    _ = Self.run("kubectl create deployment web --image=nginx --replicas=3", &console)
    #expect(console.world.network == nil)
    _ = Self.run("kubectl run cli --image=busybox --restart=Never -- sleep 3600", &console)
    let address = Self.run("kubectl get pod cli -o jsonpath={.status.podIP}", &console).out
    #expect(Self.run("on cli ip -br addr", &console).out.contains("\(address)/24"))
    for word in Self.run(
      "kubectl get pods -l app=web -o jsonpath={.items[*].status.podIP}", &console
    )
    .out.split(separator: " ") {
      #expect(
        Self.run("kubectl exec cli -- wget -qO- \(word)", &console).out.contains("Welcome to nginx")
      )
    }
    let pods = Self.run(
      "kubectl get pods -l app=web -o jsonpath={.items[*].metadata.name}", &console
    )
    .out.split(separator: " ")
    _ = Self.run("kubectl delete deployment web", &console)
    _ = Self.run("sleep 60", &console)
    for pod in pods { #expect(Self.run("on default/\(pod) hostname", &console).exit == 255) }
    #expect(console.world.network?.fabric.namespace(named: "default/cli") != nil)
  }
}
