import Cluster
import Console
import Lessons
import PracticeSessions
import Testing
import Timeline

/// The compiler emits code to copy a struct in every file that uses it, so large parts belong in a `Shared` box.
@Suite struct LayoutTests {
  @Test(arguments: [
    ("World", MemoryLayout<World>.size, 4_096),
    ("System", MemoryLayout<System>.size, 2_048),
    ("Timeline", MemoryLayout<Timeline>.size, 128),
    ("Console", MemoryLayout<Console>.size, 1_024),
    ("Walkthrough", MemoryLayout<Walkthrough>.size, 2_048),
    ("Quiz", MemoryLayout<Quiz>.size, 2_048),
    ("Exam", MemoryLayout<Exam>.size, 1_536),
    ("Interview", MemoryLayout<Interview>.size, 1_536),
  ])
  func aStructStaysSmall(_ name: String, size: Int, limit: Int) {
    #expect(size <= limit, "\(name)")
  }
}
