import LessonContent
import Lessons
import Scoring

/// Checks that a learner's own commands cannot break the lesson, and that the learner can skip or
/// resume at any step.
///
/// This is part of `kubestep check`. A `Walkthrough` is a lesson's session. It is a value, so each
/// trial runs on a copy. Its `truth` is the correct answer to the current question.
extension LessonProof {
  /// Sequences of disruptive commands that an exploring learner might type.
  private static let detours: [[String]] = [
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

  /// Runs each detour at each step, and checks that the next step is still reachable and has the
  /// same correct answer.
  mutating func checkDetours() {
    var walkthrough = Walkthrough(lesson)
    for (index, step) in lesson.steps.enumerated() {
      var next: Walkthrough = walkthrough
      leave(&next)
      for lines in LessonProof.detours {
        var copy = walkthrough
        for line in lines { copy.type(line) }
        count("detours")
        leave(&copy)
        guard index + 1 < lesson.steps.count else {
          if !copy.isComplete {
            fail(step.line, "the lesson cannot be finished after: \(lines.joined(separator: "; "))")
          }
          continue
        }
        if copy.index != index + 1 {
          fail(
            step.line, "\(step.id): cannot leave this step after: \(lines.joined(separator: "; "))")
        } else if copy.truth != next.truth {
          fail(
            as: .warning, lesson.steps[index + 1].line,
            "\(copy.step.id): the correct answer changes if the learner runs \(lines.joined(separator: "; ")) at \(step.id); list the state that it depends on in needs"
          )
        }
      }
      walkthrough = next
    }
  }

  /// Leaves a step without answering.
  func leave(_ walkthrough: inout Walkthrough) {
    let index = walkthrough.index
    // A walk needs a line for each pause. The limit stops a step that cannot be left.
    for _ in 0..<60 where walkthrough.index == index && !walkthrough.isComplete {
      walkthrough.type(walkthrough.lineToMoveOn)
    }
  }

  /// Checks that resuming from the earlier steps' results alone, as after the lesson has changed,
  /// gives the same position, correct answer and score.
  mutating func checkResume(to step: Step, _ walkthrough: Walkthrough) {
    var resumed = Walkthrough(lesson, SessionSettings(language: walkthrough.language))
    resumed.resume(after: walkthrough.items)
    count("resume points")
    let parts = [
      (
        "position", "\(walkthrough.prompt)\(walkthrough.phase)", "\(resumed.prompt)\(resumed.phase)"
      ),
      ("correct answer", "\(walkthrough.truth)", "\(resumed.truth)"),
      ("score", "\(walkthrough.score.points)", "\(resumed.score.points)"),
    ]
    for (name, before, after) in parts where before != after {
      fail(
        as: .warning, step.line,
        "\(step.id): after resuming here, the \(name) is \(after); expected \(before)")
    }
  }
}
