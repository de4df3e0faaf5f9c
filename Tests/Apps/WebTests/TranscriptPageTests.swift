import Pictures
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

  /// A page's pictures, with the details that each input made it compute.
  private struct Page {
    private(set) var recording: FrameRecording
    private(set) var pictures = PagePictures(budget: .max)

    init(_ lines: String...) throws {
      recording = try FrameRecording(world: "single")
      pictures.add(recording.frame)
      for line in lines { type(line) }
    }

    /// Returns the new text of one field for each thing that has an update.
    @discardableResult
    mutating func type(_ line: String, field: String = "why") -> [String: Value] {
      recording.type(line)
      pictures.add(recording.frame)
      let layer = pictures.tree["details"]?.array?.first { $0["field"]?.string == field }
      let pool = layer?["pool"]?.array ?? []
      let numbers = { (list: Value?) in (list?.array ?? []).compactMap(\.int).map { Int($0) } }
      let updates = numbers(layer?["updates"])
      var texts: [String: Value] = [:]
      for start in stride(from: 0, to: updates.count, by: 4)
      where updates[start] == pictures.count - 1 {
        let entry = pool[updates[start + 2]]
        let lines = numbers(entry).dropFirst().compactMap { pool[$0].string }
        texts[pool[updates[start + 1]].string ?? ""] =
          lines.isEmpty ? entry : .string(lines.joined(separator: "\n"))
      }
      return texts
    }

    func liveText(_ field: String, of id: String) -> Value {
      .string(recording.detail(field, of: id))
    }
  }

  @Test func unchangedThingsAreNotComputedAgain() throws {
    var page = try Page("kubectl run web --image=nginx", "docker run -d --name db redis")
    let count = page.pictures.detailCount
    for line in ["kubectl get pods", "docker ps"] { page.type(line) }
    #expect(page.pictures.detailCount == count)

    let later = page.type("sleep 20")
    let updated = page.type("kubectl run other --image=nginx")
    #expect(updated["Pod default/other"] != nil)
    for ids in [later.keys, updated.keys] {
      #expect(!ids.contains { $0 == "Pod default/web" || $0.hasPrefix("Container ") })
    }
    #expect(page.pictures.detailCount == count + later.count + updated.count)
  }

  @Test func detailsFollowTheThingAndWhatItDependsOn() throws {
    var page = try Page("kubectl run web --image=nginx", "kubectl expose pod web --port=80")
    let pod = "Pod default/web"
    let service = "Service default/web"
    let yaml = page.type("kubectl annotate pod web note=one", field: "yaml")
    #expect(yaml[pod]?.string?.contains("note: one") == true)
    #expect(yaml[pod] == page.liveText("yaml", of: pod))
    #expect(page.type("true", field: "changes")[pod] == "")

    let why = page.type("kubectl label pod web run-")
    #expect(why[service]?.string?.contains("run=web of Service web matches no pod") == true)
    #expect(why[service] == page.liveText("why", of: service))

    let undone = page.type("undo")
    #expect(undone[service]?.string?.contains("Cause") == false)
    #expect(undone[service] == page.liveText("why", of: service))
    #expect(page.type("kubectl delete pod web")[pod] == .null)
  }

  @Test func containerDetailsFollowItsSettings() throws {
    var page = try Page("docker run -d --name db redis")
    let yaml = page.type("docker update --memory 123m --memory-swap 123m db", field: "yaml")
    let container = yaml.first { $0.key.hasPrefix("Container ") }
    #expect(container?.value.string?.contains("128974848") == true)
  }

  @Test func faultUpdatesWhatAnObjectWaitsFor() throws {
    var page = try Page("stop kube-scheduler", "kubectl run web --image=nginx")
    let why = page.type("start kube-scheduler")["Pod default/web"]
    #expect(why?.string?.contains("It is waiting for") == false)
    #expect(why == page.liveText("why", of: "Pod default/web"))
  }

  @Test func cachedNetworkIsTheOneThatWouldBeBuilt() throws {
    var recording = try FrameRecording(world: "single")
    var cache = SceneCache()
    let lines = [
      "kubectl run web --image=nginx", "kubectl label pod web a=b", "kubectl run db --image=redis",
      "kubectl delete pod web", "undo",
    ]
    for line in lines {
      recording.type(line)
      let snapshot = recording.frame.snapshot
      #expect(snapshot.packetScene(&cache) == snapshot.packetScene, "\(line)")
    }
  }

  @Test func scenesOfChangesComeFromHistoryWhileMachinesStayTheSame() throws {
    var page = try Page("kubectl create deployment web --image=nginx --replicas=2")
    #expect(page.pictures.changeScenes?.isEmpty == false)
    #expect(page.pictures.changeScenes?.replayCount == 0)
    let frame = page.recording.frame
    for step in frame.changes.steps {
      let scenes = try #require(
        frame.snapshot.scenes(at: step.change, like: frame.scenes, isAboutDocker: false))
      let replayed = frame.snapshot.moved(to: step.change).scenes(since: nil, isAboutDocker: false)
      #expect(scenes.cluster.tree == replayed.cluster.tree)
      #expect(scenes.objects.tree == replayed.objects.tree)
    }
    page.type("docker run --rm busybox true")
    #expect(page.pictures.changeScenes?.replayCount != 0)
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
