import Testing
import Tree

@testable import Web

struct TranscriptPageTests {
  @Test func poolStoresEachValueOnce() {
    var pool = ValuePool()
    let thing: Value = ["name": "web", "yaml": "kind: Pod\nname: web"]
    let first = pool.add([thing, thing])
    let count = pool.entries.count
    #expect(pool.add([thing, thing]) == first)
    _ = pool.add("kind: Pod\nname: db")
    #expect(pool.entries.count == count + 2)
    #expect(pool.bytes == Value.array(pool.entries).json().utf8.count - 1)
  }

  @Test func budgetDropsDetailsInOrderAndThenFrames() throws {
    var recording = try FrameRecording(world: "single")
    var frames = [recording.frame]
    recording.type("kubectl run web --image=nginx")
    frames.append(recording.frame)
    var budget = Int.max
    var kept: [[String]] = []
    while true {
      var pictures = PagePictures(budget: budget)
      for frame in frames { pictures.add(frame) }
      #expect(pictures.bytes <= budget || pictures.isFull)
      #expect(pictures.notices.isEmpty == (budget == .max))
      if pictures.isFull {
        #expect(pictures.count < frames.count)
        break
      }
      let hasScenes: Bool = pictures.tree["changeScenes"]?["entries"]?.array?.isEmpty == false
      let fields = (pictures.tree["details"]?.array ?? []).compactMap { $0["field"]?.string }
      kept.append(fields + (hasScenes ? ["scenes"] : []))
      budget = pictures.bytes - 1
    }
    let all: [String] = ["yaml", "changes", "why", "scenes"]
    #expect(kept == (0...4).map { Array(all.dropLast($0)) })
  }
}
