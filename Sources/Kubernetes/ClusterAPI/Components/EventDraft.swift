import Resources

/// A Kubernetes Event that a component wants to record, before `EventRecorder` deduplicates it.
public struct EventDraft: Sendable {
  /// The object that the event is about; `fieldPath` names the part of it.
  public let object: any Record
  public var fieldPath = ""
  public let reason: String
  public let message: String
  public let isWarning: Bool
  public var rationale: Rationale?

  public init(
    object: any Record, fieldPath: String = "", reason: String, message: String, isWarning: Bool
  ) {
    self.object = object
    self.fieldPath = fieldPath
    self.reason = reason
    self.message = message
    self.isWarning = isWarning
  }
}
