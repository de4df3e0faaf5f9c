import { el, fillElement, tr } from "../base.js";
import { StepGrid } from "../report/grid.js";
import { hardestSteps } from "../report/report.js";
import { rowButton, teacherCard, teacherTable } from "./controls.js";
import { ChangeDialog } from "./dialog.js";
import { replayAddress } from "./replay.js";
import { LiveStudents } from "./students.js";

/** @typedef {import("./assignment.js").AssignmentView} AssignmentView */

/**
 * Where the class is, what it finds hard, and the class report's grids.
 * @param {AssignmentView} view
 * @param {TeacherOverview} overview
 * @returns {Child}
 */
export function liveSteps(view, overview) {
  const shown = view.students.shown(overview);
  const grids = stepGrids(view, overview, overview.report);
  for (const grid of grids) {
    const lines = new Map([...grid.lines].map(([row, line]) => [row.id, fillElement(line, { "data-key": row.id }, [])]));
    fillElement(grid.body, null, shown.map(({ id }) => lines.get(id)));
    for (const link of grid.body.querySelectorAll("a")) link.target = "_blank";
  }
  /** @type {Map<string, number>} */
  const places = new Map();
  for (const { state, step } of overview.students) {
    if (state === "in-progress" && step) places.set(step, (places.get(step) || 0) + 1);
  }
  return [
    el(
      "div",
      { class: "overview", "data-key": "overview" },
      countsCard(
        "places",
        tr("Where students are now", "学生当前所在步骤"),
        [...places].sort((a, b) => b[1] - a[1]),
        tr("Nobody is working on it now.", "目前没有人在作答。")
      ),
      hardestSteps(stepGrids(view, overview, overview.firstAttempts)),
      countsCard(
        "wrong",
        tr("Common wrong answers", "常见错误答案"),
        overview.wrongAnswers.map(({ step, answer, students }) => [[el("code", null, answer), el("div", { class: "note" }, step)], students]),
        tr("No wrong answers so far.", "目前还没有错误答案。")
      )
    ),
    grids.length > 0 && view.students.filters(overview),
    grids.map((grid) => grid.element),
    creditCard(view, overview),
  ];
}

/**
 * @param {AssignmentView} view
 * @param {TeacherOverview} overview
 * @param {ReportData} report
 */
function stepGrids(view, { students }, { groups, rows }) {
  const working = new Set(students.filter((student) => LiveStudents.status(student) === "in-progress").map(({ id }) => id));
  return groups.map((group, index) => {
    const members = rows
      .filter((row) => row.group === index)
      .map((row) => ({
        ...row,
        replay: replayAddress(view.id, row.id),
        // A student who is getting on with a step has not stopped there.
        cells: row.cells.filter(([, outcome]) => outcome !== "stopped" || !working.has(row.id)),
      }));
    return new StepGrid(group, members, `steps-${index + 1}`);
  });
}

/**
 * The items with points, each with a button that gives everyone full credit.
 * @param {AssignmentView} view
 * @param {TeacherOverview} overview
 */
function creditCard(view, { report, fullCredit }) {
  const titles = new Map(fullCredit.map((id) => [id, id]));
  report.groups.forEach(({ steps }, group) => {
    const scored = new Set(report.rows.flatMap((row) => (row.group === group ? row.cells : [])).filter((cell) => cell[6] > 0).map(([step]) => step));
    for (const { id, title } of steps.filter((step, index) => scored.has(index))) titles.set(id, tr(...title));
  });
  const rows = [...titles].map(([item, title]) => {
    const remove = fullCredit.includes(item);
    const verb = remove ? tr("Take back the credit", "取消满分") : tr("Give full credit", "给予满分");
    const ask = () =>
      new ChangeDialog(view, {
        title: remove ? tr("Take back the full credit?", "要取消这一题的满分吗？") : tr("Give everyone full credit?", "要给所有人这一题的满分吗？"),
        text: title,
        verb,
        action: "credit",
        request: () => ({ id: view.id, item, remove }),
        done: tr("The grades are updated.", "成绩已更新。"),
      }).open();
    return { key: item, cells: [title, remove ? tr("Full credit", "按满分计") : tr("As earned", "按实际得分"), el("div", null, rowButton("credit", verb, title, ask))] };
  });
  const title = tr("Credit for a faulty item", "为有误的题目给分");
  const note = tr("If a question or a task was wrong, everyone who has begun the assignment can get its points.", "如果某道题或任务有误，可以让所有已开始作业的学生得到它的分数。");
  const labels = [tr("Item", "题目"), tr("Points", "得分"), tr("Actions", "操作")];
  return rows.length > 0 && teacherCard("credit", title, el("p", { class: "note" }, note), teacherTable(title, labels, rows));
}

/**
 * @param {string} id
 * @param {string} title
 * @param {[Child, number][]} counts Each thing with its number of students.
 * @param {string} empty
 */
function countsCard(id, title, counts, empty) {
  const items = counts.map(([label, count]) =>
    el("li", null, el("div", null, label), el("span", { class: "number" }, tr(count === 1 ? "1 student" : `${count} students`, `${count} 人`)))
  );
  const list = el("ul", { class: "counts", tabindex: 0, "aria-label": title }, items);
  return teacherCard(id, title, items.length > 0 ? list : el("p", { class: "note" }, empty));
}
