import { el, tr } from "../base.js";
import { encodingChoice, filePicker, problemText, teacherButton, teacherCard, teacherTable } from "./controls.js";
import { ChangeDialog } from "./dialog.js";

/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/** Shows, replaces and removes the roster. */
export class ClassRoster {
  /** @param {TeacherView} view */
  constructor(view) {
    this.view = view;
    this.problem = "";
    this.encoding = "";
    this.picker = filePicker((file, problem) => {
      this.problem = problem;
      view.draw();
      if (file) this.replace(file);
    });
  }

  /** @param {{name: string, base64: string}} file */
  replace({ name, base64 }) {
    new ChangeDialog(this.view, {
      title: tr(`Use ${name} as the roster?`, `要将 ${name} 用作学生名单吗？`),
      text: this.view.course?.roster.length ? tr("It replaces the current roster.", "当前的名单将被替换。") : "",
      verb: tr("Save the roster", "保存名单"),
      action: "roster",
      request: () => ({ base64, encoding: this.encoding }),
      done: tr("The roster is saved.", "名单已保存。"),
    }).open();
  }

  remove() {
    new ChangeDialog(this.view, {
      title: tr("Remove the roster?", "要移除学生名单吗？"),
      text: tr("Its names and accommodations no longer apply. Students' work is kept.", "名单中的姓名和特殊安排将不再生效，学生的作答会保留。"),
      verb: tr("Remove", "移除"),
      action: "roster",
      request: () => ({}),
      done: tr("The roster is removed.", "名单已移除。"),
    }).open();
  }

  /**
   * @param {TeacherClass} course
   * @returns {Child}
   */
  content({ roster }) {
    const title = tr(`Students (${roster.length})`, `学生（${roster.length} 人）`);
    const labels = [tr("ID", "学号"), tr("Name", "姓名"), tr("Extra time", "额外时间"), tr("Extra days", "延期天数")];
    const rows = roster.map(({ id, name, extraTime, extraDays }) => ({
      key: id,
      cells: [el("bdi", null, id), name !== "" && el("bdi", null, name), extraTime > 0 && `+${extraTime}%`, extraDays > 0 && `+${extraDays}`],
    }));
    return [
      el(
        "div",
        { class: "row toolbar" },
        teacherButton("upload", tr("Upload a roster", "上传名单"), () => this.picker.click(), { class: "primary" }),
        encodingChoice(this.encoding, (encoding) => (this.encoding = encoding)),
        rows.length > 0 && teacherButton("remove", tr("Remove the roster", "移除名单"), () => this.remove())
      ),
      problemText(this.problem),
      el("div", { class: "overview roster" }, rosterHelp(), rows.length > 0 && teacherCard("members", title, teacherTable(title, labels, rows))),
    ];
  }
}

function rosterHelp() {
  const columns = [
    [tr("id", "学号"), tr("Required. The user name or email address that the student signs in with.", "必填。学生登录时使用的用户名或邮箱。")],
    [tr("name", "姓名"), tr("Shown in the gradebook and its CSV file.", "显示在成绩册及其 CSV 文件中。")],
    [tr("extra time", "额外时间"), tr("More time in every exam, such as 50% or 1.5x.", "每场考试的加时，如 50% 或 1.5x。")],
    [tr("extra days", "延期天数"), tr("Days to add to the deadlines of lessons and quizzes.", "课程和测验的截止时间顺延的天数。")],
  ];
  const purpose = tr(
    "A roster adds names, standing accommodations and students who have not signed in. Upload a CSV file with these columns, or an export from Moodle or Canvas.",
    "名单可以补充姓名、长期有效的特殊安排，以及尚未登录的学生。请上传包含以下各列的 CSV 文件，也可以直接使用 Moodle 或 Canvas 导出的文件。"
  );
  return teacherCard(
    "columns",
    tr("The roster's columns", "名单格式"),
    el("p", null, purpose),
    el("dl", null, columns.map(([name, meaning]) => [el("dt", null, el("code", null, name)), el("dd", null, meaning)])),
    el("pre", null, columns.map(([name]) => name).join(","), tr("\ns01,Ann Lee,50%,2\ns02,Bo Chen,,", "\ns01,张三,50%,2\ns02,李四,,"))
  );
}
