import Console
import Judging
import Resources
import Timeline

/// A task's solution with one harmless habit or one mistake.
struct Variation {
  let kind: VariationKind
  /// The command or object that it is about, which a waiver can name.
  var target: String = ""
  var before: [String] = []
  /// The indexes of the solution's lines that are left out.
  var dropped: Range<Int> = 0..<0
  /// What is typed in their place.
  var instead: [String] = []
  var after: [String] = []
  /// False if the commands turn out not to make the mistake.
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
  /// One more than the lines: the first is the start.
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

  /// The objects that it creates or changes.
  var written: [any Record] {
    final.objects.keys.sorted().filter { !final.hasSame($0, as: initial) }.compactMap {
      final.objects[$0]
    }
  }

  /// The state after a variation. Its last line is the solution's own, for checks of what was typed.
  func varied(by variation: Variation) -> Check.Scene {
    let kept: Int =
      !variation.before.isEmpty
      ? 0 : variation.dropped.isEmpty ? lines.count : variation.dropped.lowerBound
    var typed: [String] = lines
    var console: Console = states[kept]
    typed.replaceSubrange(variation.dropped, with: variation.instead)
    console.type(variation.before + typed.dropFirst(kept))
    let exit: Int32 = console.exit
    console.closeShells()
    console.type(variation.after)
    return Check.Scene(console, lastLine: typed.last ?? "", lastExit: exit)
  }
}
