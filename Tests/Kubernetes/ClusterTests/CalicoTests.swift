import Machines
import Resources
import Store
import Testing

@testable import Addons
@testable import Cluster

/// NetworkPolicies as Calico's agent writes them into a node's packet filter.
@Suite struct CalicoTests {
  /// The expected values come from a real node with Calico v3.30.
  @Test func namesFollowFromTheirContent() {
    let forward = CalicoName.ruleHashes(of: "FORWARD", ["-A FORWARD HASH --jump cali-FORWARD"])
    #expect(forward == ["wUHhoiAYhphO9Mso"])
    let input = CalicoName.ruleHashes(of: "INPUT", ["-A INPUT HASH --jump cali-INPUT"])
    #expect(input == ["Cz_u1IQiXIMmKD4c"])
    #expect(CalicoName.device(of: "nginx", in: "default") == "calic440f455693")
    #expect(CalicoName.chain("cali-pri-", "kns.default") == "cali-pri-kns.default")
    #expect(CalicoName.chain("cali-pi-", "default/default/knp.default.web").utf8.count == 28)
  }

  @Test func rangesHolesAndPortsBecomeRules() throws {
    let lines = try lines(
      #"""
      {"podSelector": {}, "ingress": [
        {"from": [{"ipBlock": {"cidr": "10.0.0.0/8", "except": ["10.1.0.0/16"]}}],
         "ports": [{"port": 80}, {"port": 81, "endPort": 90}, {"port": 53, "protocol": "UDP"}]}]}
      """#)
    #expect(
      lines == [
        "--jump MARK --set-mark 0x80000/0x180000",
        "--source 10.1.0.0/16 --jump MARK --set-mark 0/0x80000",
        "-p tcp --source 10.0.0.0/8 -m multiport --destination-ports 80:90 -m mark --mark 0x80000/0x80000 --jump MARK --set-mark 0x10000/0x10000",
        "-m mark --mark 0x10000/0x10000 --jump RETURN",
        "--jump MARK --set-mark 0x80000/0x180000",
        "--source 10.1.0.0/16 --jump MARK --set-mark 0/0x80000",
        "-p udp --source 10.0.0.0/8 -m multiport --destination-ports 53 -m mark --mark 0x80000/0x80000 --jump MARK --set-mark 0x10000/0x10000",
      ])
  }

  @Test func anEmptyRuleAllowsEverythingAndNoRuleNothing() throws {
    let all = try lines(#"{"podSelector": {}, "ingress": [{}]}"#)
    #expect(all == ["--jump MARK --set-mark 0x10000/0x10000"])
    #expect(try lines(#"{"podSelector": {}, "ingress": []}"#) == [""])
  }

  /// The rules of a policy's chain for what comes in, without their comments.
  private func lines(_ spec: String) throws -> [String] {
    var laboratory = Laboratory(1)
    laboratory.create(
      #"{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "p"}, "spec": \#(spec)}"#
    )
    let policy = try #require(
      laboratory.world.api.store.get(NetworkPolicy.self, ObjectKey("default", "p")))
    let chain = CalicoPolicy(policy).chain(.ingress)
    #expect(Netfilter(parsing: "*filter\n:\(chain.name) - [0:0]\n\(chain.text)COMMIT\n") != nil)
    return chain.lines.map { line in
      [line.match, line.action].filter { !$0.isEmpty }.joined(separator: " ")
    }
  }
}
