extension System {
  /// Records why the program is about to fail, for `why`, if it knows more than its error says.
  package mutating func explain(_ reason: Reason?) {
    if let reason { reasons = reasons.suffix(5) + [reason] }
  }

  /// Records that the failure is caused by whatever is wrong with these subjects.
  package mutating func explain(blockedBy subjects: Reason.Subject...) {
    explain(Reason(.command, .symptom, .none).blocked(by: subjects))
  }

  /// A failure right after a limitation is not the learner's mistake, whatever the program stated.
  var finalReasons: [Reason] {
    lastLimitation.map { [Reason(.command, .limitation, $0.wrappedValue.explanation)] }
      ?? reasons
  }
}

extension Process {
  package var endedAtLimitation: Bool { reasons.last?.rule == .limitation }
}
