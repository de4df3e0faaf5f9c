import { el, tr } from "../base.js";
import { TIME_INPUT, rowButton, teacherButton, teacherCard, teacherTable, zoneText } from "./controls.js";
import { ChangeDialog } from "./dialog.js";
import { timeNames } from "./list.js";

/** @typedef {import("./assignment.js").AssignmentView} AssignmentView */

/** Lists, adds, changes and removes the exceptions that students have in one assignment. */
export class Accommodations {
  /** @param {AssignmentView} view */
  constructor(view) {
    this.view = view;
  }

  /** @returns {[keyof TeacherAccommodation["values"], string][]} */
  static labels() {
    return [
      ["extraMinutes", tr("Extra minutes", "加时（分钟）")],
      ["minutes", tr("Total minutes", "总时长（分钟）")],
      ["due", timeNames().due],
      ["closes", timeNames().closes],
      ["attempts", tr("Total attempts", "总作答次数")],
      ["resume", tr("Minutes after reopening", "重新开放后的时长（分钟）")],
    ];
  }

  isExam() {
    return this.view.assignment()?.fields.mode === "exam";
  }

  hasDeadline() {
    const assignment = this.view.assignment();
    return Boolean(assignment && (assignment.fields.due || assignment.fields.closes || assignment.isClosedByTeacher));
  }

  canExtend() {
    return this.isExam() || this.hasDeadline();
  }

  /**
   * @param {TeacherOverview} overview
   * @returns {Child}
   */
  content({ accommodations }) {
    const title = tr("Accommodations", "特殊安排");
    const rows = accommodations.map((entry) => {
      const { key, learners, values, isKnown } = entry;
      const ids = learners.join(", ");
      return {
        key: JSON.stringify(entry),
        cells: [
          [
            learners.map((id) => el("div", null, el("bdi", null, this.view.nameOf(id)))),
            !isKnown && el("div", { class: "warning note" }, tr("An ID here matches no student so far. Check its spelling.", "有学号尚未对应到任何学生，请检查拼写。")),
          ],
          Accommodations.labels().map(([name, label]) => values[name] && el("div", null, label, tr(": ", "："), values[name]?.replace(/(\d)T/, "$1 "))),
          el(
            "div",
            { class: "row actions" },
            rowButton("edit", tr("Edit", "编辑"), ids, () => this.edit(entry)),
            rowButton("remove", tr("Remove", "移除"), ids, () => this.remove(key, ids))
          ),
        ],
      };
    });
    const labels = [tr("Student", "学生"), tr("Accommodation", "安排"), tr("Actions", "操作")];
    return teacherCard(
      "exceptions",
      title,
      el(
        "p",
        { class: "note" },
        tr("Add time or attempts on the Students tab. Accommodations for the whole term are in the ", "可在“学生”页延时或增加作答次数。整个学期有效的安排见"),
        el("a", { href: "./#roster" }, tr("roster", "学生名单")),
        tr(".", "。")
      ),
      rows.length > 0 ? teacherTable(title, labels, rows) : el("p", null, tr("This assignment has none yet.", "这项作业还没有特殊安排。")),
      this.canExtend() && el("div", { class: "toolbar" }, teacherButton("unlisted", tr("Extend for a student who is not listed", "为未列出的学生延时"), () => this.extend(null)))
    );
  }

  /**
   * @param {boolean} required
   * @returns {TeacherInput[]}
   */
  deadline(required) {
    const label = required ? tr("New deadline", "新的截止时间") : tr("New deadline (optional)", "新的截止时间（选填）");
    return this.view.course && this.hasDeadline() ? [[label, { name: "until", ...TIME_INPUT, required }, zoneText(this.view.course)]] : [];
  }

