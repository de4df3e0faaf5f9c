import Cluster
import Console
import Testing

/// What `why` chooses to explain.
@Suite struct ChoiceTests {
  private let broken = "kubectl create deployment store --image=postgres:16"
  private let refused = "kubectl run p --image=nginx -n nowhere"

  /// The output of the last line.
  private func answer(_ lines: String...) -> String {
    var console = Console(.standard)
    return lines.map { console.run($0, readFile: Console.noDisk).out }.last ?? ""
  }

  @Test func theLastFailureComesBeforeWhatIsWrong() {
    #expect(answer(broken, "sleep 30", refused, "why").starts(with: /Cause: .*nowhere/))
  }

  @Test func whatIsWrongComesBeforeTheLatestChange() {
    let text = answer(broken, "sleep 30", "kubectl create configmap c", "why")
    #expect(text.starts(with: /Cause: .*POSTGRES_PASSWORD/))
  }

  @Test func aMistypedReadIsForgottenAfterTheNextLine() {
    let text = answer(broken, "sleep 30", "kubectl get pod stroe", "kubectl get pods", "why")
    #expect(text.contains("POSTGRES_PASSWORD"))
  }

  @Test(arguments: ["kubectl create namespace nowhere", "undo"])
  func aFailureIsForgottenAfterAChange(later: String) {
    #expect(!answer("kubectl create configmap c", refused, later, "why").contains("Cause"))
  }

  @Test func aHealthyObjectPointsToTheBrokenOne() {
    let text = answer(broken, "kubectl run fine --image=nginx", "sleep 30", "why pod/fine")
    #expect(text.hasPrefix("No problem found with pod/fine."))
    #expect(text.contains(/\nAlso: .*POSTGRES_PASSWORD.*\(why\)/))
  }

  @Test func aHealthyObjectTakesTheFailureThatInvolvesIt() {
    let setup = "docker run -d --name site nginx; docker run -d --name other redis"
    #expect(answer(setup, "curl localhost", "why site").starts(with: /Cause: .*not published/))
    #expect(answer(setup, "curl localhost", "why other").hasPrefix("No problem found"))
  }
}
