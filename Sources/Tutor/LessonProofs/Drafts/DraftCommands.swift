import Cluster
import Console
import Judging
import Lessons
import Pictures
import Timeline
import Tree

/// Collects the commands of a sandbox session in a form that also works in a lesson.
///
/// Each typed line is passed to `add` with the console before and after it. `LessonDraft` then asks
/// for the lines that are still part of the timeline.
package struct DraftCommands {
  private struct Command {
    let line: String
    /// The timeline branch that it ran on, and the position there at which it ended.
    let branch: Int
    let end: TimelinePosition
  }

  private var commands: [Command] = []
  /// The files that the session read from the disk.
  private(set) var files: [(path: String, text: String)] = []
  /// The lines that were left out because they start or run in an interactive program.
  package private(set) var omitted: [String] = []

  package init() {}

  package mutating func add(file path: String, _ text: String) {
    if !files.contains(where: { $0.path == path }) { files.append((path, text)) }
  }

  /// Adds a typed line if it succeeded and had an effect. An edit becomes a here-document, and a
  /// command on another machine is wrapped in `ssh`.
  ///
  /// - Parameter edited: the text that the line's editor saved.
  package mutating func add(
    _ typed: String, edited: String?, from before: Console, to after: Console
  ) {
    let words: [String] = before.expandingShortcut(in: typed).split(separator: " ").map(String.init)
    let old: Timeline = before.timeline
    let new: Timeline = after.timeline
    // Skip failed lines and commands that only move through the timeline or export it.
    guard let program = words.first, after.exit == 0,
      new.position.injections > old.position.injections,
      new.branchIndex != old.branchIndex || !old.isInPast,
      !["forward", "step", "s", "continue", "c", "finish", "branch", "goto", "save", "capture"]
        .contains(program)
    else { return }
    // `shellPrompt` is set inside an interactive program, which a lesson cannot script.
    guard before.shellPrompt == nil, after.shellPrompt == nil else { return omitted.append(typed) }
    guard program == "sleep" || Self.hasEffect(from: before, to: after) else { return }
    var line: String = typed.split(separator: " ", omittingEmptySubsequences: false)
      .map { Self.selecting(String($0), in: before) }.joined(separator: " ")
    if var text = edited {
      if program == "kubectl" {
        // The lesson's copy of the object has its own version and UID.
        text = text.split(separator: "\n", omittingEmptySubsequences: false)
          .filter { line in !["#", "  resourceVersion:", "  uid:"].contains(where: line.hasPrefix) }
          .joined(separator: "\n")
      }
      let command: String =
        program == "kubectl" ? "kubectl replace -f -" : "cat > \(words[words.count - 1])"
      line = "\(command) <<'END_OF_FILE'\n\(text)\(text.hasSuffix("\n") ? "" : "\n")END_OF_FILE"
    }
    if before.isAwayFromHome, let host = before.sshHosts.last {
      let folder: String = before.location.folder
      line =
        "ssh \(host) "
        + shellQuoted((folder == "/root" ? "" : "cd \(shellQuoted(folder)) && ") + line)
    }
    commands.append(Command(line: line, branch: new.branchIndex, end: new.position))
  }

  /// Returns the commands that led to the console's state, excluding those that were undone.
  func lines(leadingTo console: Console) -> [String] {
    var timeline: Timeline = console.timeline
    if console.isLookingBack { timeline.go(to: timeline.branch.tip) }
    return commands.filter { timeline.includes($0.end, of: $0.branch) }.map(\.line)
  }

  static func hasEffect(from before: Console, to after: Console) -> Bool {
    after.differs(from: before) || !after.snapshot.visibleChanges(since: before.snapshot).isEmpty
      || shellState(of: before) != shellState(of: after)
  }

  /// The shell's state, without the parts that every command changes.
  private static func shellState(of console: Console) -> ShellSession {
    var session: ShellSession = console.world.shellSession(at: console.homePlace)
    session.status = 0
    session.variables["_"] = nil
    session.variables["PIPESTATUS"] = nil
    return session
  }

  /// Replaces a pod's generated name, which depends on the seed, with a lookup by label.
  private static func selecting(_ word: String, in console: Console) -> String {
    let name = String(word.split(separator: "/").last ?? "")
    guard name.contains("-"),
      let pod = console.records(ObjectSelection(kind: "pods", namespace: "*", selector: ""))?.first(
        where: { $0.name == name }),
      let selector = pod.tree.generatedSelector
    else { return word }
    let scope: String = pod.namespace == "default" ? "" : " -n " + pod.namespace
    return word.dropLast(name.count)
      + "$(kubectl get pods\(scope) -l \(selector) -o jsonpath='{.items[0].metadata.name}')"
  }
}

extension Value {
  /// For an object with a generated name, a selector that finds it with any seed.
  var generatedSelector: String? {
    guard self["metadata"]?["generateName"] != nil,
      let labels = self["metadata"]?["labels"]?.object,
      labels["statefulset.kubernetes.io/pod-name"] == nil
    else { return nil }
    return labels.filter { !$0.key.hasSuffix("-hash") && !$0.key.hasSuffix("-uid") }
      .map { "\($0.key)=\($0.value.brief)" }.joined(separator: ",")
  }
}
