import Cluster
import Console
import Pictures
import Snapshots
import Testing
import Tree
import Web

@Suite struct PacketSceneTests {
  private func scene(_ recording: FrameRecording) -> Value { recording.frame.snapshot.packetScene }

  /// The hops of the packet and its reply, without ARP.
  private func hops(_ recording: FrameRecording) -> [Value] {
    (scene(recording)["trace"]?["hops"]?.array ?? []).filter { $0["role"] != "arp" }
  }

  private func hop(_ place: String, in recording: FrameRecording) throws -> Value {
    try #require(
      hops(recording).first { "\($0["host"]?.string ?? "")/\($0["device"]?.string ?? "")" == place }
    )
  }

  private func headers(_ hop: Value, where flag: String) -> [String] {
    (hop["headers"]?.array ?? []).filter { $0[flag] == true }.compactMap { $0["name"]?.string }
  }

  private func changes(_ hop: Value) -> [String] {
    (hop["headers"]?.array ?? []).flatMap { $0["fields"]?.array ?? [] }.compactMap { field in
      field["was"]?.string.map { "\(field["name"]?.string ?? "") was \($0)" }
    }
  }

  private func things(_ recording: FrameRecording) -> [String] {
    (scene(recording)["network"]?["things"]?.array ?? []).compactMap { $0["id"]?.string }
  }

  @Test func handMadeLinksShowWhetherTheyAreLooseOrDown() throws {
    let recording = try FrameRecording(
      world: "netlab-bare", "on node1 ip netns add red",
      "on node1 ip link add v0 type veth peer name eth0 netns red", "on node1 ip link set v0 up")
    let all = scene(recording)["network"]?["things"]?.array ?? []
    #expect(all.first { $0["id"] == "red@node1" }?["kind"] == "netns")
    #expect(all.first { $0["id"] == "node1/v0" }?["isLoose"] == true)
    #expect(all.first { $0["id"] == "red@node1/eth0" }?["isDown"] == true)
  }

  @Test(arguments: [
    ("netlab-vxlan", "flannel.1", ["Ethernet", "IPv4", "UDP", "VXLAN"]),
    ("netlab-udp", "flannel0", ["Ethernet", "IPv4", "UDP"]),
    ("netlab-host-gw", "cbr0", []),
  ])
  func backendsAddAndRemoveTheirHeaders(world: String, device: String, outer: [String]) throws {
    let recording = try FrameRecording(world: world, "trace pod1 pod4")
    let leaving = try hop("node1/eth0", in: recording)
    #expect(headers(leaving, where: "outer") == outer)
    #expect(headers(leaving, where: "added") == outer)
    let arriving = try hop("node2/" + device, in: recording)
    #expect(arriving["removed"]?.array?.compactMap(\.string) == outer)
    #expect(hops(recording).last?["role"] == "reply")
  }

  @Test func onlyThePositionChangesAlongATrace() throws {
    var recording = try FrameRecording(world: "netlab-vxlan", "trace pod1 pod4")
    var first = scene(recording)
    recording.type("next 19")
    recording.type("back")
    first["position"] = 18
    #expect(scene(recording) == first)
    let decisions = try hop("node1/eth0", in: recording)["decisions"]?.array ?? []
    #expect(decisions.first?.string?.contains("VXLAN FDB") == true)
    recording.type("exit")
    #expect(scene(recording)["trace"] == .null)
  }

  @Test func aListedTraceShowsItsDropUntilTheNextLine() throws {
    var recording = try FrameRecording(
      world: "netlab-vxlan", "on node2 iptables -A INPUT -p udp -j DROP", "trace --list pod1 pod4")
    let drop = scene(recording)["trace"]?["drops"]?.array?.first
    #expect(drop?["host"] == "node2")
    #expect(drop?["hop"] == scene(recording)["position"])
    recording.type("echo")
    #expect(scene(recording)["trace"] == .null)
  }

  @Test func addressTranslationIsAChangeOfTheSamePacket() throws {
    let recording = try FrameRecording(
      world: "default", "kubectl run web --image=nginx", "kubectl run client --image=nginx",
      "kubectl expose pod web --port=80 --cluster-ip=10.96.7.7", "trace client http://10.96.7.7/")
    let requests = hops(recording).filter { $0["role"] == "request" }
    #expect(requests.flatMap(changes).contains("destination was 10.96.7.7"))
    #expect(requests.allSatisfy { $0["flow"] == 0 })
  }

  @Test func aRequestByNameIsAnotherPacketThanItsLookup() throws {
    let recording = try FrameRecording(
      world: "default", "kubectl run web --image=nginx", "kubectl run client --image=nginx",
      "kubectl expose pod web --port=80 --cluster-ip=10.96.7.7", "trace client http://web/")
    let requests = hops(recording).filter { $0["role"] == "request" }
    let translated = try #require(
      requests.first { changes($0).contains("destination was 10.96.7.7") })
    #expect(translated["flow"] == requests.last?["flow"])
    #expect(translated["flow"] != requests.first?["flow"])
  }

  @Test func aLargeNetworkIsCutAndKeepsItsDockerHost() throws {
    var recording = FrameRecording(Console(.numbered(20)))
    #expect(scene(recording)["network"]?["omittedMachines"] == 14)
    #expect(recording.frame.snapshot.world.network == nil)
    recording.type("docker run -d --name web nginx")
    #expect(things(recording).contains("workstation/docker0"))
    #expect(things(recording).contains("web/eth0"))
  }
}
