import Console
import CourseFormat
import LessonContent
import PracticeSessions
import Testing

/// Rules that hold for all built-in content.
@Suite struct CourseRulesTests {
  private let files = SmallLesson.course

  @Test func everyClusterHasDNS() throws {
    let course = try Course(files)
    let practice = try Practice(files)
    var worlds = Worlds.all.map { ($0.name, $0.setup) }
    for item in course.present {
      let lesson = try course.lesson(item, files)
      worlds += ([lesson.start] + lesson.steps.compactMap(\.world)).map { (item.id, $0.setup) }
    }
    for question in try practice.questions(practice.questions.map(\.id), seed: 7) {
      if let world = question.world { worlds.append((question.id, world.setup)) }
    }
    for question in try practice.interviewQuestions() {
      if let world = question.demonstration?.world { worlds.append((question.id, world.setup)) }
    }
    worlds += try practice.tasks.map { ($0.id, try ExamTask($0, seed: 7).world.setup) }
    #expect(worlds.count > 400)
    for (name, setup) in worlds where setup.laboratory == nil {
      let hasCoreDNS = setup.objects.contains { $0["metadata"]?["name"] == "kube-dns" }
      #expect(hasCoreDNS || setup.hostedDNS && setup.controlPlane.isEmpty, "\(name)")
    }
  }

  @Test func breakingAProhibitionForfeitsTheTask() throws {
    // Here every mark depends on the prohibition.
    let exempt = ["etcd-restore"]
    var count = 0
    for template in try Practice(files, for: .exam).tasks where !exempt.contains(template.id) {
      let task = try ExamTask(template, seed: 7)
      let text = task.ask[.english].flatMap(\.inlines).map(\.words).joined().lowercased()
        .replacing("don't need", with: "").replacing("don't fit", with: "")
      guard text.contains("don't ") || text.contains("do not ") else { continue }
      let marks = task.assignment.marks
      #expect(marks.count == 1 || marks.contains { $0.isGuard }, "\(task.id)")
      count += 1
    }
    #expect(count > 40)
  }
}
