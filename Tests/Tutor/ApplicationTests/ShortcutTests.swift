import Foundation
import Scenarios
import Simulation
import Synchronization
import Testing
import Transcripts

@testable import Application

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

  /// With metrics-server, as in `monitoring`, probes count toward CPU usage.
  @Test(arguments: ["architecture"] + (TestRun.isFull ? ["monitoring"] : []))
  func aReplayIsTheSameWithoutShortcuts(sample: String) throws {
    let expected = try replay(sample)
    for disabled in [Shortcut.allCases] + (TestRun.isFull ? Shortcut.allCases.map { [$0] } : []) {
      let refused = Mutex<Set<Shortcut>>([])
      let allows: @Sendable (Shortcut) -> Bool = { shortcut in
        guard disabled.contains(shortcut) else { return true }
        refused.withLock { _ = $0.insert(shortcut) }
        return false
      }
      let results = try Shortcut.$allows.withValue(allows) { try replay(sample) }
      let unused = refused.withLock { Set(disabled).subtracting($0) }
      #expect(unused.isEmpty || sample == "monitoring", "never taken: \(unused)")
      #expect(results == expected, "without \(disabled)")
    }
  }
}
