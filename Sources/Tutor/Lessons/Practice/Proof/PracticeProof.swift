import Console
import Resources

/// Proves questions, tasks and the interview: each is asked of the model as learners with different seeds get it.
package struct PracticeProof: Sendable {
  let practice: Practice
  let course: Course
  let claims: Claims
  private(set) var proof = Proof(subject: "practice")

  /// - Parameter only: the questions or tasks that are proved; all, and the interview, where none is named.
  /// - Parameter shard: the part of them that is proved. The first also has everything that is proved only once.
  /// - Returns: the proof, or what is wrong with the files themselves.
  package static func proof(
    _ files: LessonFiles, seeds: some Sequence<UInt64>, only: [String] = [], shard: Shard = .whole
  ) -> Proof {
    var files = files
    files.worldCache = WorldCache()
    do throws(LessonProblem) {
      var work = try PracticeProof(
        practice: Practice(files), course: Course(files), claims: Claims(files))
      if shard.index == 0 {
        work.proof.count("questions", work.practice.questions.count)
        work.proof.count("tasks", work.practice.tasks.count)
        work.checkSteps(files)
      }
      for seed in seeds { work.prove(seed: seed, only, shard) }
      if only.isEmpty, shard.index == 0 { work.proveInterview() }
      return work.proof
    } catch {
      var proof = Proof(subject: "practice")
      proof.isBroken = true
      proof.findings.append(Finding(error))
      return proof
    }
  }

  private init(practice: Practice, course: Course, claims: Claims) {
    self.practice = practice
    self.course = course
    self.claims = claims
  }

  mutating func fail(
    as severity: Finding.Severity = .error, _ file: String, _ line: Int?, _ message: String
  ) {
    proof.add(Finding(file, line, message), severity, isStrict: practice.files.isStrict)
  }

  mutating func fail(
    as severity: Finding.Severity = .error, _ template: Template, _ message: String
  ) {
    fail(as: severity, template.location, template.line, "\(template.id): \(message)")
  }

  mutating func count(_ name: String, _ number: Int = 1) { proof.count(name, number) }

  // MARK: Where they belong

  /// Every question and task names a lesson of the course, and a step of it where the lesson is there.
  private mutating func checkSteps(_ files: LessonFiles) {
    var steps: [String: [String]] = [:]
    for item in course.present {
      steps[item.id] = (try? course.lesson(item, files))?.steps.map(\.id)
    }
    for template in practice.questions + practice.tasks {
      guard course.items.contains(where: { $0.id == template.lesson }) else {
        fail(template, "unknown lesson \(template.lesson)")
        continue
      }
      guard template.topic.isEmpty, let known = steps[template.lesson] else { continue }
      if !known.contains(template.step) {
        fail(
          as: template.step.isEmpty ? .style : .error, template,
          template.step.isEmpty
            ? "missing field step" : "\(template.lesson) has no step \(template.step)"
        )
      }
    }
  }

  // MARK: One seed

  private mutating func prove(seed: UInt64, _ only: [String], _ shard: Shard) {
    let isWanted = { (template: Template) in only.isEmpty || only.contains(template.id) }
    for template in shard.items(of: practice.questions, inRunsOf: 8) where isWanted(template) {
      do throws(LessonProblem) {
        prove(try QuizQuestion(template, seed: seed), template, seed)
      } catch { proof.findings.append(Finding(error)) }
    }
    for template in shard.items(of: practice.tasks, inRunsOf: 2) where isWanted(template) {
      do throws(LessonProblem) {
        let task = try ExamTask(template, seed: seed)
        check([task.ask, task.explanation] + task.assignment.marks.map(\.words), template)
        for problem in task.world.setUpProblems(seed: seed) { fail(template, problem) }
        checkVariety(of: task.assignment, template)
        prove(task.assignment, template, task.beginning(seed: seed, .english))
      } catch { proof.findings.append(Finding(error)) }
    }
  }

  /// An exam task shows that its marks accept more than one solution and refuse more than one wrong one.
  private mutating func checkVariety(of task: Assignment, _ template: Template) {
    if Set([task.solution] + task.others).count < 2 {
      fail(as: .style, template, "an exam task needs a second, different solution (others)")
    }
    if Set(task.attempts.map(\.lines)).count < 2 {
      fail(as: .style, template, "an exam task needs two different wrong solutions (attempts)")
    }
  }

  /// Doing nothing earns nothing, a solution everything, a wrong road what it should.
  mutating func prove(_ task: Assignment, _ template: Template, _ console: Console) {
    // Exams are judged after a minute, questions as soon as the state is there.
    let isAtRest = !template.topic.isEmpty
    var console = console
    console.timeline.reduceCheckpoints()
    for (mark, isEarned) in zip(task.marks, task.judged(in: console))
    where isEarned != mark.isGuard {
      let problem = isEarned ? "this mark is earned" : "this guard fails"
      fail(template, "\(problem) before the task starts: \(mark.words.text)")
    }
    for road in [task.solution] + task.others {
      var copy = console
      copy.type(road)
      count("solutions")
      for (mark, isEarned) in zip(task.marks, task.judged(in: copy, atRest: isAtRest))
      where !isEarned {
        fail(
          template, "this solution fails \"\(mark.words.text)\": \(road.joined(separator: "; "))")
      }
    }
    for attempt in task.attempts {
      var copy = console
      copy.type(attempt.lines)
      count("wrong attempts")
      let earns = (task.share(of: task.judged(in: copy, atRest: isAtRest)) + 5) / 10
      if earns != attempt.earns {
        fail(
          template.location, attempt.line,
          "\(template.id): this attempt scores \(earns)%, but earns expects \(attempt.earns)%: \(attempt.lines.joined(separator: "; "))"
        )
      }
    }
  }

  // MARK: Texts

  /// Checks texts for typographic mistakes.
  mutating func check(_ texts: [Prose], _ template: Template) {
    for text in texts { check(text, template.location) }
  }

  mutating func check(_ text: Prose, _ file: String) {
    for language in Language.allCases {
      // One text for both languages is a name or a command.
      if text[.english] == text[.chinese] { continue }
      for block in text[language] {
        for problem in Measure.problems(in: block, language) {
          fail(as: .style, file, block.line, problem)
        }
      }
    }
  }
}

extension Prose {
  /// The English words, for a message.
  var text: String { self[.english].flatMap(\.inlines).map(\.words).joined() }
}
