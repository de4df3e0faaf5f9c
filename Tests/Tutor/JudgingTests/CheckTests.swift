import Cluster
import Console
import CourseFormat
import Judging
import Testing

@Suite struct JudgingTests {
  private func check(_ yaml: String) throws(LessonProblem) -> Check {
    try Check(DataFile("check.yaml", text: yaml).root)
  }

  private func holds(_ yaml: String, after line: String) throws -> Bool {
    var console = Console(.standard)
    _ = console.run(line, readFile: Console.noDisk)
    return try [check(yaml)].allHold(in: JudgedState(console))
  }

  @Test(arguments: [
    ("{container: web, matches: {}}", "container: expected KIND/NAME"),
    ("{container: pod/a}", "missing required field matches or unchanged"),
    ("{container: pod/a, init: some, matches: {}}", "init: expected true, false or any"),
    ("{quota: dev, every: true, matches: {}}", "every: unknown field; expected one of quota, path"),
    ("{object: pod/a, matches: {spec: {$all: 1}}}", "matches.spec.$all: unknown operator"),
    ("{object: pod/a, matches: {$not: 1, kind: Pod}}", "either fields or operators"),
    ("{object: pod/a, matches: {$atLeast: many}}", "expected a number or a quantity"),
    ("{object: pod/a, matches: {$duration: 5}}", "expected a duration"),
    ("{object: pod/a, matches: {$only: a}}", "expected a list or a mapping"),
    ("{object: pod/a, matches: {}, unchanged: true}", "use either matches or unchanged"),
    ("{object: pod/a, matches: {}, except: [.spec]}", "requires unchanged: true"),
    ("{object: pod/a, unchanged: false}", "must be true"),
    ("{permissions: ann, atMost: []}", "expected user/NAME"),
    ("{permissions: user/ann}", "use one of exactly"),
    ("{permissions: user/ann, exactly: [get pods at dev]}", "exactly[0]: expected VERBS RESOURCES"),
    ("{ingress: app=web}", "use either exactly, or atLeast and atMost"),
    ("{egress: app=web, atMost: [{ports: [53/udp]}]}", "ports[0]: expected a port"),
    ("{routes: gateway/a, under: api, matches: {}}", "under: expected a URL path"),
    ("{grantsOnlyTo: [ann]}", "grantsOnlyTo[0]: expected user/NAME"),
    ("{request: web}", "expected a URL or HOST:PORT"),
    ("{happened: [{matches: {}}]}", "expected one of created, changed, deleted"),
  ])
  func mistakesAreNamed(_ yaml: String, _ message: String) {
    let problem = #expect(throws: LessonProblem.self) { try check(yaml) }
    #expect(problem?.description.contains(message) == true, "\(problem?.description ?? "")")
  }

  @Test(arguments: [
    "rm -r ~/.kube", "echo '[' > ~/.kube/config", "export KUBECONFIG=absent",
    "kubectl config set-credentials kubernetes-admin --token=wrong",
  ])
  func aBrokenKubeconfigDoesNotBreakACheck(damage: String) throws {
    let listed = "{output: kubectl get configmaps -o name, contains: configmap/made}"
    #expect(try holds(listed, after: "kubectl create configmap made; " + damage))
    #expect(try !holds(listed, after: damage))
  }

  @Test func aCheckCanAskAboutTheKubeconfig() throws {
    let unconfigured = "{output: kubectl auth whoami, contains: 'localhost:8080'}"
    #expect(try holds(unconfigured, after: "rm ~/.kube/config"))
    #expect(try !holds(unconfigured, after: "kubectl get pods"))
  }
}
