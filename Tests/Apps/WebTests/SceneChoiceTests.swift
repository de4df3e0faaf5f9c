import CourseFormat
import LessonContent
import Pictures
import PracticeSessions
import Testing
import Tree
import Web

@Suite struct SceneChoiceTests {
  @Test func theSandboxKeepsItsSceneUntilAnotherIsAskedFor() throws {
    var run = try FrameRecording(world: "default", "kubectl run web --image=nginx:1.27")
    let expected: [(String, SceneKind)] = [
      ("docker ps", .focus), ("map", .objects), ("kubectl get pods", .objects),
      ("docker ps", .objects),
      ("map nowhere", .objects), ("map network", .packet), ("map cluster", .cluster),
    ]
    for (line, scene) in expected {
      run.type(line)
      #expect(run.frame.scene == scene, "\(line)")
    }
  }

  @Test func stepsNameOrSuggestTheirScene() throws {
    let expected: [(String, String, SceneKind)] = [
      ("08-services", "expose", .objects), ("08-services", "packet", .packet),
      ("08-services", "kube-proxy", .cluster),
      ("01-docker-and-kubernetes", "talking-without", .docker),
      ("07-flannel", "unwrap", .packet),
      ("02-images-and-containers", "start", .docker),
    ]
    for (folder, id, scene) in expected {
      let lesson = try Lesson(folder: folder, in: FrameRecording.course)
      #expect(lesson.scene(ofStep: try #require(lesson.index(of: id))) == scene, "\(id)")
    }
  }

  @Test func sceneFieldsLeaveTheDigestAlone() throws {
    let course = FrameRecording.course
    let plain = LessonFiles { path in
      (try? course.text(path))?.replacing("scene: objects\n", with: "\n")
    }
    let lessons = try [course, plain].map { try Lesson(folder: "05-selectors", in: $0) }
    #expect(lessons.map { $0.scene(ofStep: 0) } == [.objects, nil])
    #expect(Content(lessons[0], in: course).digest == Content(lessons[1], in: plain).digest)
  }

  @Test func aDockerLessonLeavesOutTheIdleCluster() throws {
    let run = try FrameRecording(lesson: "02-images-and-containers")
    #expect(run.frame.tree["picture"]?.array?.map { $0["id"] } == ["Host workstation"])
    #expect(run.things("cluster").map { $0["icon"] } == ["Host", "Component"])
  }

  @Test func aWalkShowsItsPauseAndPreviousRestoresIt() throws {
    var run = try FrameRecording(lesson: "03-architecture")
    run.type("kubectl get nodes")
    #expect(run.requests.map { $0["label"] } == ["list nodes"])
    let opening = run.frame.summary["step"]
    for line in ["", "kubectl get deployment web -o yaml", ""] { run.type(line) }
    let request = try #require(run.requests.last)
    let cluster = run.things("cluster")
    #expect(run.frame.summary["step"]?["id"] == "journey")
    run.type("c")
    #expect(run.requests.last != request)
    #expect(run.frame.tree["command"]?.string?.hasPrefix("kubectl create deployment web") == true)
    run.type("previous")
    #expect(run.requests == [request])
    #expect(run.things("cluster") == cluster)
    for _ in 0..<2 { run.type("previous") }
    #expect(run.frame.summary["step"] == opening)
  }

  @Test func anExamShowsTheWorldOfEachTask() throws {
    let practice = try Practice(FrameRecording.course, for: .exam)
    let tasks = practice.tasks.prefix(2).map(\.id)
    var run = FrameRecording(
      try Exam(
        practice, setting: tasks, seed: 1, minutes: 60, on: PracticeContext(language: .english)))
    run.type("kubectl run mine --image=nginx:1.27")
    run.type("map network")
    #expect(run.thing("Pod default/mine") != nil)
    run.type("next")
    #expect(run.thing("Pod default/mine") == nil)
    #expect(run.frame.scene != .packet)
    #expect(run.requests.isEmpty)
    run.expectConsistency()
  }
}
