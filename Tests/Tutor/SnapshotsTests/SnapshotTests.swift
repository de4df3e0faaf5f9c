import Cluster
import Console
import Inspection
import Narration
import Pictures
import Snapshots
import Testing
import Timeline
import Why

extension Console {
  fileprivate mutating func enter(_ lines: String...) {
    for line in lines { _ = run(line) { _ in (nil, "no such file or directory") } }
  }
}

@Suite struct SnapshotTests {
  private var console = Console(.standard)
  private let repair: String = "kubectl set image pod/web web=nginx:1.27"

  init() { console.enter("kubectl run web --image=nginx:1.277", "sleep 5") }

  private func hasCause(_ snapshot: Snapshot) -> Bool {
    snapshot.answer(to: ["pod/web"])?.isCause == true
  }

  private func why(_ snapshot: Snapshot) -> String {
    var cache = DetailsCache()
    return snapshot.details(of: "Pod default/web", since: nil, &cache)?.why ?? ""
  }

  @Test mutating func keepsItsStateWhileTheSessionRunsOn() {
    let broken: Snapshot = console.snapshot
    console.enter(repair, "sleep 30")
    #expect(hasCause(broken))
    #expect(!hasCause(console.snapshot))
    #expect(console.snapshot.continues(broken))
    #expect(!broken.continues(console.snapshot))
  }

  @Test mutating func aRewoundCopyExplainsThePast() {
    let position: TimelinePosition = console.timeline.position
    console.enter(repair, "sleep 30")
    let present: Snapshot = console.snapshot
    #expect(hasCause(present.rewound(to: position)))
    #expect(present.rewound(toEvent: position.events).world.journal.count == position.events)
    #expect(!hasCause(present))
  }

  @Test mutating func followsTheSettings() {
    #expect(why(console.snapshot).contains("1.277"))
    console.language = .chinese
    #expect(why(console.snapshot).contains("原因："))
    console.settings.hidesCauses = true
    #expect(!why(console.snapshot).contains("1.277"))
  }

  @Test mutating func showsWhatChangedSinceAnEarlierOne() throws {
    let broken: Snapshot = console.snapshot
    console.enter(repair, "sleep 30")
    let repaired: Snapshot = console.snapshot
    #expect(repaired.visibleChanges(since: broken).contains { $0.kind == .ready })
    var cache = DetailsCache()
    let details: ThingDetails? = repaired.details(of: "Pod default/web", since: broken, &cache)
    #expect(try #require(details).changes.contains("nginx:1.277 -> nginx:1.27"))
  }

  @Test func picturesAndMapsShowTheSamePod() {
    let snapshot: Snapshot = console.snapshot
    let cards: [Card] = Illustrator(snapshot, Focus(Framing(words: ["nodes"]))).cards
    #expect(CardText(cards, for: snapshot).text(rows: 20).plain.contains("web"))
    let scenes: Scenes = snapshot.scenes(since: nil, isAboutDocker: false)
    #expect(scenes.objects.cards.contains { $0.id == "Pod default/web" })
  }
}
