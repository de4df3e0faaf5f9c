import AppSupport
import CourseFormat
import Messages
import Replay
import TranscriptFormat
import Typography

/// Collects the notices that tell the learner which files a line read or was refused. They are not
/// recorded in the transcript.
package struct ReadNotices {
  enum Reason: CaseIterable {
    /// Read from outside the start folder.
    case outside
    /// Found in a folder or copied earlier, and now read.
    case recorded
    /// An env file of which Compose used some variables.
    case excerpt
    /// Copied before the session was resumed or replayed, and no longer available.
    case lost
    /// A project's secret that was read.
    case secret
    /// Refused as a personal credential.
    case credential
    /// Refused as version control data.
    case versionControl
    /// Refused because an ignore file lists it and only a folder traversal found it.
    case ignored
    /// Refused because it may hold secrets and only a folder traversal found it.
    case unnamed
    /// Refused because it may hold secrets, and the learner has not agreed to record it.
    case withheld
    /// Refused because it does not fit in the `ReadBudget`.
    case tooLarge
    /// Refused because assignments and exams read only the start folder.
    case confined
    /// Refused because it belongs to the course of an assignment.
    case course
    /// Refused because the simulated workstation has its own file at this path.
    case simulated
  }

  private struct Entry: Hashable {
    let reason: Reason
    let path: String
    /// The argument of `--allow-read` that lifts the refusal.
    let grant: String
  }

  private static let nameLimit: Int = 20

  private var pending: [Entry] = []
  /// Every entry of the session so far, so that a notice is normally shown only once.
  private var reported: Set<Entry> = []
  private var omissions: [(location: String, reason: WorldFolder.Omission.Reason)] = []

  package init() {}

  /// - Parameter isRepeated: true to show the notice even if an earlier line did.
  mutating func add(
    _ reason: Reason, _ path: String, allowing grant: String = "", isRepeated: Bool = false
  ) {
    let entry = Entry(reason: reason, path: path, grant: grant)
    if reported.insert(entry).inserted || isRepeated && !pending.contains(entry) {
      pending.append(entry)
    }
  }

  /// - Parameter cause: why a read of this path has failed, and the grant that would prevent that.
  mutating func add(_ reads: [LineRecord.Read], cause: (String) -> (Reason, grant: String)) {
    for read in reads {
      switch read.access {
      case .whole(let text):
        addRecorded(read.path, text)
        if read.isSecret { add(.secret, read.path) }
      case .excerpt: add(.excerpt, read.path, isRepeated: true)
      case .failed:
        let (reason, grant): (Reason, String) = cause(read.path)
        add(reason, read.path, allowing: grant, isRepeated: true)
      }
    }
  }

  mutating func addRecorded(_ path: String, _ text: String) {
    pending.append(Entry(reason: .recorded, path: path, grant: ""))
    let isSecret: Bool =
      Credentials.isPersonal(path: path) || Credentials.kind(of: text, at: [path]) != nil
    if isSecret { add(.secret, path) }
  }

  package mutating func add(_ omitted: [WorldFolder.Omission], in files: LessonFiles) {
    omissions += omitted.map { (files.location(of: $0.path), $0.reason) }
  }

  /// The messages for a line. What was recorded comes last, where it is easiest to see.
  package mutating func drain() -> [Text] {
    defer {
      pending = []
      omissions = []
    }
    return [
      courseMessage, sizeMessage, refusalMessage, omissionMessage, outsideMessage, lostMessage,
      recordedMessage,
    ].compactMap { $0 }
  }

  private func paths(_ reasons: Reason...) -> [String] {
    var seen: Set<String> = []
    return pending.filter { reasons.contains($0.reason) && seen.insert($0.path).inserted }
      .map { TerminalSanitizer.line($0.path) }
  }

  private static func list(_ paths: [String]) -> Text {
    let shown: ArraySlice<String> = paths.prefix(nameLimit)
    let more: Int = paths.count - shown.count
    return Text(
      shown.joined(separator: ", ") + (more > 0 ? " and \(more) more" : ""),
      shown.joined(separator: "、") + (more > 0 ? " 等 \(paths.count) 项" : ""))
  }

  /// Names every file, however many there are.
  private var recordedMessage: Text? {
    let secrets = Set<String>(paths(.secret))
    let whole = Set<String>(paths(.recorded))
    let names: [Text] = paths(.recorded, .excerpt, .secret).map { path in
      let remark: Text =
        if secrets.contains(path) {
          Text(" (may hold secrets)", "（可能含有机密信息）")
        } else if whole.contains(path) {
          Text("", "")
        } else {
          .usedVariables
        }
      return Text(path + remark.english, path + remark.chinese)
    }
    guard !names.isEmpty else { return nil }
    return Text(
      "kubestep: read into the transcript: " + names.map(\.english).joined(separator: ", "),
      "kubestep：已读取并写入会话记录：" + names.map(\.chinese).joined(separator: "、"))
  }

  private var outsideMessage: Text? {
    guard case let paths = paths(.outside), !paths.isEmpty else { return nil }
    let names: Text = Self.list(paths)
    return Text(
      "kubestep: read \(names.english) from outside the start folder. A transcript includes what is read.",
      "kubestep：已读取启动目录之外的 \(names.chinese)。读取的内容会写入会话记录。")
  }

  private var courseMessage: Text? {
    guard case let paths = paths(.course), !paths.isEmpty else { return nil }
    let names: Text = Self.list(paths)
    return Text(
      "kubestep: did not read \(names.english). The course's own files are closed during an assignment.",
      "kubestep：未读取 \(names.chinese)。做作业期间不能读取课程自身的文件。")
  }

  private var sizeMessage: Text? {
    guard case let paths = paths(.tooLarge), !paths.isEmpty else { return nil }
    let names: Text = Self.list(paths)
    let total: Int = ReadBudget.total >> 20
    return Text(
      "kubestep: did not read \(names.english): too large. A transcript has a budget of \(total) MiB, and one file can take a quarter of what is left. Binary data counts about three times.",
      "kubestep：未读取 \(names.chinese)：文件过大。会话记录的容量上限为 \(total) MiB，单个文件最多占用剩余容量的四分之一，二进制数据约按三倍计算。")
  }

  private var lostMessage: Text? {
    guard case let paths = paths(.lost), !paths.isEmpty else { return nil }
    let names: Text = Self.list(paths)
    return Text(
      "kubestep: cannot read the earlier copy of \(names.english): the content was never recorded, and the original has changed or cannot be verified. Build or copy it again.",
      "kubestep：无法读取 \(names.chinese) 之前的副本：其内容未写入会话记录，而原文件已更改或无法校验。请重新构建或复制。")
  }

  private var omissionMessage: Text? {
    let groups: [Text] = WorldFolder.Omission.Reason.allCases.compactMap { reason in
      let paths: [String] = omissions.filter { $0.reason == reason }.map {
        TerminalSanitizer.line($0.location)
      }
      return Self.group(paths, label: reason.label)
    }
    guard !groups.isEmpty else { return nil }
    return Text(
      "kubestep: left out of the world: \(groups.map(\.english).joined(separator: "; ")). To include a file, name it in the world's files or urls.",
      "kubestep：以下文件未放入环境：\(groups.map(\.chinese).joined(separator: "；"))。如需包含某个文件，请在环境的 files 或 urls 中写明。"
    )
  }

  private static func group(_ paths: [String], label: Text) -> Text? {
    guard !paths.isEmpty else { return nil }
    let names: Text = list(paths)
    return Text("\(names.english) (\(label.english))", "\(names.chinese)（\(label.chinese)）")
  }

  /// A single refusal is explained in full. Several are grouped under short labels.
  private var refusalMessage: Text? {
    let refused: [Entry] = pending.filter { $0.reason.refusal != nil }
    guard let first = refused.first, let why = first.reason.refusal?.explanation else { return nil }
    if refused.count == 1 {
      let name: String = TerminalSanitizer.line(first.path)
      // An upload has no path on the disk.
      guard first.grant.hasPrefix("/") || first.reason != .withheld else {
        return Text(
          "kubestep: did not read \(name). \(why.english) To be asked again, upload it under another name.",
          "kubestep：未读取 \(name)。\(why.chinese)如需重新选择，请换个文件名再上传。")
      }
      let grant: String = TerminalSanitizer.line(shellWord(first.grant))
      return Text(
        "kubestep: did not read \(name) from your disk. \(why.english) To allow it, start kubestep with --allow-read \(grant)",
        "kubestep：未从你的磁盘读取 \(name)。\(why.chinese)如需允许，请在启动 kubestep 时加上 --allow-read \(grant)")
    }
    let groups: [Text] = Reason.allCases.compactMap { reason in
      reason.refusal.flatMap { Self.group(paths(reason), label: $0.label) }
    }
    return Text(
      "kubestep: did not read \(groups.map(\.english).joined(separator: "; ")). To allow one, start kubestep with --allow-read PATH",
      "kubestep：未读取 \(groups.map(\.chinese).joined(separator: "；"))。如需允许，请在启动 kubestep 时加上 --allow-read PATH"
    )
  }
}

