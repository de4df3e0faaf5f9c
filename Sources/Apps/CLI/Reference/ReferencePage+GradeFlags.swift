import AppSupport
import Grades

extension ReferencePage {
  /// Adds the manual's only list of the flags that a grade can have.
  mutating func addGradeFlags() {
    heading(2, localized("Grade flags", "成绩标记"))
    paragraph(
      localized(
        "A flag is a finding of `kubestep grade`. A held grade stays blank until you make a [decision](grading.md#decisions). You can settle it by setting a percentage, and some flags can also be accepted, so that the replayed score counts.",
        "标记是 `kubestep grade` 发现的情况。待定的成绩在你作出[决定](grading.md#decisions)之前保持空白。你可以指定百分比；有些标记也可以接受，这样重放得到的分数就会生效。"
      ))
    let columns: [String] = [
      localized("Flag", "标记"),
      localized("Meaning", "含义"),
      localized("Holds the grade", "成绩是否待定"),
      localized("What to do", "处理方法"),
    ]
    let codes: [GradeFlag.Code] = GradeFlag.Code.allCases.sorted { $0.rawValue < $1.rawValue }
    let rows: [[String]] = codes.map { flag in
      let entry: FlagEntry = flag.entry
      return [Self.code([flag.rawValue]), entry.meaning, flag.effect, entry.action]
    }
    table(columns: columns, rows)
  }
}

/// What the manual says about a flag, in Markdown.
private struct FlagEntry {
  let meaning: String
  /// What the teacher does about the flag.
  let action: String
}

extension GradeFlag.Code {
  /// Whether the flag holds the grade, and whether the teacher can accept it.
  fileprivate var effect: String {
    if isAcceptable { return localized("Yes, unless accepted", "是，除非接受") }
    if needsDecision { return localized("Yes", "是") }
    return localized("No", "否")
  }

