import { el, tr } from "../base.js";
import { gradeText } from "../report/grade.js";
import { saveBase64 } from "../tutor/base.js";
import { teacherButton } from "./controls.js";
import { decideGrade } from "./decisions.js";
import { GradeFilter, noStudentsText } from "./filter.js";
import { GradedRequest, gradingStatus } from "./grading.js";
import { hasDecision, studentName } from "./record.js";
import { teacherAddress } from "./teacher.js";

/** @typedef {import("./class.js").ClassView} ClassView */

/** The table of students by assignments. */
export class Gradebook {
  /** @param {ClassView} view */
  constructor(view) {
    this.view = view;
    this.job = new GradedRequest(view);
    this.filter = new GradeFilter(view);
    /** The row and the column of the table's one tab stop. */
    this.cursor = [0, 0];
  }

  async download() {
    const file = await this.job.send("export", {});
    if (file) saveBase64(file.name, file.base64);
  }

  /**
   * @param {TeacherGradebook} book
   * @returns {Child}
   */
  content(book) {
    const shown = this.filter.apply(book.students, ({ grades }) => Object.values(grades));
    return [
      el(
        "div",
        { class: "row toolbar" },
        teacherButton("export", tr("Download CSV", "下载 CSV"), () => this.download(), { class: "primary", "aria-disabled": this.job.isBusy }),
        teacherButton("refresh", tr("Refresh", "刷新"), () => this.view.didChange(tr("Refreshed.", "已刷新。"))),
        el("span", { class: "note" }, tr("Select a grade to see its reason or to change it.", "点击成绩可查看原因或修改。"))
      ),
      this.job.status(),
      !this.job.isBusy && gradingStatus(this.view, book.grading),
      this.filter.content(book.students.flatMap(({ grades }) => Object.values(grades))),
      shown.length > 0 ? el("div", { class: "scroller gradebook-frame", "data-key": "book" }, this.table(book, shown)) : el("p", { class: "card" }, noStudentsText(book.students)),
      el(
        "footer",
        null,
        tr(
          "The total adds up the final percentages, and is incomplete while a grade is missing or not final. An asterisk marks a decision. Arrow keys move between grades.",
          "总分为已确定的各项百分制成绩之和；有成绩未提交或未确定时，总分不完整。星号表示教师做过决定。可用方向键在成绩之间移动。"
        )
      ),
    ];
  }

  /**
   * @param {TeacherGradebook} book
   * @param {TeacherGradebook["students"]} students
   */
  table({ assignments, maximum }, students) {
    const hasRoster = Boolean(this.view.course?.roster.length);
    if (this.cursor[0] >= students.length || this.cursor[1] >= assignments.length) this.cursor = [0, 0];
    const headers = assignments.map(({ id, title, archived }) =>
      el(
        "th",
        { scope: "col" },
        el("a", { href: `${teacherAddress({ assignment: id })}#grades` }, title || id),
        archived && el("div", { class: "note" }, tr("Archived", "已归档"))
      )
    );
    const rows = students.map((student, row) =>
      el(
        "tr",
        { "data-key": student.id },
        el("th", { scope: "row" }, studentName(student), hasRoster && !student.onRoster && el("div", { class: "note" }, tr("Not on the roster", "不在名单中"))),
        assignments.map(({ id, title }, column) => el("td", null, this.cell(student, id, title || id, row === this.cursor[0] && column === this.cursor[1]))),
        el(
          "td",
          { class: "total" },
          student.total,
          student.maximum < maximum && `/${student.maximum}`,
          student.incomplete && el("div", { class: "note" }, tr("incomplete", "不完整"))
        )
      )
    );
    const total = el("th", { scope: "col" }, tr("Total", "总分"), el("div", { class: "note" }, tr(`of ${maximum}`, `满分 ${maximum}`)));
    return el(
      "table",
      { class: "teacher-gradebook", "aria-label": tr("Gradebook", "成绩册") },
      el("thead", null, el("tr", null, el("th", { scope: "col" }, tr("Student", "学生")), headers, total)),
      el("tbody", { onkeydown: (event) => this.move(event), onfocusin: (event) => this.follow(event) }, rows)
    );
  }

  /**
   * @param {TeacherGradebook["students"][number]} student
   * @param {string} id
   * @param {string} title
   * @param {boolean} isTabStop
   * @returns {Child}
   */
  cell(student, id, title, isTabStop) {
    const grade = student.grades[id];
    if (!grade) return null;
    const find = () => {
      const current = this.view.book?.students.find((other) => other.id === student.id);
      return current && { ...current, grade: current.grades[id] };
    };
    const text = gradeText(grade) + (hasDecision(grade) ? "*" : "");
    return teacherButton(id, text, () => decideGrade(this.view, id, find), {
      class: grade.state,
      title: grade.reason,
      tabindex: isTabStop ? 0 : -1,
      "aria-label": tr(`${text}: ${student.id}, ${title}`, `${text}：${student.id}，${title}`),
    });
  }

  /** @param {{target: HTMLElement, currentTarget: HTMLElement}} event */
  follow({ target, currentTarget }) {
    currentTarget.querySelector('[tabindex="0"]')?.setAttribute("tabindex", "-1");
    target.tabIndex = 0;
    this.cursor = [target.closest("tr")?.sectionRowIndex ?? 0, (target.closest("td")?.cellIndex ?? 1) - 1];
  }

  /** @param {KeyboardEvent & {currentTarget: HTMLTableSectionElement}} event */
  move(event) {
    const step = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] }[event.key];
    if (!step || event.altKey || event.metaKey) return;
    event.preventDefault();
    const next = event.currentTarget.rows[this.cursor[0] + step[0]]?.cells[this.cursor[1] + step[1] + 1]?.querySelector("button");
    next?.focus({ preventScroll: true });
    next?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }
}
