import APIServing
import ClusterAPI
import Resources
import Simulation
import Store
import Testing

/// Follows "Efficient detection of changes" in "Kubernetes API Concepts".
@Suite struct WatchTests {
  /// A client's cache of resource versions, filled by a watch.
  private struct Informer {
    let request: Request
    var versions: [ObjectKey: String] = [:]

    mutating func receive(_ type: WatchEventType, _ record: any Record) {
      if (type == .added) != (versions[record.key] == nil) {
        Issue.record("unexpected \(type) for \(record.key.text)")
      }
      versions[record.key] = type == .deleted ? nil : record.metadata.resourceVersion
    }
  }

  private func versions(_ records: [any Record]) -> [ObjectKey: String] {
    Dictionary(uniqueKeysWithValues: records.map { ($0.key, $0.metadata.resourceVersion) })
  }

  /// A write to one of a few pods. Many fail, because the pod is missing or already exists.
  private func write(_ random: inout Random) -> Request {
    let namespace = ["a", "b"][random.below(2)]
    let name = "p\(random.below(3))"
    let path = "\(namespace)/\(name)"
    let labels = #""labels":{"app":"\#(["web", "db"][random.below(2)])"}"#
    let spec = #""spec":{"containers":[{"name":"c","image":"i"}]}"#
    let create = (
      "create pods \(namespace)", #"{"metadata":{"name":"\#(name)",\#(labels)},\#(spec)}"#
    )
    let finalizers = ["null", "null", #"["x.io/a"]"#][random.below(3)]
    let writes = [
      create, create, ("delete pods \(path)", ""),
      ("create pods \(path)/binding", #"{"target":{"name":"n\#(random.below(2))"}}"#),
      ("patch pods \(path)", #"{"metadata":{\#(labels)}}"#),
      ("patch pods \(path)", #"{"metadata":{"finalizers":\#(finalizers)}}"#),
      ("patch pods \(path)/status", #"{"status":{"phase":"Running"}}"#),
    ]
    let (line, body) = writes[random.below(writes.count)]
    var request = TestServer.request(line, body)
    if random.below(2) == 0 { request.gracePeriod = 0 }
    request.isDryRun = random.below(10) == 0
    return request
  }

  /// Watches that take each path through the server's index of watches.
  private let requests: [Request] = [
    ("/", "", ""), ("a", "", ""), ("a/p0", "", ""), ("/", "app=web", ""),
    ("/", "", "spec.nodeName=n0"), ("b", "app!=web", "spec.nodeName=n1"),
    ("/", "", "spec.nodeName="), ("/", "", "status.phase!=Running"), ("b", "", "metadata.name=p1"),
  ].map { path, labels, fields in
    var request = TestServer.request("watch pods " + path)
    request.labelSelector = labels
    request.fieldSelector = fields
    return request
  }

  @Test(arguments: 1...8) func aWatchReplaysToTheSameStateAsAList(seed: Int) throws {
    var random = Random(seed: UInt64(seed))
    var server = TestServer()
    var open: [WatchID: Informer] = [:]
    // Clients that listed earlier and start to watch at the end.
    var late: [Informer] = []
    for step in 0..<120 {
      for var request in requests where step % 40 == 20 {
        var informer = Informer(request: request)
        guard case .watching(let id) = server.send(request).body else {
          throw Status.badRequest("the watch was refused")
        }
        for event in try server.api.backlog(of: request) {
          informer.receive(event.type, event.record)
        }
        open[id] = informer
        request.resourceVersion = String(server.api.store.revision)
        late.append(Informer(request: request, versions: versions(server.list(request))))
      }
      let request = write(&random)
      let before = server.api.store.revision
      let response = server.send(request)
      let changes = try server.api.store.changes(since: before)
      if request.isDryRun || response.failure != nil { #expect(changes.isEmpty) }
      for change in changes {
        let watches = server.api.watches.interested(in: change)
        for watch in watches.all + watches.after + watches.before {
          if let event = watch.event(for: change, in: server.api.store) {
            open[watch.id]?.receive(event.type, event.record)
          }
        }
      }
    }
    for index in late.indices {
      for event in try server.api.backlog(of: late[index].request) {
        late[index].receive(event.type, event.record)
      }
    }
    for informer in open.values + late {
      let request = informer.request
      let listed = versions(server.list(informer.request))
      #expect(informer.versions == listed, "\(request.labelSelector) \(request.fieldSelector)")
    }
  }

  @Test func aWatchFromACompactedVersionIsGone() {
    var server = TestServer()
    server.api.store.compact(to: 4)
    let results = ["2", "4", "0", ""].map { version in
      var request = TestServer.request("watch serviceaccounts")
      request.resourceVersion = version
      do throws(Status) {
        return try server.api.backlog(of: request).map(\.record.namespace).joined()
      } catch { return "\(error.code) \(error.reason)" }
    }
    #expect(results == ["410 Expired", "b", "ab", "ab"])
  }
}
