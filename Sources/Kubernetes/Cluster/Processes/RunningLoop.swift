import Resources
import Tree

/// A `while` or `until` loop that a shell is in. It polls unless a number that it compares approaches its bound.
package struct RunningLoop: Sendable {
  private static let mostComparisons: Int = 32

  /// The start of its source text, on one line.
  let text: String
  /// The script and line, as in `wait.sh:3`; nil for a typed loop.
  let location: String?
  /// False if only a signal can end the loop.
  let hasExit: Bool
  private(set) var iteration: Int = 0
  /// The output of the current iteration, including pipes and substitutions.
  fileprivate(set) var output = TextHash()
  private(set) var lastOutput = TextHash()
  /// True if the last iteration left the shell as it found it.
  private(set) var isShellUnchanged: Bool = false
  private var session: Shared<ShellSession>?
  private var iterationsWithoutProgress: Int = 0
  /// The smallest difference between the operands of each comparison so far.
  private var distances: [String: UInt64] = [:]

  package init(text: String, location: String?, hasExit: Bool) {
    self.hasExit = hasExit
    self.text = text
    self.location = location
  }

  /// A counter needs two iterations to show its direction.
  var isPolling: Bool { iterationsWithoutProgress >= 2 }

  /// - Parameter streamSizes: the bytes that are left to read, and those written to a pipe.
  package mutating func endIteration(in session: ShellSession, streamSizes: (Int, Int)) {
    iteration += 1
    iterationsWithoutProgress += 1
    guard isPolling else { return }
    output.mix(UInt64(streamSizes.0))
    output.mix(UInt64(streamSizes.1))
    (lastOutput, output) = (output, TextHash())
    isShellUnchanged = self.session?.wrappedValue == session
    if !isShellUnchanged { self.session = Shared(wrappedValue: session) }
  }

  /// - Parameter site: identifies the comparison in the source text.
  package mutating func compare(_ left: Int64, _ right: Int64, at site: String) {
    let distance = UInt64(bitPattern: max(left, right) &- min(left, right))
    if let closest = distances[site] {
      guard distance < closest else { return }
      iterationsWithoutProgress = 0
    } else if distances.count == Self.mostComparisons {
      return
    }
    distances[site] = distance
  }
}

extension System {
  /// Records text that may decide whether a polling loop ends.
  mutating func trackInLoop(_ text: String) {
    guard let level = loops.firstIndex(where: \.isPolling) else { return }
    loops[level].output.mix(text)
  }
}
