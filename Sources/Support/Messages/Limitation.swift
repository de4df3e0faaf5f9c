/// Something real that the model does not simulate. The tutor shows it as a note, once per subject.
public struct Limitation: Hashable, Sendable {
  /// A noun phrase that names it, such as `docker events`.
  public let subject: Text
  /// Complete sentences on what a real system does.
  public let real: Text
  /// Complete sentences on what to try here.
  public let instead: Text
  /// True for a doubt about an absence or an abridged view. It never changes a verdict.
  public private(set) var isAdvice: Bool = false

  public init(_ subject: Text, real: Text, instead: Text) {
    self.subject = subject
    self.real = real
    self.instead = instead
  }

  /// For a subject that reads the same in every language, such as a flag.
  public init(_ subject: String, real: Text, instead: Text) {
    self.init(Text(subject, subject), real: real, instead: instead)
  }

  /// Stands in for `real` when the user types a flag or word that no table lists.
  public static let undescribed = Text(
    "The real program's documentation describes it.", "其作用请查阅真实程序的文档。")

  /// A likely mistake of the user's, which is reported in place of a limitation that it resembles.
  public init(mistake: Text) { self.init(mistake, real: .none, instead: .none) }

  public var asAdvice: Limitation {
    var advice: Limitation = self
    advice.isAdvice = true
    return advice
  }

  /// The diagnosis, if this is a mistake rather than a limitation.
  public var mistake: Text? { real == .none && instead == .none ? subject : nil }

  public var note: Text {
    if let mistake { return Text("kubestep: " + mistake.english, "kubestep: " + mistake.chinese) }
    return Text(
      "kubestep: not simulated: \(subject.english). \(real.english) \(instead.english)",
      "kubestep: 未模拟：\(subject.chinese)。\(real.chinese)\(instead.chinese)")
  }
}
