import Cluster
import Console
import CourseFormat
import Judging
import Messages
import Snapshots
import Timeline
import Tree

// Builds the worlds that lessons and their steps start in.

/// Builds the worlds that lessons and their steps start in. A `LessonStart` is a decoded `world`
/// field: the machines and objects in `setup`, some `files`, and setup commands in `lines`.
extension LessonStart {
  /// A console with the world set up, and a new timeline so that the setup cannot be rewound.
  package func console(seed: UInt64, _ language: Language) -> Console {
    var console = built(seed: seed, language)
    console.timeline = Timeline(console.world)
    console.settings.readsTakeNoTime = true
    return console
  }

  /// A message for each invalid or missing object, and each setup command that failed.
  package func setUpProblems(seed: UInt64) -> [String] {
    built(seed: seed, .english).findings.setupProblems
  }

  /// Caches the world both before and after its commands, because many tasks differ only in those.
  private func built(seed: UInt64, _ language: Language) -> Console {
    cachedWorld(seed, lines, language) {
      var built = cachedWorld(seed, [], .english) { builtWithoutLines(seed: seed) }
      built.language = language
      built.prepare(with: lines)
      return built
    }
  }

  /// The machines with their files, before any command.
  func emptyConsole(_ setup: WorldSetup) -> Console {
    var console = Console(setup)
    console.settings.homeHost = promptHost
    console.returnHome()
    console.place(files: files)
    console.findings.setupProblems = problems(withObjectsIn: console)
    return console
  }

  private func builtWithoutLines(seed: UInt64) -> Console {
    var setup = setup
    setup.seed = seed
    return emptyConsole(setup)
  }

  /// A world's objects are stored even with values that the API server refuses from a user.
  private func problems(withObjectsIn console: Console) -> [String] {
    objects.map { "\($0.kind)/\($0.name)" }.compactMap { name in
      guard let record = console.record(name) else {
        return "cannot create \(name): the API server rejected it, or the cluster deleted it"
      }
      return console.world.api.firstInvalidField(of: record).map { "\(name) has an invalid \($0)" }
    }
  }

  fileprivate func cachedWorld(
    _ seed: UInt64, _ lines: [String], _ language: Language, stepsTaken: [Value] = [],
    build: () -> Console
  ) -> Console {
    guard case (let cache, var key)? = cached else { return build() }
    key.seed = seed
    key.lines = lines
    key.language = language
    key.stepsTaken = stepsTaken
    return cache.world(for: key, build: build)
  }
}

extension Console {
  /// Runs the lines that set up a world, and adds each one that fails to `setupProblems`.
  package mutating func prepare(with lines: [String]) {
    timeline.reduceCheckpoints()
    // `history` must not reveal the fault that these lines cause.
    let history: [String] = typed
    for line in lines {
      let outcome = run(line) { (nil, "there is no file \($0)") }
      guard outcome.exit != 0 else { continue }
      findings.setupProblems.append("setup command failed: \(line): \(outcome.err.trimmed)")
    }
    typed = history
    findings.fetched = []
  }
}

extension Text {
  /// It names no command, which could give away a task's fault.
  package static let incompleteSetup = Text(
    "Part of this cluster's setup failed, so the task may not work. `kubestep check` tells the author why.",
    "集群的准备工作有一部分失败，任务可能无法完成。作者可以用 `kubestep check` 查看原因。")
}

extension Step {
  /// Applies the step's `world` and `before` to the console that the previous step left.
  ///
  /// - Parameter built: the step's own world, if it has been built already.
  package func setUp(_ console: Console, world built: Console? = nil) -> Console {
    guard world != nil || !before.isEmpty else { return console }
    var prepared = built ?? world?.console(seed: console.seed, console.language) ?? console
    prepared.prepare(with: before)
    prepared.restartTimeline()
    return prepared
  }
}

extension Lesson {
  /// The console that the lesson starts with.
  package func beginning(seed: UInt64, _ language: Language) -> Console {
    start.console(seed: seed, language)
  }

  /// The console just before a step's setup, as if the earlier steps had run the author's commands.
  /// - Parameter console: supplies the seed and the language.
  package func console(at stepIndex: Int, like console: Console) -> Console {
    // Steps before the last fresh world leave no trace, so they are skipped.
    let fresh: Int? = steps.prefix(stepIndex).lastIndex { $0.world != nil }
    var current: Console = fresh == nil ? beginning(seed: console.seed, console.language) : console
    // The cache key: the YAML of each step so far, and of its own world.
    var taken: [Value] = []
    for index in (fresh ?? 0)..<stepIndex {
      taken += [
        definition.value["steps"]?[index] ?? .null,
        steps[index].world?.cached?.key.definition ?? .null,
      ]
      current =
        start.cachedWorld(console.seed, start.lines, console.language, stepsTaken: taken) {
          var next: Console = steps[index].setUp(current)
          _ = steps[index].scripts.run(in: &next)
          next.type(steps[index].lines)
          next.findings.setupProblems = []
          return next
        }
    }
    return current
  }
}
