/// What a quiz or an exam has unless its learner or assignment chooses otherwise.
package enum PracticeDefaults {
  package static let questionCount: Int = 10
  package static let taskCount: Int = 16
  package static let minutesPerTask: Int = 7
  /// In percent, as at the CKA.
  package static let examPassMark: Int = 66
}
