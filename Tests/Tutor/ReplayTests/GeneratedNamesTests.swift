import Testing

@testable import Replay

@Suite struct GeneratedNamesTests {
  @Test func podsArePairedByTheirRowsRatherThanTheirOrder() {
    var names = GeneratedNames()
    names.learn(
      recorded: "web-bbbbb  Running  5s  10.244.1.2\nweb-ccccc  Error  5s  10.244.2.2\n",
      replayed: "web-ddddd  Error  7s  10.244.1.9\nweb-fffff  Running  7s  10.244.2.9\n")
    #expect(names.translated("kubectl delete pod/web-ccccc") == "kubectl delete pod/web-ddddd")
    #expect(names.translated("curl http://10.244.1.2:80/") == "curl http://10.244.2.9:80/")
    #expect(names.translated("echo web 10.244.1.20") == "echo web 10.244.1.20")
  }

  @Test func containersAreFoundByNameAndPrefix() {
    var names = GeneratedNames()
    names.learn(
      recorded: "3f2a9c01b7de  nginx  calm_noether\n", replayed: "a81c55e0d942  nginx  keen_bohr\n")
    #expect(names.translated("docker rm 3f2 calm_noether") == "docker rm a81c55e0d942 keen_bohr")
  }

  @Test func unchangedNamesAreLeftAlone() {
    var names = GeneratedNames()
    names.learn(recorded: "web-bbbbb\nweb-ccccc\n", replayed: "NAME\nweb-ccccc\nweb-bbbbb\n")
    #expect(names.translated("web-bbbbb web-ccccc") == "web-bbbbb web-ccccc")
  }
}
