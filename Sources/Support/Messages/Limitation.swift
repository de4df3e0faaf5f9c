/// A valid feature of a real system that kubestep does not simulate. The tutor shows it as a note,
/// once per subject.
///
/// Code that reads input lists the fields or options that it acts on, as
/// `Cluster/Data/simulated-fields.txt` does, and calls `report` for all others. An absence must
/// also be true or have a note: if a real system would have a file or an object that is missing
/// here, `RealSystemFiles` and `BuiltInObjects` say so in *advice*.
public struct Limitation: Hashable, Sendable {
  /// A noun phrase that names it, such as `docker events`.
  public let subject: Text
  /// Complete sentences that say what a real system does.
  public let real: Text
  /// Complete sentences that say what to try instead.
  public let instead: Text
  /// True for a caveat about an absence or an abridged view. Only the learner sees advice: no check
  /// or script does, so it never changes a verdict.
  public private(set) var isAdvice: Bool = false
  /// True for advice on how a desktop cluster or a real etcd differs. A lesson may teach that itself,
  /// or make it the fault to find, so the tutor decides whether to show it.
  public private(set) var isDifference: Bool = false

  public init(_ subject: Text, real: Text, instead: Text) {
    self.subject = subject
    self.real = real
    self.instead = instead
  }

  /// For a subject that reads the same in every language, such as a flag.
  public init(_ subject: String, real: Text, instead: Text) {
    self.init(Text(subject, subject), real: real, instead: instead)
  }

  /// The value of `real` for a flag or word that no table describes.
  public static let undescribed = Text(
    "The real program's documentation describes it.", "其作用请查阅真实程序的文档。")

  /// A likely mistake by the user, which is reported instead of a limitation that it resembles.
  public init(mistake: Text) { self.init(mistake, real: .none, instead: .none) }

  public var asAdvice: Limitation {
    var advice: Limitation = self
    advice.isAdvice = true
    return advice
  }

  public var asDifference: Limitation {
    var difference: Limitation = asAdvice
    difference.isDifference = true
    return difference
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
