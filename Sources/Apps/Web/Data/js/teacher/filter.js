import { el, tr } from "../base.js";
import { gradeStates } from "../report/grade.js";
import { reportMatches, reportSorted } from "../report/table.js";
import { teacherButton } from "./controls.js";
import { studentText } from "./record.js";

/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/**
 * A text filter, and the count of each status as a button that filters by it.
 * @param {Record<string, string>} labels By status.
 * @param {string[]} statuses One for each item.
 * @param {{status: string, filter: string}} state
 * @param {(change: {status?: string, filter?: string}) => void} update
 */
export function filterBar(labels, statuses, state, update) {
  const buttons = [["", tr("All", "全部")], ...Object.entries(labels)].map(([status, label]) => {
    const count = statuses.filter((other) => ["", other].includes(status)).length;
    return teacherButton(status, [label, " ", el("b", null, count)], () => update({ status }), {
      class: count > 0 && status,
      "aria-pressed": status === state.status,
    });
  });
  const label = tr("Filter by name or ID", "按姓名或学号筛选");
  return el(
    "div",
    { class: "row toolbar teacher-filters", role: "group", "aria-label": tr("Filters", "筛选"), "data-key": "filters" },
    buttons,
    el("input", { type: "search", value: state.filter, placeholder: label, "aria-label": label, oninput: ({ target }) => update({ filter: target.value }) })
  );
}

/** @param {TeacherPerson[]} students The whole class. */
export function noStudentsText(students) {
  return students.length > 0
    ? tr("No student matches the filter.", "没有符合筛选条件的学生。")
    : tr("Students appear here when they sign in or when you upload a roster.", "学生登录或你上传名单后，这里会列出学生。");
}

/** Filters students by name and by the state of their grades. */
export class GradeFilter {
  /** @param {TeacherView} view */
  constructor(view) {
    this.view = view;
    this.status = "";
    this.filter = "";
  }

  /**
   * @template {TeacherPerson} T
   * @param {T[]} students
   * @param {(student: T) => TeacherGrade[]} gradesOf
   */
  apply(students, gradesOf) {
    const matches = students.filter(
      (student) => reportMatches(studentText(student), this.filter) && (!this.status || gradesOf(student).some(({ state }) => state === this.status))
    );
    return reportSorted(matches, ({ id }) => id, false);
  }

  /** @param {TeacherGrade[]} grades */
  content(grades) {
    return filterBar(gradeStates(), grades.map(({ state }) => state), this, (change) => Object.assign(this, change).view.draw());
  }
}
