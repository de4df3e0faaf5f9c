/// The known limitations of one area. Both the notes and the manual's list come from these tables.
public struct LimitationTable: Sendable {
  /// Names that share an explanation.
  public struct Row: Sendable {
    public let names: [String]
    public let real: Text
    public let instead: Text

    public init(_ names: [String], real: Text, instead: Text) {
      self.names = names
      self.real = real
      self.instead = instead
    }

    /// A catch-all row for a program's flags or words. The table's `describe` supplies each
    /// description.
    public init(other name: String, instead: Text) {
      self.init([name], real: Limitation.undescribed, instead: instead)
    }
  }

  /// The heading in the manual.
  public let title: String
  /// The text before a name in a note, with its trailing space: `the Compose key `.
  public let prefix: Text
  public let rows: [Row]
  private let describe: @Sendable (_ shown: String) -> Text?

  public init(
    _ title: String, prefix: Text = .none, _ rows: [Row],
    describe: @escaping @Sendable (_ shown: String) -> Text? = { _ in nil }
  ) {
    self.title = title
    self.prefix = prefix
    self.rows = rows
    self.describe = describe
  }

  /// The limitation listed under `name`. For a catch-all row, `shownAs` replaces the name in the
  /// note.
  public subscript(name: String, shownAs shown: String? = nil) -> Limitation? {
    guard let row = rows.first(where: { $0.names.contains(name) }) else { return nil }
    let subject = Text(prefix.english + (shown ?? name), prefix.chinese + (shown ?? name))
    let described: Text? = row.real == Limitation.undescribed ? describe(shown ?? name) : nil
    return Limitation(subject, real: described ?? row.real, instead: row.instead)
  }
}
