import Console
import LessonContent
import Lessons
import Testing

/// Whatever only reads costs no time, changes nothing and is passed over by `undo`.
@Suite struct LookingTests {
  static let looks = [
    "kubectl get pods -o wide", "kubectl describe pod b1", "kubectl logs b1", "map", "why pod/b1",
    "kubectl get pods -o json | jq -r '.items[].metadata.name'", "where", "kubectl get nosuch",
    "for i in 1 2; do kubectl get pod b1 -o name; done", "kubectl exec b1 -- cat /etc/hostname",
  ]

  @Test(arguments: looks) func typedTwice(_ line: String) throws {
    var walkthrough = Walkthrough(try SmallLesson.lesson())
    // The first line comes with the lesson's first page.
    _ = walkthrough.typed("where")
    let now = walkthrough.console.world.now
    let count = walkthrough.eventCount
    let first = walkthrough.typed(line)
    #expect(walkthrough.typed(line) == first)
    #expect(walkthrough.console.world.now == now)
    #expect(walkthrough.eventCount == count)
  }

  @Test func undoTakesBackWhatWasDone() throws {
    var walkthrough = Walkthrough(try SmallLesson.lesson())
    // Nothing was done yet; what the lesson set up stays.
    _ = walkthrough.typed("undo")
    #expect(walkthrough.typed("kubectl get pods -o name").contains("pod/a1"))
    _ = walkthrough.typed("kubectl delete pod a1 --now")
    for line in Self.looks { _ = walkthrough.typed(line) }
    #expect(!walkthrough.typed("kubectl get pods -o name").contains("pod/a1"))
    _ = walkthrough.typed("undo")
    #expect(walkthrough.typed("kubectl get pods -o name").contains("pod/a1"))
    _ = walkthrough.typed("kubectl get pods")
    _ = walkthrough.typed("redo")
    #expect(!walkthrough.typed("kubectl get pods -o name").contains("pod/a1"))
  }

  /// Read-only commands do not move a traced packet; back and Enter lead to the same stop.
  @Test func atEveryHop() throws {
    let course = try Course(SmallLesson.course)
    let flannel = try course.lesson(try #require(course.find("flannel")), SmallLesson.course)
    var walkthrough = Walkthrough(flannel, course: course)
    var stop = walkthrough.typed("trace pod1 pod4")
    var count = 0
    while walkthrough.prompt.hasSuffix("trace > "), count < 40 {
      let table = walkthrough.typed("on node1 bridge fdb show")
      #expect(walkthrough.typed("where") == walkthrough.typed("where"))
      #expect(walkthrough.typed("on node1 bridge fdb show") == table)
      let next = walkthrough.typed("")
      guard walkthrough.prompt.hasSuffix("trace > ") else { break }
      if count > 0 {
        #expect(walkthrough.typed("back") == stop)
      } else {
        _ = walkthrough.typed("back")
      }
      #expect(walkthrough.typed("") == next)
      stop = next
      count += 1
    }
    #expect(count > 5)
  }
}
