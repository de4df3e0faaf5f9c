/// The defaults for quizzes and exams. A learner or an assignment can override them.
package enum PracticeDefaults {
  package static let questionCount: Int = 10
  package static let taskCount: Int = 16
  package static let minutesPerTask: Int = 7
  /// In percent, as in the Certified Kubernetes Administrator (CKA) exam.
  package static let examPassMark: Int = 66
}