  /// The switch has no default, so a new flag does not compile until it is documented here.
  fileprivate var entry: FlagEntry {
    let noAction: String = localized("Nothing.", "无需处理。")
    let watchReplay: String = localized(
      "Watch the replay. Then accept the flag, or set a percentage.", "观看回放，然后接受此标记或指定百分比。")
    return switch self {
    case .modified:
      FlagEntry(
        meaning: localized(
          "The file was edited or damaged, or the same simulator and content replay it with a different result.",
          "文件被修改或已损坏，或者用相同的模拟器和内容重放时结果不同。"),
        action: localized("Ask for the original file, or set a percentage.", "索要原始文件，或指定百分比。"))
    case .unverified:
      FlagEntry(
        meaning: localized(
          "The file is intact, but the replay cannot reproduce its score.", "文件完好，但重放无法得到记录中的分数。"),
        action: localized(
          "If you changed the lesson, archive the revision that the student used. Otherwise, paste the line for the recorded or the replayed score.",
          "如果你修改过课程，请归档学生所用的版本；否则请粘贴记录得分或重放得分对应的那一行。"))
    case .replayDiffers:
      FlagEntry(
        meaning: localized(
          "Your class server recorded the work with another build of kubestep, and this build replays it differently.",
          "作答由你的班级服务器用另一个版本的 kubestep 记录，当前版本的重放结果与之不同。"),
        action: localized(
          "Nothing. The recorded score counts. An unsubmitted exam that has none gets the replayed score.",
          "无需处理，按记录得分计分。未交卷且没有记录得分的考试按重放得分计分。"))
    case .solve:
      FlagEntry(
        meaning: localized(
          "The work was made with `--solve`, which types the solutions.",
          "作答使用了 `--solve`，答案是自动输入的。"),
        action: localized(
          "Ask for the student's own work, or set a percentage.", "要求学生提交自己的作答，或指定百分比。"))
    case .late:
      FlagEntry(
        meaning: localized(
          "The learning platform reports a late upload, or an input raised the score or finished the work after the student's deadline.",
          "学习平台报告上传迟交，或者学生在自己的截止时间之后提高了分数或完成了作答。"),
        action: localized(
          "Set `latePenalty`, which settles this flag, or grant an extension. Accept the flag to waive the penalty.",
          "设置 `latePenalty` 后此标记不再使成绩待定；也可以给予延期。接受此标记可免除扣分。"))
    case .clock:
      FlagEntry(
        meaning: localized("The clock of the student's computer went backward.", "学生电脑的时钟曾经倒退。"),
        action: localized("Check the upload time before you accept the flag.", "核对上传时间后再接受此标记。"))
    case .duplicate:
      FlagEntry(
        meaning: localized(
          "The student has more attempts than allowed, someone else handed in a transcript with their ID, or two students' files have the same inputs.",
          "学生的作答次数超过限制、他人提交了带有该学生学号的记录，或两名学生的文件输入相同。"),
        action: localized(
          "Compare the files. Accept the flag to count the best attempt.",
          "比较这些文件。接受此标记后，按最好的一次作答计分。"))
    case .missing:
      FlagEntry(
        meaning: localized("The student is on the roster, but has no transcript.", "学生在名单中，但没有记录。"),
        action: localized(
          "The grade stays blank. Set a percentage, or excuse the student.",
          "成绩保持空白。请指定百分比，或免除该学生的作业。"))
    case .unfinished:
      FlagEntry(
        meaning: localized(
          "The student did not finish the work, or never submitted the exam.", "学生没有完成作答，或没有交卷。"),
        action: localized("Nothing. The points so far count.", "无需处理，已得的分数有效。"))
    case .truncated:
      FlagEntry(
        meaning: localized(
          "The transcript has no end record, as when kubestep did not exit normally.",
          "记录没有结束标记，例如 kubestep 没有正常退出。"),
        action: localized("Nothing. The recorded inputs count.", "无需处理，已记录的输入有效。"))
    case .wrongSetup:
      FlagEntry(
        meaning: localized(
          "The work or its settings, such as an exam's time limit, differ from the assignment's.",
          "作答的内容或设置（如考试时限）与作业不符。"),
        action: localized(
          "Check your assignment file and its accommodations, or set a percentage.",
          "检查作业文件及其中的特殊安排，或指定百分比。"))
    case .wrongSeed:
      FlagEntry(
        meaning: localized(
          "The random seed is not the one that the assignment gives this student.",
          "随机种子不是作业分配给该学生的种子。"),
        action: localized(
          "Ask for work made with `kubestep start`, or set a percentage.",
          "要求学生用 `kubestep start` 作答，或指定百分比。"))
    case .wrongLearner:
      FlagEntry(
        meaning: localized(
          "One student handed in a transcript that has another student's ID.", "学生提交的记录带有另一名学生的学号。"),
        action: localized(
          "Ask for the student's own file, or set a percentage.", "索要学生本人的文件，或指定百分比。"))
    case .referenceSolutions:
      FlagEntry(
        meaning: localized(
          "An exam's inputs are nearly the same as those that `--solve` types.",
          "考试的输入与 `--solve` 自动输入的内容几乎相同。"),
        action: watchReplay)
    case .viewedSolution:
      FlagEntry(
        meaning: localized("The student saw a step's solution.", "学生查看过某一步的答案。"),
        action: noAction)
    case .importedQuestions:
      FlagEntry(
        meaning: localized(
          "The quiz came from a file, which the student may have written.",
          "测验题目来自文件，而该文件可能是学生自己写的。"),
        action: localized("Accept the flag if the questions are yours.", "如果题目是你提供的，请接受此标记。"))
    case .earlierSteps:
      FlagEntry(
        meaning: localized(
          "Some steps were done in a session that is not in the file, and earn no points.",
          "有些步骤是在此文件之外的会话中完成的，不得分。"),
        action: localized(
          "Accept the flag to count the other steps, or set a percentage.", "接受此标记以计入其余步骤，或指定百分比。"))
    case .assignmentNotChecked:
      FlagEntry(
        meaning: localized(
          "Assigned work was graded without `--assignment`.", "为作业评分时没有使用 `--assignment`。"),
        action: localized("Grade again with `--assignment`.", "使用 `--assignment` 重新评分。"))
    case .notOnRoster:
      FlagEntry(
        meaning: localized(
          "The ID in the transcript matches no student on the roster, or several.",
          "记录中的学号与名单中的学生都不匹配，或匹配多名学生。"),
        action: localized("Correct the roster, or set a percentage.", "更正名单，或指定百分比。"))
    case .unknownSubmitter:
      FlagEntry(
        meaning: localized(
          "The name in the file's path is that of other students than the one whose ID the transcript has.",
          "文件路径中的姓名属于其他学生，与记录中的学号不符。"),
        action: localized("Correct the roster or the path, or set a percentage.", "更正名单或路径，或指定百分比。")
      )
    case .submitterNotChecked:
      FlagEntry(
        meaning: localized(
          "The file's path names no submitter, and either it mentions another student or the transcript's ID is not on the roster. Or one submitter's files have different IDs.",
          "文件路径没有指明提交者，并且路径提到了另一名学生，或记录中的学号不在名单中。也可能是同一提交者的文件带有不同的学号。"),
        action: localized(
          "Find out who handed in the file before you accept the flag.", "确认文件的提交者后再接受此标记。"))
    case .fast:
      FlagEntry(
        meaning: localized(
          "Several steps, questions or tasks were read and answered faster than a person can type.",
          "有多个步骤、问题或任务的阅读和作答速度超过了人的打字速度。"),
        action: watchReplay)
    case .similar:
      FlagEntry(
        meaning: localized(
          "Two students share most of their inputs, including mistakes or other commands that nothing suggested.",
          "两名学生的大部分输入相同，其中包括错误或其他未经提示的命令。"),
        action: localized(
          "Watch both replays. Then accept the flag, or set a percentage.", "观看两份回放，然后接受此标记或指定百分比。")
      )
    case .publishedInputs:
      FlagEntry(
        meaning: localized(
          "The inputs are a near copy of the lesson's published sample transcript.",
          "输入与该课公开的示例记录几乎相同。"),
        action: watchReplay)
    case .attempt:
      FlagEntry(
        meaning: localized(
          "The student made several attempts. The message says which one was graded.",
          "学生作答了多次，消息中会说明计分的是哪一次。"),
        action: noAction)
    case .betterAttempt:
      FlagEntry(
        meaning: localized(
          "Another attempt scored more than the one that counts, or could not be graded.",
          "另一次作答的分数高于计分的那一次，或无法评分。"),
        action: localized(
          "Accept `late` to count a late attempt, or accept this flag to keep the lower grade.",
          "接受 `late` 以计入迟交的作答，或接受此标记以保留较低的成绩。"))
    case .outdatedDecision:
      FlagEntry(
        meaning: localized(
          "The work or the deadline has changed since your decision, or two decisions contradict each other.",
          "作答或截止时间在你作出决定后有变化，或两项决定相互矛盾。"),
        action: localized(
          "Decide again, or paste one of the proposed lines. Remove one of two contradictory decisions.",
          "请重新决定，或粘贴建议的其中一行；相互矛盾的决定须删除其一。"))
    case .inProgress:
      FlagEntry(
        meaning: localized(
          "The student can still continue the work on a class server.", "学生仍可在班级服务器上继续作答。"),
        action: localized(
          "Wait. To grade the work now, close the assignment or accept the flag.",
          "请等待。要立即评分，请关闭作业或接受此标记。"))
    case .notGraded:
      FlagEntry(
        meaning: localized(
          "The replay exceeded a limit or crashed, so the work has no score.", "重放超出限制或崩溃，因此作答没有分数。"
        ),
        action: localized(
          "Grade again with the option that the message names, or set a percentage.",
          "使用消息中给出的选项重新评分，或指定百分比。"))
    case .notChecked:
      FlagEntry(
        meaning: localized(
          "A task's check needed a feature that is not simulated.", "某个任务的检查需要未模拟的功能。"),
        action: localized(
          "Set a percentage, or accept the flag to give that task no further points.",
          "指定百分比，或接受此标记，使该任务不再得分。"))
    case .early:
      FlagEntry(
        meaning: localized(
          "A handed-in transcript began before `opens`.", "提交的记录在 `opens` 之前就已开始。"),
        action: localized(
          "Accept the flag if the student was allowed to start early.", "如果允许该学生提前开始，请接受此标记。"))
    case .decision:
      FlagEntry(
        meaning: localized("One of your decisions applies to this student.", "你的某项决定适用于该学生。"),
        action: noAction)
    case .draft:
      FlagEntry(
        meaning: localized(
          "The Moodle worksheet says that the submission is only a draft.", "Moodle 评分表显示该提交仍是草稿。"),
        action: localized("Ask the student to submit it, or accept the flag.", "请学生正式提交，或接受此标记。"))
    case .unknownStatus:
      FlagEntry(
        meaning: localized(
          "kubestep cannot read the submission's status in the Moodle worksheet.",
          "kubestep 无法识别 Moodle 评分表中的提交状态。"),
        action: localized(
          "Download the worksheet in English, or accept the flag unless the status means late, draft or locked.",
          "下载英文版评分表；如果该状态不表示迟交、草稿或锁定，也可以接受此标记。"))
    case .datesDiffer:
      FlagEntry(
        meaning: localized(
          "The learning platform and the transcript disagree about how late the work is.",
          "学习平台与记录对迟交时长的判断不一致。"),
        action: localized(
          "Accept this flag to use the transcript's times, or accept `late` to waive the penalty.",
          "接受此标记以采用记录中的时间，或接受 `late` 以免除扣分。"))
    case .fullCredit:
      FlagEntry(
        meaning: localized(
          "The score includes the points of a step, question or task that is listed in `fullCredit`.",
          "分数包含 `fullCredit` 所列步骤、问题或任务的分值。"),
        action: noAction)
    }
  }
}
