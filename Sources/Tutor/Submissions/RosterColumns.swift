/// The meaning of a roster's columns, inferred from its header row.
struct RosterColumns {
  // Headers are compared by `alphanumericKey` and listed in order of preference.
  private static let idHeaders: [String] = [
    "id", "studentid", "studentidnumber", "studentnumber", "studentno", "sid", "idnumber",
    "学号", "學號", "学生学号", "学生编号", "学工号", "学籍号", "learner", "learnerid", "sisuserid", "sisid",
    "orgdefinedid", "userid", "username", "sisloginid", "loginid", "login", "netid", "用户名", "账号",
    "canvasuserid", "email", "emailaddress", "邮箱", "电子邮箱", "电子邮件", "电子邮件地址",
  ]
  private static let fullNameHeaders: [String] = [
    "fullname", "studentname", "learnername", "姓名", "学生姓名", "name", "student", "学生",
  ]
  private static let firstNameHeaders: [String] = ["firstname", "givenname", "first", "名", "名字"]
  private static let lastNameHeaders: [String] = [
    "lastname", "surname", "familyname", "last", "姓", "姓氏",
  ]

  /// The columns that identify a student, best first.
  let identifiers: [Int]
  /// The column with the user ID that Canvas puts in file names.
  let canvasID: Int?
  private let fullName: Int?
  private let firstName: Int?
  private let lastName: Int?

  var count: Int { identifiers.count + [fullName, firstName, lastName].count { $0 != nil } }

  /// Returns nil if no cell is the header of an ID column.
  init?(header: [String]) {
    let keys = header.map { $0.folded.prefix { $0 != "(" }.alphanumericKey }
    func columns(_ names: [String]) -> [Int] { names.compactMap { keys.firstIndex(of: $0) } }
    identifiers = columns(Self.idHeaders)
    if identifiers.isEmpty { return nil }
    let isCanvas = !columns(["sisuserid", "sisloginid", "canvasuserid"]).isEmpty
    canvasID = isCanvas ? columns(["canvasuserid", "id"]).first : nil
    let full = columns(Self.fullNameHeaders).first
    let first = columns(Self.firstNameHeaders).first
    let last = columns(Self.lastNameHeaders).first
    // In "Name, Surname" and "First name, Name", the column "Name" is the other half.
    let half = (first == nil) != (last == nil) ? columns(["name"]).first : nil
    fullName = full == half ? nil : full
    firstName = first ?? half
    lastName = last ?? half
  }

  /// The spellings of a student's name, starting with the one to display.
  func names(in row: CSVReader.Row) -> [String] {
    func cell(_ column: Int?) -> String {
      column.map { row[$0].split(whereSeparator: \.isWhitespace).joined(separator: " ") } ?? ""
    }
    let (first, last) = (cell(firstName), cell(lastName))
    let isChinese = (last + first).unicodeScalars.allSatisfy(\.properties.isIdeographic)
    return [cell(fullName), isChinese ? last + first : "", "\(first) \(last)".trimmed]
      .filter { !$0.isEmpty }
  }
}
