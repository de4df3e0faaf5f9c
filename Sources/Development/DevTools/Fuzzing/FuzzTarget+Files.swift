import Cluster
import Console
import CourseFormat
import Driver
import LessonContent
import Lessons
import Manifest
import Replay
import Resources
import Scoring
import TranscriptFormat
import Tree

extension FuzzTarget {
  /// Fuzzes world files. Each must be rejected, or else produce a world that runs commands and can
  /// be serialized and read back.
  static func worlds(seed: UInt64) -> FuzzTarget {
    var full = WorldSetup.numbered(2)
    full.nodes[0].taints = [Taint(key: "a", effect: "NoSchedule")]
    full.nodes[0].address = "192.168.49.2"
    full.nodes[0].labels = ["a": "b"]
    full.nodes[0].images = ["nginx:1.25"]
    full.objects = [["apiVersion": "v1", "kind": "Namespace", "metadata": ["name": "a"]]]
    let trees = [full.tree, (Worlds.named("kubeadm") ?? full).tree]
    let count = 50_000
    return FuzzTarget(
      "worlds", extremes: count, seed: seed,
      extreme: { number in
        (Extremes.variant(number / 2, of: trees[number % 2]) ?? trees[number % 2]).yaml()
      },
      random: { $0.next() }, seeds: Worlds.all.map { $0.setup.tree.yaml() },
      attempt: { text in
        let files = LessonFiles(isStrict: false) { $0 == "world.yaml" ? text : nil }
        guard let start = try? LessonStart(path: "world.yaml", in: files) else { return nil }
        let setup: WorldSetup = start.setup
        if (try? LessonStart(recorded: start.tree))?.tree != start.tree {
          return "the world does not read back"
        }
        var console = Console(setup)
        for line in [
          "kubectl get nodes -o wide", "kubectl create deployment a --image=nginx",
          "kubectl expose deployment a --port=80", "on \(setup.nodes.first?.name ?? "") ip addr",
        ] { _ = console.run(line) { _ in (nil, "") } }
        return nil
      })
  }

  /// Fuzzes `lesson.yaml` files. Each must be rejected with a message, or else start. The first
  /// line of an input is the index of the lesson whose file it replaces.
  static func lessons(_ files: LessonFiles, seed: UInt64) throws -> FuzzTarget {
    let course = try Course(files)
    let entries = course.present
    let texts = try entries.map { try files.text($0.folder + "/lesson.yaml") }
    let trees = texts.map { (try? Manifest(parsing: $0))?.documents.first?.value ?? .null }
    return FuzzTarget(
      "lessons", extremes: 50_000, seed: seed,
      extreme: { number in
        let index = number % trees.count
        return String(index) + "\n"
          + (Extremes.variant(number / trees.count, of: trees[index]) ?? trees[index]).yaml()
      },
      random: { mutator in
        let index = mutator.below(texts.count)
        var lessonMutator = Mutator(seeds: [texts[index]], seed: UInt64(mutator.below(1 << 30)))
        return String(index) + "\n" + lessonMutator.next()
      }, seeds: texts,
      attempt: { input in
        let parts = input.split(separator: "\n", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, let index = Int(parts[0]) else { return nil }
        let folder = entries[index].folder
        let mixed = LessonFiles {
          $0 == folder + "/lesson.yaml" ? String(parts[1]) : try? files.text($0)
        }
        do throws(LessonProblem) {
          let lesson = try Lesson(folder: folder, in: mixed)
          var walkthrough = Walkthrough(lesson, course: course)
          for line in ["next", "next", "kubectl get pods", "done", "solution", "next"] {
            walkthrough.submit(line)
            while case .running = walkthrough.advance(events: 10_000) {}
          }
        } catch {
          return error.message.isEmpty ? "it is refused without a reason" : nil
        }
        return nil
      })
  }

  /// Fuzzes transcripts. Each must be rejected, or else replay to its end.
  static func transcripts(seed: UInt64) -> FuzzTarget {
    let sample = sampleCast()
    let rows = sample.split(separator: "\n").map(String.init)
    let trees = rows.map { (try? Value(json: $0)) ?? .null }
    return FuzzTarget(
      "transcripts", extremes: 20_000, seed: seed,
      extreme: { number in
        var rows = rows
        let index = number % rows.count
        var tree = trees[index]
        // An event's record is a JSON string inside the row's JSON, so alternate between the two
        // levels.
        if number / rows.count % 2 == 0, let text = tree[2]?.string,
          let inner = try? Value(json: text),
          let changed = Extremes.variant(number / rows.count / 2, of: inner)
        {
          tree = [tree[0] ?? 0, tree[1] ?? "k", .string(changed.json())]
        } else {
          tree = Extremes.variant(number / rows.count / 2, of: tree) ?? tree
        }
        rows[index] = tree.json()
        return rows.joined(separator: "\n") + "\n"
      },
      random: { $0.next() }, seeds: [sample],
      attempt: { text in
        guard let transcript = try? Transcript(parsing: text),
          let start = try? transcript.replayable(),
          let session = try? SessionFactory().session(start, "fuzz")
        else { return nil }
        var replay = Replay(transcript, session: session)
        replay.finish()
        return nil
      })
  }

  private static func sampleCast() -> String {
    let world = WorldSetup.numbered(1)
    let start = SessionStart(kind: .sandbox, setup: ["world": world.tree])
    var session: any Session = LessonStart(world).sandbox(SessionSettings(), isManual: false)
    var (recorder, lines) = Recorder.begin(CastHeader(), start, at: 0)
    for line in ["kubectl get pods", "kubectl create deployment a --image=nginx", "sleep 1"] {
      lines += recorder.play(line, &session, at: 10)
    }
    lines += recorder.end(status: 0, at: 40)
    return lines.joined(separator: "\n") + "\n"
  }

  /// Fuzzes the small parsers. Any error is acceptable, but parsed JSON and YAML must survive a
  /// round trip.
  static func readers(seed: UInt64) -> FuzzTarget {
    FuzzTarget(
      "readers", extremes: Extremes.texts.count + Extremes.numbers.count, seed: seed,
      extreme: { (Extremes.texts + Extremes.numbers)[$0] },
      random: { $0.next() },
      seeds: [
        "{.items[*].metadata.name}", "{range .items[?(@.a==\"b\")]}{.x[0:2]}{\"\\n\"}{end}",
        "{..name}", "a in (b,c),d!=e", "100Mi", "{\"a\":[1,2.5e3,null]}",
        "a:\n- b: |\n    c\n  d: 'e'\n",
      ],
      attempt: { text in
        _ = try? JSONPath(parsing: text)
        _ = try? Selector(parsing: text)
        _ = try? FieldSelector(parsing: text)
        _ = try? Quantity(parsing: text)
        if let value = try? Value(json: text), (try? Value(json: value.json())) != value {
          return "JSON does not read back"
        }
        for document in (try? Manifest(parsing: text))?.documents ?? []
        where !document.value.isNull {
          let again = (try? Manifest(parsing: document.value.yaml()))?.documents.first?.value
          if again != document.value { return "YAML does not read back" }
        }
        return nil
      })
  }
}
