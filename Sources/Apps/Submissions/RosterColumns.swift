/// The meaning of a roster's columns, inferred from its header row.
struct RosterColumns: Sendable {
  // Headers are compared by `alphanumericKey` and listed in order of preference.
  private static let idHeaders: [String] = [
    "id", "studentid", "studentidnumber", "studentnumber", "studentno", "sid", "idnumber",
    "idnummer", "学号", "學號", "学生学号", "学生编号", "学工号", "学籍号", "learner", "learnerid", "sisuserid",
    "sisid",
    "orgdefinedid", "userid", "username", "sisloginid", "loginid", "login", "netid", "用户名", "账号",
    "canvasuserid", "email", "emailaddress", "邮箱", "电子邮箱", "电子邮件", "电子邮件地址",
  ]
  private static let fullNameHeaders: [String] = [
    "fullname", "studentname", "learnername", "姓名", "学生姓名", "全名", "name", "student", "学生",
  ]
  private static let firstNameHeaders: [String] = ["firstname", "givenname", "first", "名", "名字"]
  private static let lastNameHeaders: [String] = [
    "lastname", "surname", "familyname", "last", "姓", "姓氏",
  ]
  static let timeHeaders: [String] = ["extratime", "额外时间"]
  static let dayHeaders: [String] = ["extradays", "延期天数"]
  /// The words that Moodle puts before a participant number. They identify a worksheet even if it
  /// lacks some columns.
  private static let participantWords: [String] = [
    "participant", "participante", "teilnehmer", "teilnehmerin", "deelnemer", "deltagare", "参与者",
    "参与人", "參與者", "参加者",
  ]

  /// The columns that identify a student, best first.
  private(set) var identifiers: [Int]
  /// The column with the user ID that Canvas puts in file names.
  let canvasID: Int?
  /// The column with the participant number that Moodle puts in folder names.
  let moodleID: Int?
  private var fullName: Int?
  private let firstName: Int?
  private let lastName: Int?
  let extraTime: Int?
  let extraDays: Int?

  /// The columns that are read.
  var used: [Int] {
    identifiers
      + [moodleID, fullName, firstName, lastName, extraTime, extraDays].compactMap(\.self)
  }

  /// The number of recognized ID and name columns, which ranks the candidates for the header row.
  var count: Int {
    identifiers.count + [moodleID, fullName, firstName, lastName].count { $0 != nil }
  }

  /// Returns nil if no cell is the header of an ID column.
  ///
  /// - Parameter firstRow: the row below the header. Its shape identifies a platform's export in
  ///   any language.
  init?(header: [String], firstRow: CSVReader.Row?) {
    let keys: [String] = header.map { title in
      guard title.utf8.count <= 200, Self.canvasAssignment(title) == nil else { return "" }
      return title.folded.prefix { $0 != "(" }.alphanumericKey
    }
    func columns(_ names: [String]) -> [Int] { names.compactMap { keys.firstIndex(of: $0) } }
    func sample(_ column: Int) -> String { firstRow?[column].prefix(200).folded ?? "" }
    let candidate: Int? =
      columns(["identifier", "识别码", "标识符"]).first ?? (header.count >= 6 ? 0 : nil)
    let moodle: Int? = candidate.flatMap { column in
      let word = String(sample(column).alphanumericKey.prefix { !($0.isASCII && $0.isNumber) })
      let isWorksheet: Bool =
        Self.participantWords.contains(word) || firstRow.map(MoodleShape.matches) == true
      return isWorksheet && MoodleShape.participant(sample(column)) != nil
        && MoodleShape.participant(header[column]) == nil ? column : nil
    }
    var ids = columns(Self.idHeaders).filter { $0 != moodle }
    if moodle != nil, let email = (1..<5).first(where: { Self.isEmailAddress(sample($0)) }),
      !ids.contains(email)
    {
      ids.append(email)
    }
    if ids.isEmpty, moodle == nil { return nil }
    identifiers = ids
    moodleID = moodle
    let isCanvas =
      !columns(["sisuserid", "sisloginid", "canvasuserid"]).isEmpty
      || header.starts(with: ["Student", "ID", "Section"])
        && ["points possible", ""].contains(sample(0))
    canvasID = isCanvas ? columns(["canvasuserid", "id"]).first : nil
    let full = columns(Self.fullNameHeaders).first
    let first = columns(Self.firstNameHeaders).first
    let last = columns(Self.lastNameHeaders).first
    // In "Name, Surname" and "First name, Name", the column "Name" is the other half.
    let half = (first == nil) != (last == nil) ? columns(["name"]).first : nil
    fullName = full == half ? nil : full
    firstName = first ?? half
    lastName = last ?? half
    extraTime = columns(Self.timeHeaders).first
    extraDays = columns(Self.dayHeaders).first
  }

  /// Adds the columns of a Moodle worksheet whose headers are in another language.
  mutating func addMoodleColumns(in rows: [CSVReader.Row]) {
    guard moodleID == 0 else { return }
    let ids: [Int] =
      identifiers + MoodleShape.identifiers(in: rows).filter { !identifiers.contains($0) }
    let emails: [Int] = ids.filter { column in rows.contains { $0[column].contains("@") } }
    identifiers = ids.filter { !emails.contains($0) } + emails
    if fullName == nil, !ids.isEmpty, !ids.contains(1) { fullName = 1 }
  }

  /// The parts of a Canvas header such as `Week 3 (9001)`.
  static func canvasAssignment(_ header: String) -> (title: String, id: String)? {
    guard header.hasSuffix(")"), let open = header.lastIndex(of: "(") else { return nil }
    let id = header[open...].dropFirst().dropLast()
    return id.isDigits ? (header[..<open].trimmed, String(id)) : nil
  }

  private static func isEmailAddress(_ cell: String) -> Bool {
    cell.split(separator: "@").count == 2 && !cell.contains(" ")
  }

  /// The length in bytes of the row's longest ID or name.
  func longestCell(in row: CSVReader.Row) -> Int {
    (identifiers + [fullName, firstName, lastName].compactMap { $0 })
      .map { $0 < row.ranges.count ? row.ranges[$0].count : 0 }.max() ?? 0
  }

  /// The spellings of a student's name, starting with the one to display.
  func names(in row: CSVReader.Row) -> [String] {
    func cell(_ column: Int?) -> String {
      column.map { row[$0].split(whereSeparator: \.isWhitespace).joined(separator: " ") } ?? ""
    }
    let first = cell(firstName)
    let last = cell(lastName)
    let isChinese = (last + first).unicodeScalars.allSatisfy(\.properties.isIdeographic)
    return [cell(fullName), isChinese ? last + first : "", "\(first) \(last)".trimmed]
      .filter { !$0.isEmpty }
  }
}
