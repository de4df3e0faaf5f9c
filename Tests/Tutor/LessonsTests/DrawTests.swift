import LessonContent
import PracticeSessions
import Testing

/// What an exam draws from the built-in tasks.
struct DrawTests {
  private static let bank = Result { try Practice(SmallLesson.course, for: .exam) }

  private static let administration: Set<String> = [
    "cluster-upgrade", "kubeadm-init", "join-a-worker", "etcd-backup", "etcd-restore",
  ]

  @Test func everyCKADrawHasAnAdministrationTask() throws {
    let practice = try Self.bank.get()
    var seen: Set<String> = []
    for seed in UInt64(1)...100 {
      let draw = Set(try #require(practice.chooseTasks(topics: ["cka"], count: 16, seed: seed)))
      #expect(draw.count == 16 && !draw.isDisjoint(with: Self.administration))
      if seed <= 30 { seen.formUnion(draw) }
    }
    #expect(seen.isSuperset(of: Self.administration))
  }

  @Test(arguments: [["cka"], ["ckad"], []]) func aDrawPrefersMissedAndUnseenTasks(topics: [String])
    throws
  {
    let practice = try Self.bank.get()
    // A first sitting has an empty history, and so the same mix as the next one.
    var history = ExamHistory()
    let first = try #require(
      practice.chooseTasks(topics: topics, count: 16, seed: 1, history: history))
    let missed = first.prefix(3)
    let solved = first.dropFirst(3)
    history.add(first.map { ($0, solved.contains($0)) }, seed: 1)
    for seed in UInt64(1)...20 {
      let next = Set(
        try #require(practice.chooseTasks(topics: topics, count: 16, seed: seed, history: history)))
      #expect(next.count == 16 && next.isDisjoint(with: solved))
      #expect(next.intersection(missed).count >= 2, "missed: \(missed)")
    }
  }

  @Test(arguments: ["cka", "ckad"], [1, 3, 100]) func tenSittingsHaveTheSameMix(
    exam: String, solvesOneIn: Int
  ) throws {
    let practice = try Self.bank.get()
    let curriculum = try #require(practice.curriculum(among: [exam]))
    let group = { (id: String) in
      (curriculum.domain(ofTask: id)?.id ?? "") + (curriculum.fullTasks.contains(id) ? " full" : "")
    }
    var history = ExamHistory()
    var mixes: Set<[String]> = []
    var last: [String: (sitting: UInt64, choices: Template.Choices)] = [:]
    for sitting in UInt64(1)...10 {
      let draw = try #require(
        practice.chooseTasks(topics: [exam], count: 16, seed: sitting, history: history))
      mixes.insert(draw.map(group).sorted())
      #expect(draw.count(where: curriculum.fullTasks.contains) >= 11)
      // Even a learner who missed everything gets new tasks, for as long as there are some.
      if sitting <= 3 { #expect(draw.count { !history.contains($0) } >= 6, "sitting \(sitting)") }
      let seed = history.seed(varying: draw, of: practice, from: 1)
      for id in draw {
        let task = try #require(practice.task(id))
        let choices = task.choices(seed: seed)
        defer { last[id] = (sitting, choices) }
        guard let before = last[id] else { continue }
        if task.faults.count > 1 { #expect(choices.faults != before.choices.faults, "\(id)") }
        if !choices.values.isEmpty { #expect(choices != before.choices, "\(id)") }
        guard solvesOneIn == 1 else { continue }
        let rivals = curriculum.fullTasks.filter { group($0) == group(id) && !draw.contains($0) }
        #expect(rivals.allSatisfy { last[$0]?.sitting ?? 0 >= before.sitting }, "\(id)")
      }
      history.add(zip(draw, 1...).map { ($0, $1.isMultiple(of: solvesOneIn)) }, seed: seed)
    }
    #expect(mixes.count == 1)
  }
}
