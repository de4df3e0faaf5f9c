import LessonContent
import Lessons
import Scoring

/// Proves that nothing that a learner does breaks the lesson, and that a learner can leave at any step.
extension LessonProof {
  /// Disruptive lines that a learner who wanders off might type.
  private static let vandals: [[String]] = [
    ["kubectl delete deployments,replicasets,replicationcontrollers,services,pods --all --now"],
    ["undo", "undo", "undo", "back 40", "step 7"],
    ["free", "kubectl delete pods --all --now", "undo", "back 3", "return", "finish"],
    ["stop kube-controller-manager", "kubectl delete pods --all --now"],
    [
      "unplug node1", "stop flanneld@node2", "on node1 ip route del 10.244.2.0/24",
      "trace pod1 pod4",
    ],
    ["mark here", "back 20", "kubectl label pods --all astray=yes", "goto here"],
  ]

  mutating func wander() {
    var walkthrough = Walkthrough(lesson)
    for (place, step) in lesson.steps.enumerated() {
      var next: Walkthrough = walkthrough
      leave(&next)
      for lines in LessonProof.vandals {
        var copy = walkthrough
        for line in lines { copy.type(line) }
        count("detours")
        leave(&copy)
        guard place + 1 < lesson.steps.count else {
          if !copy.isComplete {
            fail(step.line, "the lesson cannot be finished after: \(lines.joined(separator: "; "))")
          }
          continue
        }
        if copy.index != place + 1 {
          fail(
            step.line, "\(step.id): cannot leave this step after: \(lines.joined(separator: "; "))")
        } else if copy.truth != next.truth {
          fail(
            as: .warning, lesson.steps[place + 1].line,
            "\(copy.step.id): the correct answer changes if the learner runs \(lines.joined(separator: "; ")) at \(step.id); list the state that it depends on in needs"
          )
        }
      }
      walkthrough = next
    }
  }

  /// Leaves a step without answering.
  func leave(_ walkthrough: inout Walkthrough) {
    let place = walkthrough.index
    for _ in 0..<60 where walkthrough.index == place && !walkthrough.isComplete {
      walkthrough.type(walkthrough.lineToMoveOn)
    }
  }

  /// A learner who has done the steps before in another version of the lesson begins at the same question.
  mutating func checkReturn(to step: Step, _ walkthrough: Walkthrough) {
    var other = Walkthrough(lesson, SessionSettings(language: walkthrough.language))
    other.goOn(after: walkthrough.items)
    count("resume points")
    let parts = [
      ("position", "\(walkthrough.prompt)\(walkthrough.phase)", "\(other.prompt)\(other.phase)"),
      ("correct answer", "\(walkthrough.truth)", "\(other.truth)"),
      ("score", "\(walkthrough.score.points)", "\(other.score.points)"),
    ]
    for (name, before, after) in parts where before != after {
      fail(
        as: .warning, step.line,
        "\(step.id): after resuming here, the \(name) is \(after); expected \(before)")
    }
  }
}
