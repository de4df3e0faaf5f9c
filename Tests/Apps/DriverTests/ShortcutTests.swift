import Cluster
import Console
import Foundation
import Grades
import Lessons
import Replay
import Scenarios
import Simulation
import Snapshots
import Synchronization
import Testing
import TranscriptFormat

@testable import Classroom

@Suite struct ShortcutTests {
  /// The results of every input, the copy check's view of them, and the world after each.
  private func replay(_ sample: String) throws -> [String] {
    let path = "\(Repository.root)/transcripts/\(sample).en.cast"
    let transcript = try Transcript(parsing: String(contentsOfFile: path, encoding: .utf8))
    let factory = Repository.factory
    let graded = try Reproduction.best(transcript, transcript.parts[0], factory)
    var results = ["\(graded.changedItems)", "\(InputProfile(transcript, graded.invitations))"]
    var replay = try factory.replay(
      transcript, transcript.parts[0], on: graded.edition, isHeadless: false)
    while let screen = replay.next() {
      var console = replay.session.console
      results += [screen, console.digest()]
    }
    #expect(graded.isConfirmed && replay.divergence == nil)
    return results
  }

  /// Each line changes something that a shortcut assumes to be unchanged, while probes keep passing.
  private static let changes = [
    """
    kubectl apply -f - <<END
    {apiVersion: v1, kind: Pod, metadata: {name: two}, spec: {nodeName: node-1, containers: [
      {name: web, image: nginx, readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}},
      {name: job, image: busybox, command: [sleep, "5"]}]}}
    END
    """,
    "kubctl get pods", "kubectl label pod two seen=1", "echo $?", "undo",
    "on node-1 mv /etc/cni/net.d /tmp; sleep 12; kubectl get nodes",
    "on node-1 mv /tmp/net.d /etc/cni; on node-1 ip address show cni0",
    "hang kube-scheduler", "stop kubelet@node-2", "sleep 12", "start kubelet@node-2",
    "kubectl -n kube-system delete pods -l k8s-app=kube-proxy",
    "kubectl -n kube-system patch configmap coredns -p '{\"data\": {\"Corefile\": \".:53 {\"}}'",
    "kubectl delete pod two --force; sleep 35; kubectl -n kube-system logs -l k8s-app=kube-dns",
    "kubectl top pods -A",
  ]

  /// The output of each line, and the events and the world after it.
  private func play(_ lines: [String]) throws -> [String] {
    var console = Console(try #require(Worlds.named("kubeadm")))
    return lines.flatMap { line in
      let outcome = console.run(line) { _ in (nil, "") }
      let events = "\(console.world.journal.count) events until \(console.world.now)"
      return [outcome.out, outcome.err, events, console.digest()]
    }
  }

  /// Repeats the work without any shortcut and, in a full run, without each one. Returns those that it would have taken.
  private func expectSameResults(_ work: () throws -> [String]) throws -> Set<Shortcut> {
    let expected = try work()
    let refused = Mutex<Set<Shortcut>>([])
    for disabled in [Shortcut.allCases] + (TestRun.isFull ? Shortcut.allCases.map { [$0] } : []) {
      let allows: @Sendable (Shortcut) -> Bool = { shortcut in
        guard disabled.contains(shortcut) else { return true }
        refused.withLock { _ = $0.insert(shortcut) }
        return false
      }
      let results = try Shortcut.$allows.withValue(allows, operation: work)
      #expect(results == expected, "without \(disabled)")
    }
    return refused.withLock { $0 }
  }

  @Test func aLessonAndASandboxAreTheSameWithoutShortcuts() throws {
    let inLesson = try expectSameResults { try replay("architecture") }
    let inSandbox = try expectSameResults { try play(Self.changes) }
    let unused = Set(Shortcut.allCases).subtracting(inLesson).subtracting(inSandbox)
    #expect(unused.isEmpty, "never taken: \(unused)")
  }

  /// With metrics-server, probes count toward the CPU usage that this lesson shows.
  @Test(.enabled(if: TestRun.isFull)) func monitoringIsTheSameWithoutShortcuts() throws {
    #expect(try expectSameResults { try replay("monitoring") }.contains(.healthProbes))
  }
}
