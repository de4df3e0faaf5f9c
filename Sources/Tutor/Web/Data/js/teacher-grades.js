"use strict";

/** Fills in an uploaded worksheet or gradebook, and takes the teacher's decisions about held grades. */
class WorksheetGrades {
  /** @param {AssignmentView} view */
  constructor(view) {
    this.view = view;
    /** @type {TeacherActions["worksheet"][0] | null} */
    this.upload = null;
    /** @type {TeacherWorksheet | null} */
    this.result = null;
    this.problem = "";
    this.isGrading = false;
    /** True if a decision has changed since `result` was made. */
    this.isOutdated = false;
    /** @type {Map<string, {held: TeacherHeld, text: (() => string) | null}>} The decisions made in this tab. An undone one has no text. */
    this.decided = new Map();
    this.picker = el("input", { type: "file", accept: ".csv,.tsv,.txt,text/csv", hidden: true, onchange: () => this.read() });
    document.body.append(this.picker);
  }

  async read() {
    const file = this.picker.files?.[0];
    if (!file) return;
    [this.upload, this.result] = [null, null];
    try {
      // In Base64, this is just below the limit of a request.
      if (file.size > 1.4 * 2 ** 20) throw new Error(tr("The size limit is 1.4 MiB.", "文件最大为 1.4 MiB。"));
      this.upload = { id: this.view.id, name: file.name, base64: await base64Of(file) };
    } catch (error) {
      this.problem = errorText(error);
      this.view.draw();
    }
    this.picker.value = "";
    await this.grade();
  }

  /** @param {string} [column] */
  async grade(column) {
    if (!this.upload || this.isGrading) return;
    if (column !== undefined) this.upload.column = column;
    [this.isGrading, this.problem] = [true, ""];
    this.view.draw();
    try {
      // A failure is not retried, because grading is expensive.
      /** @type {TeacherWorksheet} */
      const result = await this.view.client.send("worksheet", this.upload);
      [this.result, this.problem, this.isOutdated] = [result, result.problem || "", false];
      for (const [learner, { text }] of this.decided) if (!text) this.decided.delete(learner);
    } catch (error) {
      const advice = tr(
        "The server did not answer. Grade again. If grading takes over five minutes, which is the hub's limit, run kubestep grade instead.",
        "服务器没有响应，请重新评分。如果评分超过 JupyterHub 的五分钟上限，请改用 kubestep grade。"
      );
      this.problem = error instanceof TutorRefusal ? error.message : advice;
    }
    this.isGrading = false;
    this.view.draw();
  }

  async download() {
    if (this.isGrading) return;
    if (this.isOutdated) await this.grade();
    if (this.result && !this.result.problem && !this.isOutdated) saveBase64(this.result.name, this.result.base64);
  }

  /** @returns {Child} */
  content() {
    const { upload, result, isGrading } = this;
    const busy = { "aria-disabled": isGrading };
    const filled = result && !result.problem ? result : null;
    const download = this.isOutdated ? tr("Apply the decisions and download", "应用决定并下载") : tr("Download the grades", "下载成绩");
    const columns = (result && !isGrading && !filled ? result.columns : []).map((column) => teacherButton(column, column, () => this.grade(column)));
    return [
      teacherCard(
        "worksheet",
        tr("Fill in a worksheet", "填写评分表"),
        el(
          "p",
          null,
          tr(
            "Upload a Moodle grading worksheet or a Canvas gradebook as CSV. kubestep replays each student's work and fills in a copy for you to import. The file is not stored.",
            "上传 CSV 格式的 Moodle 评分表或 Canvas 成绩册。kubestep 会重放每名学生的作答，并填好一份副本供你导入。上传的文件不会保存。"
          )
        ),
        el(
          "div",
          { class: "row" },
          teacherButton("upload", tr("Upload a file", "上传文件"), () => this.isGrading || this.picker.click(), { class: !filled && "primary", ...busy }),
          upload && [teacherButton("again", tr("Grade again", "重新评分"), () => this.grade(), busy), el("code", null, upload.name)]
        ),
        isGrading && workingText(tr("Grading. A large class can take a minute or two.", "正在评分，人数较多时可能需要一两分钟。")),
        problemText(this.problem),
        columns.length > 0 && el("fieldset", { class: "row" }, el("legend", null, tr("Choose the column to fill in", "请选择要填写的列")), columns),
        filled && [
          el("p", { class: "summary", role: "status", "data-key": "summary" }, filled.summary.trim()),
          teacherButton("download", download, () => this.download(), { class: "primary", ...busy }),
        ]
      ),
      this.cases(filled ? filled.held : []),
    ];
  }

