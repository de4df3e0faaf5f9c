import { el, tr } from "../base.js";
import { saveBase64 } from "../tutor/base.js";
import { encodingChoice, filePicker, rowButton, teacherButton, teacherCard, teacherTable } from "./controls.js";
import { percentInput } from "./decisions.js";
import { ChangeDialog } from "./dialog.js";
import { GradedRequest } from "./grading.js";

/** @typedef {import("./assignment.js").AssignmentView} AssignmentView */

/** Fills in an uploaded Moodle worksheet or Canvas gradebook. */
export class Worksheet {
  /** @param {AssignmentView} view */
  constructor(view) {
    this.view = view;
    this.job = new GradedRequest(view);
    /** @type {TeacherActions["worksheet"][0] | null} */
    this.upload = null;
    /** @type {TeacherWorksheet | null} */
    this.result = null;
    this.encoding = "";
    this.picker = filePicker((file, problem) => {
      Object.assign(this, { upload: file && { id: view.id, ...file }, result: null });
      this.job.problem = problem;
      view.draw();
      this.fill();
    });
  }

  /** @param {Partial<TeacherActions["worksheet"][0]>} [change] */
  async fill(change) {
    if (!this.upload || this.job.isBusy) return;
    this.result = await this.job.send("worksheet", Object.assign(this.upload, change, { encoding: this.encoding }));
    if (this.result?.problem) this.job.problem = this.result.problem;
    this.view.draw();
  }

  /** Grades may have changed since the upload, so this fills in the file again. */
  async download() {
    if (this.job.isBusy) return;
    await this.fill();
    if (this.result && !this.result.problem) saveBase64(this.result.name, this.result.base64);
  }

  reveal() {
    const card = document.getElementById("worksheet");
    card?.scrollIntoView();
    card?.querySelector("button")?.focus();
  }

  /** @returns {Child} */
  content() {
    const { upload, result, job } = this;
    const busy = { "aria-disabled": job.isBusy };
    const filled = result && !result.problem ? result : null;
    const columns = (result && !filled ? result.columns : []).map((column) => teacherButton(column, column, () => this.fill({ column }), busy));
    const purpose = tr(
      "Upload a Moodle grading worksheet or a Canvas gradebook as CSV. You get a copy with the final grades to import. The file is not stored.",
      "上传 CSV 格式的 Moodle 评分表或 Canvas 成绩册，即可得到填好最终成绩的副本，用于导入。上传的文件不会保存。"
    );
    const advice = tr(
      "In Canvas, set the submission type to “No Submission”. Students hand in nothing there, so a missing submission policy could otherwise give them all a zero.",
      "请在 Canvas 中把提交类型设为“No Submission”（无需提交）。学生不在 Canvas 中交作业，否则缺交策略可能给全班记 0 分。"
    );
    return [
      teacherCard(
        "worksheet",
        tr("Fill in a worksheet", "填写评分表"),
        el("p", null, purpose),
        el("p", { class: "note" }, advice),
        el(
          "div",
          { class: "row toolbar" },
          teacherButton("upload", tr("Upload a file", "上传文件"), () => job.isBusy || this.picker.click(), { class: !filled && "primary", ...busy }),
          encodingChoice(this.encoding, (encoding) => {
            this.encoding = encoding;
            this.fill();
          }),
          upload && el("code", null, upload.name),
          upload && !result && !job.isBusy && teacherButton("again", tr("Try again", "重试"), () => this.fill())
        ),
        filled && [
          el("p", { class: "summary", role: "status", "data-key": "summary" }, filled.summary.trim()),
          this.replacement(filled),
          teacherButton("download", tr("Download the grades", "下载成绩"), () => this.download(), { class: "primary", ...busy }),
        ],
        job.status(),
        columns.length > 0 && el("fieldset", { class: "row" }, el("legend", null, tr("Choose the column to fill in", "请选择要填写的列")), columns)
      ),
      filled && filled.held.length > 0 && this.blanks(filled.held),
    ];
  }

  /** @param {TeacherWorksheet} result */
  replacement({ replaceable: { zeros, others } }) {
    const chosen = this.upload?.replace;
    if (!chosen && zeros + others === 0) return null;
    /** @type {[typeof chosen, string][]} */
    const choices = [
      [undefined, tr("Keep them", "全部保留")],
      ["zeros", tr("Replace zeros", "只替换 0 分")],
      ["all", tr("Replace all grades", "全部替换")],
    ];
    const warning = tr(
      `The file keeps values that differ from the final grades (zeros: ${zeros}, others: ${others}).`,
      `文件中保留了与最终成绩不同的分数（0 分 ${zeros} 个，其他 ${others} 个）。`
    );
    return el(
      "fieldset",
      { class: "row teacher-filters", "data-key": "replace" },
      el("legend", null, tr("Grades that are already in the file", "文件中已有的成绩")),
      choices.map(([replace, label]) => teacherButton(String(replace), label, () => this.fill({ replace }), { "aria-pressed": replace === chosen, "aria-disabled": this.job.isBusy })),
      zeros + others > 0 && el("p", { class: "warning" }, warning)
    );
  }

  /** @param {TeacherHeld[]} held */
  blanks(held) {
    const rows = held.map(({ learner, name, reasons }) => ({
      key: JSON.stringify([learner, name]),
      cells: [
        el("bdi", null, name),
        reasons.map((reason) => el("div", null, reason)),
        learner === null
          ? el("div", { class: "note" }, tr("Enter this grade in your platform.", "请在教学平台中手动填写。"))
          : el("div", null, rowButton("decide", tr("Decide", "决定"), name, () => this.decide(learner, name))),
      ],
    }));
    const title = tr("Rows that were not filled in", "未填写的行");
    return teacherCard("held", title, teacherTable(title, [tr("Student", "学生"), tr("Reason", "原因"), tr("Actions", "操作")], rows));
  }

  /**
   * @param {string} learner
   * @param {string} name
   */
  decide(learner, name) {
    if (this.view.student(learner)) return this.view.decide(learner);
    return new ChangeDialog(this.view, {
      title: tr(`Grade for ${name}`, `成绩：${name}`),
      text: tr("This student is only in the worksheet. To see them in the gradebook, add them to the roster.", "这名学生只出现在评分表中。加入学生名单后，才会显示在成绩册里。"),
      fields: [percentInput()],
      verb: tr("Save", "保存"),
      action: "decide",
      preview: false,
      request: ({ percent }) => ({ id: this.view.id, learner, percent: Number(percent) }),
      done: tr("The decision is saved.", "决定已保存。"),
    }).open();
  }
}
