import Console

/// The engine builds its tables (schemas, images, verbs) on first use, which is a third of a lesson's start. A world that is
/// thrown away builds them on another core while the lesson's files are read.
enum WarmUp {
  static func start() {
    _ = DetachedThread.start {
      var console = Console(.standard)
      for line in ["kubectl create deployment web --image=nginx:1.27", "kubectl get pods -o name"] {
        _ = console.run(line) { _ in (nil, "") }
      }
    }
  }
}