  /** @param {TeacherHeld[]} held */
  cases(held) {
    const learners = new Set(held.map(({ learner }) => learner));
    const settled = [...this.decided.values()].map((decision) => decision.held).filter(({ learner }) => !learners.has(learner));
    const rows = [...held, ...settled].map((entry) => ({
      key: JSON.stringify(entry),
      cells: [el("bdi", null, entry.name), entry.reasons.map((reason) => el("div", null, reason)), entry.percent !== null && `${entry.percent}%`, this.choices(entry)],
    }));
    const title = tr("Held grades", "待定的成绩");
    const labels = [tr("Student", "学生"), tr("Reasons", "原因"), tr("Score", "得分"), tr("Decision", "决定")];
    const note = tr("These grades stay blank until you decide. Decisions are saved with the assignment.", "在你做出决定之前，这些成绩保持空白。决定会随作业一起保存。");
    return rows.length > 0 && teacherCard("held", title, el("p", { class: "note" }, note), teacherTable(title, labels, rows));
  }

  /** @param {TeacherHeld} held */
  choices(held) {
    const { learner, flags, percentAtDeadline } = held;
    // A decision is a whole percentage, so round in the student's favor.
    const percent = percentAtDeadline === null ? null : Math.ceil(percentAtDeadline);
    if (learner === null) return el("span", { class: "note" }, tr("Enter this grade in your platform.", "请在教学平台中手动填写。"));
    const decision = this.decided.get(learner);
    /** @type {(key: string, label: string, action: () => void) => Child} */
    const button = (key, label, action) =>
      teacherButton(key, label, () => this.isGrading || action(), { "aria-label": label + tr(": ", "：") + held.name, "aria-disabled": this.isGrading });
    return el("div", { class: "row" }, decision?.text
      ? [el("span", { class: "badge finished" }, decision.text()), button("undo", tr("Undo", "撤销"), () => this.decide(held, {}))]
      : [
        flags.length > 0 && button("accept", tr("Accept", "认可得分"), () => this.decide(held, { accept: flags })),
        percent !== null && button("deadline", tr(`Use ${percent}% at the deadline`, `采用截止时的 ${percent}%`), () => this.decide(held, { percent })),
        button("enter", tr("Enter a grade", "输入成绩"), () => this.enter(held)),
      ]);
  }

  /** @param {TeacherHeld} held */
  enter(held) {
    teacherDialog(this.view, {
      title: tr(`Grade for ${held.name}`, `${held.name} 的成绩`),
      text: tr("It replaces the replayed score, and is scaled to the worksheet's maximum.", "该成绩将取代重放得分，并按评分表的满分折算。"),
      fields: [[tr("Percent", "百分制成绩"), { name: "percent", type: "number", min: 0, max: 100, required: true }]],
      verb: tr("Save", "保存"),
      submit: (values) => this.store(held, { percent: Number(values.percent) }),
      done: tr("The decision is saved.", "决定已保存。"),
    });
  }

  /**
   * @param {TeacherHeld} held
   * @param {TeacherDecision} decision
   */
  async decide(held, decision) {
    const problem = await this.store(held, decision);
    await this.view.didChange(problem ? problem.message : tr("The decision is saved.", "决定已保存。"));
  }

  /**
   * @param {TeacherHeld} held
   * @param {TeacherDecision} decision Empty to remove the decision.
   */
  async store(held, decision) {
    const learner = held.learner || "";
    this.isOutdated = true;
    const problem = await this.view.client.change("decide", { id: this.view.id, learner, ...decision });
    if (problem) return problem;
    const text = () => (decision.accept ? tr("Accepted", "已认可") : `${decision.percent}%`);
    // The last result may have filled in this row, so an undone decision must keep it listed.
    this.decided.set(learner, { held, text: decision.accept || decision.percent !== undefined ? text : null });
    this.view.draw();
    return null;
  }
}
