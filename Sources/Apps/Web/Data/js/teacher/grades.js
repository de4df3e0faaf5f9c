import { el, tr } from "../base.js";
import { gradeReason } from "../report/grade.js";
import { rowButton, teacherButton, teacherCard, teacherTable } from "./controls.js";
import { decideGrades, decisionFor } from "./decisions.js";
import { ChangeDialog } from "./dialog.js";
import { GradeFilter, noStudentsText } from "./filter.js";
import { gradingStatus } from "./grading.js";
import { attemptLinks, gradeBadge, hasDecision, studentName } from "./record.js";

/** @typedef {import("./assignment.js").AssignmentView} AssignmentView */

/** Every student's grade in one assignment. */
export class AssignmentGrades {
  /** @param {AssignmentView} view */
  constructor(view) {
    this.view = view;
    this.filter = new GradeFilter(view);
    /** @type {Set<string>} */
    this.selection = new Set();
  }

  /** @returns {TeacherStudent[]} */
  shown() {
    return this.filter.apply(this.view.overview?.students || [], ({ grade }) => [grade]);
  }

  /** A student whom the filter hides is left out. */
  selected() {
    return this.shown().filter(({ id }) => this.selection.has(id));
  }

  /** @param {(student: TeacherStudent) => boolean} test */
  select(test) {
    this.selection = new Set(this.shown().filter(test).map(({ id }) => id));
    this.view.draw();
  }

  /**
   * @param {TeacherOverview} overview
   * @returns {Child}
   */
  content({ students, grading, unmatchedDecisions }) {
    const labels = [tr("Student", "学生"), tr("Grade", "成绩"), tr("Reason", "原因"), tr("Replays", "回放"), tr("Actions", "操作")];
    const rows = this.shown().map((student) => ({ key: student.id, cells: this.cells(student) }));
    return [
      gradingStatus(this.view, grading),
      this.filter.content(students.map(({ grade }) => grade)),
      el(
        "section",
        { id: "records", class: "card", "data-key": "records" },
        rows.length > 0 ? [this.toolbar(), teacherTable(tr("Grades", "成绩"), labels, rows)] : noStudentsText(students)
      ),
      unmatchedDecisions.length > 0 && this.unmatched(unmatchedDecisions),
    ];
  }

  toolbar() {
    const count = this.selected().length;
    const done = () => {
      this.selection.clear();
      this.view.didChange(tr("The decisions are saved.", "决定已保存。"));
    };
    const decide = () => this.selected().length > 0 && decideGrades(this.view, this.selected(), done);
    return el(
      "div",
      { class: "row bulk" },
      teacherButton("held", tr("Select held", "选择待决定的"), () => this.select(({ grade }) => grade.state === "held")),
      teacherButton("missing", tr("Select missing", "选择未提交的"), () => this.select(({ grade }) => grade.state === "missing")),
      teacherButton("all", tr("Select all", "全选"), () => this.select(() => true)),
      teacherButton("none", tr("Select none", "取消选择"), () => this.select(() => false)),
      teacherButton("bulk", tr(`Decide ${count} selected`, `批量决定（${count}）`), decide, { class: count > 0 && "primary", "aria-disabled": count === 0 }),
      teacherButton("worksheet", tr("Moodle or Canvas ↓", "Moodle 或 Canvas ↓"), () => this.view.worksheet.reveal(), { class: "quiet" })
    );
  }

  /**
   * @param {TeacherStudent} student
   * @returns {Child[]}
   */
  cells(student) {
    const { id, grade } = student;
    const toggle = () => {
      if (!this.selection.delete(id)) this.selection.add(id);
      this.view.draw();
    };
    const undo = () => this.remove(decisionFor(this.view.student(id) || student, null));
    return [
      el("label", { class: "pick" }, el("input", { type: "checkbox", checked: this.selection.has(id), onchange: toggle }), el("div", null, studentName(student))),
      gradeBadge(grade),
      gradeReason(grade),
      attemptLinks(this.view, this.view.id, student),
      el(
        "div",
        { class: "row actions" },
        rowButton("decide", hasDecision(grade) ? tr("Change", "修改") : tr("Decide", "决定"), id, () => this.view.decide(id)),
        hasDecision(grade) && rowButton("undo", tr("Undo", "撤销"), id, undo)
      ),
    ];
  }

  /** @param {TeacherDecision} decision One that decides nothing. */
  remove(decision) {
    // The button that was pressed is about to disappear.
    document.activeElement?.closest(".actions")?.querySelector("button")?.focus();
    new ChangeDialog(this.view, {
      title: tr(`Undo the decision for ${decision.learner}?`, `要撤销对 ${decision.learner} 的决定吗？`),
      verb: tr("Undo", "撤销"),
      action: "decide",
      request: () => ({ id: this.view.id, ...decision }),
      done: decision.comment ? tr("The decision is undone. Your comment is kept.", "决定已撤销，评语仍保留。") : tr("The decision is undone.", "决定已撤销。"),
    }).open();
  }

  /** @param {TeacherOverview["unmatchedDecisions"]} decisions */
  unmatched(decisions) {
    const title = tr("Decisions that match no student", "未对应到学生的决定");
    const rows = decisions.map(({ learner, summary }) => ({
      key: learner,
      cells: [el("bdi", null, learner), summary, el("div", null, rowButton("remove", tr("Remove", "移除"), learner, () => this.remove({ learner })))],
    }));
    const note = tr(
      "Nobody with these IDs has signed in or is on the roster, so these decisions are not in the gradebook.",
      "这些学号既没有登录过，也不在名单中，因此相应的决定不会出现在成绩册里。"
    );
    return teacherCard("unmatched", title, el("p", { class: "note" }, note), teacherTable(title, [tr("ID", "学号"), tr("Decision", "决定"), tr("Actions", "操作")], rows));
  }
}
