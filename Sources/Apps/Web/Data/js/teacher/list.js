import { el, tr } from "../base.js";
import { reportSorted } from "../report/table.js";
import { assignmentButtons } from "./actions.js";
import { serverTime, teacherCard, teacherTable, zoneText } from "./controls.js";
import { teacherAddress } from "./teacher.js";

/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/**
 * Every assignment, the files that have errors, and the change log.
 * @param {TeacherView} view
 * @param {TeacherClass} course
 * @returns {Child}
 */
export function assignmentList(view, course) {
  /** @type {(assignment: TeacherAssignment) => number} */
  const rank = ({ phase, isArchived }) => (isArchived ? 3 : ["open", "upcoming", "closed"].indexOf(phase));
  const rows = reportSorted(course.assignments, rank, false).map((assignment) => ({
    key: assignment.fields.id,
    cells: [
      [
        el("a", { href: teacherAddress({ assignment: assignment.fields.id }) }, assignmentTitle(assignment)),
        el("div", { class: "note" }, assignmentWork(assignment, course)),
      ],
      phaseBadge(assignment),
      scheduleTexts(assignment).map((time) => el("div", { class: "number" }, time)),
      assignmentButtons(view, assignment),
    ],
  }));
  const labels = [tr("Assignment", "作业"), tr("Status", "状态"), tr("Times", "时间"), tr("Actions", "操作")];
  return [
    el(
      "div",
      { class: "row toolbar" },
      el("a", { class: "button primary", href: "?edit" }, tr("New assignment", "新建作业")),
      el("span", { class: "note" }, zoneText(course))
    ),
    fileProblems([...course.broken, ...course.assignments], course),
    el(
      "section",
      { id: "assignments", class: "card" },
      rows.length > 0 ? teacherTable(tr("Assignments", "作业"), labels, rows) : tr("There are no assignments yet.", "还没有作业。")
    ),
    course.unassigned.length > 0 && unassignedWork(course.unassigned),
    changeLog(course.changes, course),
  ];
}

/** @param {TeacherClass["unassigned"]} work */
function unassignedWork(work) {
  const title = tr("Work that matches no assignment", "未对应到作业的作答");
  const note = tr(
    "No assignment has these IDs, so this work is not graded. If you changed an ID, change it back.",
    "没有作业使用这些 ID，因此这些作答未评分。如果你改过作业的 ID，请改回原来的值。"
  );
  const rows = work.map(({ id, learners }) => ({ key: id, cells: [el("code", null, id), el("bdi", null, learners.join(", "))] }));
  return teacherCard("unassigned", title, el("p", { class: "note" }, note), teacherTable(title, ["ID", tr("Students", "学生")], rows));
}

/** @param {TeacherAssignment} assignment */
export function assignmentTitle({ fields }) {
  return fields.title || fields.id;
}

export function modeNames() {
  return { lesson: tr("Lesson", "课程"), quiz: tr("Quiz", "测验"), exam: tr("Exam", "考试") };
}

export function timeNames() {
  return {
    opens: tr("Opens", "开放时间"),
    due: tr("Due", "截止时间"),
    closes: tr("Closes", "关闭时间"),
    solutions: tr("Solutions", "解答公布时间"),
  };
}

/**
 * @param {TeacherAssignment} assignment
 * @param {TeacherClass} course
 */
export function assignmentWork({ fields: { id, title, mode, lesson, minutes } }, course) {
  const name = course.choices.lesson.find((choice) => choice.id === lesson)?.name || lesson;
  return [title && id, modeNames()[mode], name, minutes && tr(minutes === "1" ? "1 minute" : `${minutes} minutes`, `${minutes} 分钟`)]
    .filter(Boolean)
    .join(" · ");
}

/** @param {TeacherAssignment} assignment */
export function scheduleTexts({ localTimes }) {
  return Object.entries(timeNames()).flatMap(([name, label]) => {
    const time = localTimes[/** @type {TeacherTime} */ (name)];
    return time ? [`${label} ${time.replace("T", " ")}`] : [];
  });
}

/** @param {TeacherAssignment} assignment */
export function phaseBadge({ phase, isArchived }) {
  if (isArchived) return el("span", { class: "badge" }, tr("Archived", "已归档"));
  const names = { upcoming: tr("Upcoming", "未开放"), open: tr("Open", "开放中"), closed: tr("Closed", "已关闭") };
  return el("span", { class: `badge ${phase}` }, names[phase]);
}

/**
 * @param {{file: string, problem: string | null}[]} files
 * @param {TeacherClass} course
 */
export function fileProblems(files, course) {
  const items = files
    .filter(({ problem }) => problem)
    .map(({ file, problem }) => {
      const effect = course.broken.some((broken) => broken.file === file)
        ? tr("Students cannot start it.", "学生无法开始这项作业。")
        : tr("Students still get its last valid version.", "学生仍在使用上一个有效版本。");
      return el("li", null, el("code", null, file), " ", effect, el("div", { class: "problem" }, problem));
    });
  return items.length > 0 && teacherCard("broken", tr("Files with errors", "有错误的文件"), el("ul", null, items));
}

/**
 * @param {TeacherChange[]} changes
 * @param {TeacherClass} course
 */
export function changeLog(changes, course) {
  const title = tr("Change log", "更改记录");
  const labels = [tr("Time", "时间"), tr("Teacher", "教师"), tr("Assignment", "作业"), tr("Change", "更改内容")];
  const rows = changes.map(({ time, teacher, assignment, summary }) => ({
    key: String(time),
    cells: [el("span", { class: "number" }, serverTime(time, course)), teacher, assignment, summary],
  }));
  const empty = el("p", { class: "note" }, tr("Nothing has been changed on this page yet.", "还没有通过本页面做过更改。"));
  return teacherCard("changes", title, rows.length > 0 ? teacherTable(title, labels, rows) : empty);
}
