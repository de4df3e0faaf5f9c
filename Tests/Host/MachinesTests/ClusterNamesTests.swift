import Testing
import Wire

@testable import Machines

struct ClusterNamesTests {
  /// Two names that stand for each other have no address, and the search for one ends.
  @Test func ring() {
    var names = ClusterNames()
    for (name, other) in [("one", "two"), ("two", "one")] {
      var service = ClusterNames.Service(name, in: "default")
      service.alias = "\(other).default.svc.cluster.local"
      names.set("default/" + name, service)
    }
    let question = DNS.Message(question: "one.default.svc.cluster.local", identifier: 1)
    #expect(names.answer(question).addresses.isEmpty)
  }
}