extension ReadNotices.Reason {
  /// Nil for a reason that is not a refusal.
  fileprivate var refusal: (label: Text, explanation: Text)? {
    switch self {
    case .outside, .recorded, .excerpt, .lost, .secret, .course, .tooLarge: nil
    case .credential:
      (
        Text("credentials", "凭据"),
        Text("Credentials and private keys are kept out of transcripts.", "凭据和私钥不应写入会话记录。")
      )
    case .versionControl:
      (
        Text("version control", "版本控制数据"),
        Text("Version control data can hold old secrets.", "版本控制数据可能含有以往的机密信息。")
      )
    case .ignored:
      (
        Text("in an ignore file", "已列入忽略文件"),
        Text(
          "It is listed in .gitignore, .dockerignore or .helmignore.",
          "该路径已列入 .gitignore、.dockerignore 或 .helmignore。")
      )
    case .unnamed:
      (
        Text("may hold secrets", "可能含有机密信息"),
        Text("It may hold secrets, and no command named it.", "该文件可能含有机密信息，且命令没有明确指定。")
      )
    case .withheld:
      (
        Text("may hold secrets, which need your consent", "可能含有机密信息，需经你同意"),
        Text(
          "It may hold secrets, which enter a transcript only with your consent.",
          "该文件可能含有机密信息，未经你同意不会写入会话记录。")
      )
    case .confined:
      (
        Text("assignments and exams read only the start folder", "作业和考试只读取启动目录"),
        Text("Assignments and exams read only the start folder.", "作业和考试只读取启动目录中的文件。")
      )
    case .simulated:
      (
        Text("the simulated workstation has its own", "模拟的工作站使用自己的文件"),
        Text(
          "The simulated workstation has its own system files, and its own hidden files in ~.",
          "模拟的工作站有自己的系统文件，主目录中的隐藏文件也是它自己的。")
      )
    }
  }
}

extension Text {
  static let usedVariables = Text(" (only the variables used)", "（仅用到的变量）")
}
