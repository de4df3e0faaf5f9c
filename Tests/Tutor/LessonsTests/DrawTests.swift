import LessonContent
import Testing

/// What an exam draws from the built-in tasks.
struct DrawTests {
  private static let administration: Set<String> = [
    "cluster-upgrade", "kubeadm-init", "join-a-worker", "etcd-backup", "etcd-restore",
  ]

  @Test func everyCKADrawHasAnAdministrationTask() throws {
    let practice = try Practice(SmallLesson.course, for: "exam")
    var seen: Set<String> = []
    for seed in UInt64(1)...100 {
      let draw = Set(try #require(practice.setTasks(topics: ["cka"], count: 16, seed: seed)))
      #expect(draw.count == 16 && !draw.isDisjoint(with: Self.administration))
      if seed <= 30 { seen.formUnion(draw) }
    }
    #expect(seen.isSuperset(of: Self.administration))
  }

  @Test(arguments: [["cka"], ["ckad"], []]) func aDrawPrefersMissedAndUnseenTasks(topics: [String])
    throws
  {
    let practice = try Practice(SmallLesson.course, for: "exam")
    let first = try #require(practice.setTasks(topics: topics, count: 16, seed: 1))
    let (missed, solved) = (first.prefix(3), first.dropFirst(3))
    let history = Dictionary(uniqueKeysWithValues: first.map { ($0, solved.contains($0)) })
    for seed in UInt64(1)...20 {
      let next = Set(
        try #require(practice.setTasks(topics: topics, count: 16, seed: seed, history: history)))
      #expect(next.count == 16 && next.isDisjoint(with: solved))
      #expect(next.intersection(missed).count >= 2)
    }
  }
}