  /** @param {string | null} learner Null to ask for the ID. */
  extend(learner) {
    const { view } = this;
    /** @type {TeacherInput[]} */
    const inputs = [];
    if (learner === null) inputs.push([tr("Student ID", "学号"), { name: "learner", type: "text", required: true }]);
    if (this.isExam()) {
      const help = tr("You can add them before or during the exam.", "考前和考试期间都可以加时。");
      inputs.push([tr("Minutes to add", "增加的分钟数"), { name: "minutes", type: "number", min: 1, required: !this.hasDeadline() }, help]);
    }
    new ChangeDialog(view, {
      title: learner === null ? tr("More time for a student", "为学生延时") : tr(`More time for ${view.nameOf(learner)}`, `延时：${view.nameOf(learner)}`),
      fields: [...inputs, ...this.deadline(!this.isExam())],
      verb: tr("Extend", "延时"),
      action: "extend",
      request: ({ learner: typed, minutes, until }) =>
        minutes || until ? { id: view.id, learner: learner ?? typed.trim(), minutes: Number(minutes) || undefined, until: until || undefined } : null,
      done: tr("The extension is saved.", "延时已保存。"),
    }).open();
  }

  /** @param {string} learner */
  grant(learner) {
    const name = this.view.nameOf(learner);
    new ChangeDialog(this.view, {
      title: tr(`Another attempt for ${name}`, `增加作答次数：${name}`),
      text: tr("Earlier attempts are kept.", "之前的作答会保留。"),
      fields: this.deadline(false),
      verb: tr("Add attempt", "增加次数"),
      action: "grant",
      request: ({ until }) => ({ id: this.view.id, learner, until: until || undefined }),
      done: tr("The attempt is added.", "已增加一次作答机会。"),
    }).open();
  }

  /** @param {string} learner */
  resume(learner) {
    const name = this.view.nameOf(learner);
    new ChangeDialog(this.view, {
      title: tr(`Reopen the exam for ${name}`, `重新开放考试：${name}`),
      text: tr("The student continues with the work that they have done so far.", "学生将在已有作答的基础上继续考试。"),
      fields: [[tr("Minutes from now", "从现在起的分钟数"), { name: "minutes", type: "number", min: 1, required: true }]],
      verb: tr("Reopen exam", "重新开放考试"),
      action: "resume",
      request: ({ minutes }) => ({ id: this.view.id, learner, minutes: Number(minutes) }),
      done: tr("The exam is reopened.", "考试已重新开放。"),
    }).open();
  }

  /** @param {TeacherAccommodation} accommodation */
  edit({ key, learners, values }) {
    const { view } = this;
    const fields = view.assignment()?.fields;
    const offered = { extraMinutes: this.isExam(), due: fields?.due, closes: fields?.closes, attempts: false, minutes: false, resume: false };
    const shown = Accommodations.labels().filter(([name]) => values[name] || offered[name]);
    const names = learners.map((id) => view.nameOf(id)).join(tr(", ", "、"));
    new ChangeDialog(view, {
      title: tr(`Accommodation for ${names}`, `特殊安排：${names}`),
      text: tr("Clear a field to remove it. ", "清空某一项即可取消该项。") + (view.course ? zoneText(view.course) : ""),
      fields: shown.map(([name, label]) => [label, { name, value: values[name], ...(name in timeNames() ? TIME_INPUT : { type: "number", min: 1 }) }]),
      verb: tr("Save", "保存"),
      action: "accommodate",
      request: (entered) => {
        const changes = shown.filter(([name]) => entered[name] !== (values[name] || "")).map(([name]) => [name, entered[name]]);
        return changes.length > 0 ? { id: view.id, key, values: Object.fromEntries(changes) } : null;
      },
      done: tr("The accommodation is saved.", "特殊安排已保存。"),
    }).open();
  }

  /**
   * @param {string} key
   * @param {string} ids
   */
  remove(key, ids) {
    new ChangeDialog(this.view, {
      title: tr(`Remove this accommodation for ${ids}?`, `要移除 ${ids} 的这项特殊安排吗？`),
      verb: tr("Remove", "移除"),
      action: "accommodate",
      request: () => ({ id: this.view.id, key }),
      done: tr("The accommodation is removed.", "特殊安排已移除。"),
    }).open();
  }
}
