import ClusterAPI
import Testing
import Tree

/// Expected values follow the Kubernetes documentation: "Kubernetes API Concepts", "Finalizers",
/// "Pod Lifecycle" and "Server-Side Apply", and SIG Architecture's "API Conventions".
@Suite struct RequestTests {
  /// A request, its body, and the expected status code followed by a reason or `PATH=JSON` fields.
  private typealias Step = (request: String, body: String, expected: String)

  private func check(_ steps: [Step], options: (Int, inout Request) -> Void = { _, _ in }) {
    var server = TestServer()
    for (index, step) in steps.enumerated() {
      var request = TestServer.request(step.request, step.body)
      options(index, &request)
      let response = server.send(request)
      let fields = step.expected.split(separator: " ").filter { $0.contains("=") }.map { field in
        let path = field.prefix { $0 != "=" }
        let value =
          response.record?.tree[path: path.split(separator: ".").map(String.init)] ?? .null
        return "\(path)=\(value.json())"
      }
      let result = [String(response.code)] + (response.failure.map { [$0.reason] } ?? fields)
      let found = result.joined(separator: " ")
      #expect(found == step.expected, "step \(index): \(response.failure?.message ?? "")")
    }
  }

  private let web = #"{"metadata":{"name":"web"}}"#
  private let pod = #"{"metadata":{"name":"web"},"spec":{"containers":[{"name":"c","image":"i"}]}}"#
  private let deployment = """
    {"metadata":{"name":"web"},"status":{"replicas":7},"spec":{"selector":{"matchLabels":{"a":"b"}},
    "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}
    """

