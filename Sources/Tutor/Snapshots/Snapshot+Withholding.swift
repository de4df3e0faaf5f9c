import Messages

extension Snapshot {
  /// What the tutor says instead of a cause that the learner must find.
  package static let withheldCause = Text(
    "Finding the cause is up to you here. Type hint for more help.\n",
    "这里需要你自己找出原因。需要更多帮助请输入 hint。\n")
}
