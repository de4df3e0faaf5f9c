import Console
import Judging
import LessonContent
import Scoring
import Timeline

/// Checks an exam task with two injected faults, for `kubestep check`. The clues of each, which are
/// commands that reveal its cause, must work in turn, and one repair alone must not pass.
extension PracticeProof {
  mutating func provePairs(of owner: Template, seed: UInt64) {
    for template in options.sample(1, of: owner.pairs) {
      guard let task = read(template, seed, ExamTask.init(_:seed:)), task.faults.count == 2 else {
        continue
      }
      count("pairs of faults")
      check([task.ask], template)
      checkSetup(of: task.world, seed: seed, template.name, template.ownEntry)
      var start: Console = task.beginning(seed: seed, .english)
      start.timeline.reduceCheckpoints()
      prove(task.assignment, template, start, explanation: task.explanation)
      proveClues(of: task.faults[0], template, in: start)
      for (index, fault) in task.faults.enumerated() {
        var console: Console = start
        console.type(fault.solution)
        let share: Int = task.assignment.share(of: task.assignment.lastingMarks(in: console))
        // The share is in thousandths, and the pass mark in percent.
        if share >= PracticeDefaults.examPassMark * 10 {
          fail(template, "repairing only \(fault.id) earns \(share / 10)%")
        }
        // The second fault's clues need to work only after the first is repaired.
        guard index == 0 else { continue }
        console.type(["sleep 60"])
        proveClues(of: task.faults[1], template, in: console)
      }
    }
  }

  private mutating func proveClues(of fault: Fault, _ template: Template, in start: Console) {
    var console: Console = start
    console.type([fault.symptom])
    let judged = JudgedState(console)
    var cache: OutputCache = [:]
    for clue in fault.clues
    where !clue.shows.isEmpty && !judged.output(of: clue.command, &cache).text.contains(clue.shows)
    {
      fail(template, "for \(fault.id), \(clue.command) does not show \"\(clue.shows)\"")
    }
  }
}
