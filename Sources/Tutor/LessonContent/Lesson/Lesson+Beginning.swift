import Cluster
import Console
import CourseFormat
import Judging
import Messages
import Scoring
import Snapshots
import Timeline
import Tree

// Builds the worlds that lessons and their steps start in.

/// Builds the worlds that lessons and their steps start in. A `LessonStart` is a decoded `world`
/// field: the machines and objects in `setup`, some `files`, and setup commands in `lines`.
extension LessonStart {
  /// A console with the world set up, and a new timeline so that the setup cannot be rewound.
  package func console(seed: UInt64, _ language: Language) -> Console {
    var console = built(seed: seed, language).console
    console.timeline = Timeline(console.world)
    console.settings.readsTakeNoTime = true
    return console
  }

  /// A message for each object that the API server rejected and each setup command that failed.
  package func setUpProblems(seed: UInt64) -> [String] { built(seed: seed, .english).problems }

  /// Caches the world both before and after its commands, because many tasks differ only in those.
  private func built(seed: UInt64, _ language: Language) -> WorldCache.Built {
    cachedWorld(seed, lines, language) {
      var built = cachedWorld(seed, [], .english) { builtWithoutLines(seed: seed) }
      built.console.language = language
      built.problems += built.console.prepare(with: lines)
      return built
    }
  }

  /// The machines with their files, before any command.
  func emptyConsole(_ setup: WorldSetup) -> Console {
    var console = Console(setup)
    console.settings.homeHost = promptHost
    console.returnHome()
    console.place(files: files)
    return console
  }

  private func builtWithoutLines(seed: UInt64) -> WorldCache.Built {
    var setup = setup
    setup.seed = seed
    let console: Console = emptyConsole(setup)
    return WorldCache.Built(console: console, problems: rejections(in: console))
  }

  func rejections(in console: Console) -> [String] {
    objects.map { "\($0.kind)/\($0.name)" }.filter { console.record($0) == nil }
      .map { "cannot create \($0): the API server rejected it" }
  }

  fileprivate func cachedWorld(
    _ seed: UInt64, _ lines: [String], _ language: Language, stepsTaken: [Value] = [],
    build: () -> WorldCache.Built
  ) -> WorldCache.Built {
    guard case (let cache, var key)? = cached else { return build() }
    key.seed = seed
    key.lines = lines
    key.language = language
    key.stepsTaken = stepsTaken
    return cache.world(for: key, build: build)
  }
}

extension Console {
  /// Runs the lines that set up a world, and returns a problem for each one that fails.
  @discardableResult
  package mutating func prepare(with lines: [String]) -> [String] {
    timeline.reduceCheckpoints()
    // `history` must not reveal the fault that these lines cause.
    let rules: Rules = settings.rules
    let history: [String] = typed
    defer {
      settings.rules = rules
      typed = history
      findings.fetched = []
    }
    return lines.compactMap { line in
      // Transcripts from past releases contain the generated names of these worlds' pods. To keep
      // those names, a line runs under the rules of 0.6.0, and under the current rules only if that
      // fails.
      let before: Console = self
      settings.rules = .v060
      var outcome = run(line) { (nil, "there is no file \($0)") }
      if outcome.exit != 0 {
        self = before
        settings.rules = .current
        outcome = run(line) { (nil, "there is no file \($0)") }
      }
      return outcome.exit == 0 ? nil : "setup command failed: \(line): \(outcome.err.trimmed)"
    }
  }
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
          return WorldCache.Built(console: next, problems: [])
        }.console
    }
    return current
  }
}
