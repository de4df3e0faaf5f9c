import Console
import Judging
import Resources
import Timeline

/// A task's solution with one harmless habit or one mistake added.
struct Variation {
  let kind: VariationKind
  /// The affected command or object, which an entry in the task's `waive` can name.
  var target: String = ""
  var before: [String] = []
  /// The indexes of the solution's lines that are left out.
  var dropped: Range<Int> = 0..<0
  /// The lines that replace the dropped ones.
  var instead: [String] = []
  var after: [String] = []
  /// Returns false if the final state shows that the commands did not make the intended mistake.
  var isEffective: (Console) -> Bool = { _ in true }

  var isHarmless: Bool {
    switch kind {
    case .directory, .namespace, .testPod, .restart, .look, .wait: true
    case .nothing, .drop, .widen, .livePods, .delete: false
    }
  }

  var description: String {
    let lines: String = (before + instead + after).joined(separator: "; ")
    return switch kind {
    case .nothing: "without the solution, after " + lines
    case .drop: "without this command"
    case _ where !instead.isEmpty: "with this instead: " + lines
    default: "with this \(before.isEmpty ? "after" : "before") the solution: " + lines
    }
  }
}

/// A task's solution, with the state after each of its lines.
struct PlayedSolution {
  let lines: [String]
  /// The initial state, and then the state after each line.
  private(set) var states: [Console]
  let initial: Inventory
  let final: Inventory

  init(_ lines: [String], from start: Console) {
    var console: Console = start
    console.timeline.reduceCheckpoints()
    self.lines = lines
    states = [console]
    for line in lines {
      console.type([line])
      states.append(console)
    }
    initial = Inventory(start)
    final = Inventory(console)
  }

  var end: Console { states[lines.count] }

  /// The objects that the solution creates or changes.
  var written: [any Record] {
    final.objects.keys.sorted().filter { !final.hasSame($0, as: initial) }.compactMap {
      final.objects[$0]
    }
  }

  /// Runs a variation, and returns the resulting state. The state's last line is the solution's,
  /// not one from `after`, so that checks of the last command still apply.
  func varied(by variation: Variation) -> JudgedState {
    // The number of leading lines that are unchanged, and whose saved state can be reused.
    let kept: Int =
      if !variation.before.isEmpty {
        0
      } else if variation.dropped.isEmpty {
        lines.count
      } else {
        variation.dropped.lowerBound
      }
    var typed: [String] = lines
    var console: Console = states[kept]
    typed.replaceSubrange(variation.dropped, with: variation.instead)
    console.type(variation.before + typed.dropFirst(kept))
    let exit: Int32 = console.exit
    console.closeShells()
    console.type(variation.after)
    return JudgedState(console, lastLine: typed.last ?? "", lastExit: exit)
  }
}