  @Test func statusCodes() {
    check([
      ("get configmaps a/web", "", "404 NotFound"),
      ("update configmaps a/web", web, "404 NotFound"),
      ("create configmaps none", web, "404 NotFound"),
      ("create configmaps a", web, "201"),
      ("create configmaps a", web, "409 AlreadyExists"),
      ("create configmaps b", web, "201"),
      ("create configmaps a", #"{"metadata":{"name":"Web"}}"#, "422 Invalid"),
      ("create configmaps a", #"{"metadata":{}}"#, "422 Invalid"),
      ("create configmaps a", #"{"metadata":{"name":"x","namespace":"b"}}"#, "400 BadRequest"),
      ("create configmaps a", #"{"metadata":{"name":"x"},"data":{"k":1}}"#, "400 BadRequest"),
      ("update configmaps a/web", #"{"metadata":{"name":"x"}}"#, "400 BadRequest"),
      ("delete configmaps a/web", "", "200"),
      ("delete configmaps a/web", "", "404 NotFound"),
      ("delete namespaces /b", "", #"200 status.phase="Terminating""#),
      ("create configmaps b", #"{"metadata":{"name":"x"}}"#, "403 Forbidden"),
    ])
  }

  @Test func aStaleWriteConflictsAndANoOpKeepsTheVersion() {
    let update = #"{"metadata":{"name":"web","resourceVersion":"6"},"data":{"k":"v"}}"#
    check([
      ("create configmaps a", web, #"201 metadata.resourceVersion="6""#),
      ("update configmaps a/web", update, #"200 metadata.resourceVersion="7""#),
      ("update configmaps a/web", update, "409 Conflict"),
      ("patch configmaps a/web", update, "409 Conflict"),
      ("patch configmaps a/web", #"{"data":{"k":"v"}}"#, #"200 metadata.resourceVersion="7""#),
      ("update configmaps a/web", web, #"200 metadata.resourceVersion="8" data=null"#),
    ])
  }

  @Test func specAndStatusAreWrittenSeparately() {
    let main = "patch deployments.apps a/web"
    let status = "patch deployments.apps a/web/status"
    check([
      ("create deployments.apps a", deployment, "201 spec.replicas=1 status.replicas=null"),
      (main, #"{"metadata":{"labels":{"x":"y"}}}"#, "200 metadata.generation=1"),
      (main, #"{"spec":{"replicas":2}}"#, "200 metadata.generation=2"),
      (main, #"{"status":{"replicas":5}}"#, "200 status.replicas=null"),
      (status, #"{"spec":{"replicas":9},"status":{"replicas":2}}"#, "200 status.replicas=2"),
      ("get deployments.apps a/web", "", "200 spec.replicas=2 metadata.generation=2"),
      ("patch deployments.apps a/web/scale", #"{"spec":{"replicas":3}}"#, "200"),
      ("get deployments.apps a/web", "", "200 spec.replicas=3 metadata.generation=3"),
      (main, #"{"spec":{"selector":{"matchLabels":{"a":"c"}}}}"#, "422 Invalid"),
    ])
  }

  @Test func finalizersDelayDeletion() {
    let patch = "patch configmaps a/web"
    check([
      ("create configmaps a", #"{"metadata":{"name":"web","finalizers":["x.io/a"]}}"#, "201"),
      ("delete configmaps a/web", "", #"200 metadata.deletionTimestamp="2026-01-01T00:00:00Z""#),
      (patch, #"{"metadata":{"finalizers":["x.io/b"]}}"#, "422 Invalid"),
      ("get configmaps a/web", "", #"200 metadata.finalizers=["x.io/a"]"#),
      (patch, #"{"metadata":{"finalizers":null}}"#, "200"),
      ("get configmaps a/web", "", "404 NotFound"),
    ])
  }

  @Test func onlyAScheduledPodHasAGracePeriodAndItOnlyShrinks() {
    let delete = "delete pods a/web"
    let grace = "200 metadata.deletionGracePeriodSeconds="
    check([
      ("create pods a", pod, #"201 status.phase="Pending""#),
      (delete, "", "200"),
      ("create pods a", pod, "201"),
      ("create pods a/web/binding", #"{"target":{"name":"n1"}}"#, "201"),
      ("create pods a/web/binding", #"{"target":{"name":"n2"}}"#, "409 Conflict"),
      (delete, "", grace + "30"),
      (delete, "", grace + "30"),
      (delete, "", grace + "5"),
      (delete, "", "200"),
      ("get pods a/web", "", "404 NotFound"),
    ]) { step, request in request.gracePeriod = [6: 60, 7: 5, 8: 0][step] }
  }

  @Test func serverSideApplyTracksOwnership() {
    func apply(_ data: String, _ expected: String) -> Step {
      let start = #"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"web"},"data":"#
      return ("patch configmaps a/web", start + data + "}", expected)
    }
    check([
      apply(#"{"x":"1","y":"1","z":"1"}"#, "201"),
      apply(#"{"x":"2"}"#, "409 Conflict"),
      apply(#"{"x":"2","y":"1"}"#, #"200 data={"x":"2","y":"1","z":"1"}"#),
      // The first manager has lost x, shares y and owns z alone.
      apply("{}", #"200 data={"x":"2","y":"1"}"#),
    ]) { step, request in
      request.client = .process(1)
      request.patchType = .apply
      request.manager = ["first", "second", "second", "first"][step]
      request.force = step == 2
    }
  }

  @Test func aClusterIPIsAllocatedOnceAndReleased() {
    func create(_ name: String, _ address: String, _ expected: String) -> Step {
      let spec = #""spec":{"clusterIP":"\#(address)","ports":[{"port":80}]}"#
      return ("create services a", #"{"metadata":{"name":"\#(name)"},\#(spec)}"#, expected)
    }
    check([
      create("one", "10.96.0.5", "201"),
      create("one", "10.96.0.5", "201"),
      create("two", "10.96.0.5", "422 Invalid"),
      create("two", "10.97.0.5", "422 Invalid"),
      create("one", "10.96.0.6", "409 AlreadyExists"),
      create("two", "10.96.0.6", "201"),
      ("delete services a/one", "", "200"),
      create("three", "10.96.0.5", "201"),
    ]) { step, request in request.isDryRun = step == 0 }
  }
}
