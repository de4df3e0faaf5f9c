import Application

extension ReferencePage {
  mutating func addExitCodes() {
    heading(2, localized("Exit codes", "退出码"))
    table(
      localized("Code", "退出码"),
      [
        ("`0`", localized("Success, or everything passed.", "成功，或全部通过。")),
        (
          "`1`",
          localized("A lesson, quiz, exam, submission or check did not pass.", "课程、测验、考试、作业或检查未通过。")
        ),
        ("`2`", localized("Usage error, or a file could not be read or written.", "用法错误，或文件无法读写。")),
        ("`3`", localized("A lesson or world file is invalid.", "课程文件或环境文件有误。")),
        (
          "`4`",
          localized(
            "A transcript was modified, or its score could not be reproduced.", "记录被修改，或无法重现其得分。")
        ),
        ("`130`", localized("Interrupted.", "被中断。")),
      ])
    paragraph(
      localized(
        "`kubestep sandbox` returns the exit code of its last command.",
        "`kubestep sandbox` 返回最后一条命令的退出码。"))
  }

  mutating func addEnvironment() {
    heading(2, localized("Environment variables", "环境变量"))
    table(
      localized("Variable", "变量"),
      [
        (
          "`KUBESTEP_LESSONS`",
          localized(
            "Course folder, unless `--lessons` is given. Defaults to the course installed with the program.",
            "未指定 `--lessons` 时使用的课程目录，默认为随程序安装的课程。")
        ),
        (
          "`XDG_STATE_HOME`",
          localized(
            "Progress and history are saved in its `kubestep` subfolder. Must be an absolute path. Defaults to `~/.local/state`.",
            "进度和历史保存在其 `kubestep` 子目录中。必须是绝对路径，默认为 `~/.local/state`。")
        ),
        (
          "`LC_ALL`, `LC_MESSAGES`, `LANG`",
          localized(
            "The first one that is set selects the language, unless `--lang` is given: Chinese if it starts with `zh`, otherwise English.",
            "未指定 `--lang` 时，由第一个已设置的变量决定语言：以 `zh` 开头为中文，否则为英文。")
        ),
        (
          "`KUBE_EDITOR`, `EDITOR`, `VISUAL`",
          localized(
            "The first one that is set selects the editor. `KUBE_EDITOR` applies only to `kubectl edit`.",
            "由第一个已设置的变量决定编辑器。`KUBE_EDITOR` 只对 `kubectl edit` 生效。")
        ),
        (
          "`SHELL`",
          localized(
            "Runs an editor command that contains quotes or backslashes.", "用于运行含有引号或反斜杠的编辑器命令。")
        ),
        ("`NO_COLOR`", localized("Any nonempty value disables color.", "设为任意非空值即可关闭颜色。")),
        (
          "`ACCESSIBLE`",
          localized(
            "Set to `1` for screen readers: sentences replace diagrams, and color is off.",
            "设为 `1` 以适配屏幕阅读器：用文字代替图示，并关闭颜色。")
        ),
        (
          "`TERM`",
          localized(
            "If unset or `dumb`, no escape sequences are written.", "未设置或为 `dumb` 时，不输出转义序列。")
        ),
        (
          "`COLUMNS`",
          localized(
            "Line width when standard output is not a terminal. Defaults to 80.",
            "标准输出不是终端时的行宽，默认为 80。")
        ),
        (
          "`TMPDIR`",
          localized("Folder for temporary files. Defaults to `/tmp`.", "临时文件目录，默认为 `/tmp`。")
        ),
      ])
  }
}
