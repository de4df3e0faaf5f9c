import { el, tr } from "../base.js";
import { labelFor, serverTime, teacherCard, teacherTable, zoneAt } from "./controls.js";
import { gradingStatus } from "./grading.js";
import { studentText } from "./record.js";
import { replayAddress } from "./replay.js";
import { TeacherView, teacherAddress } from "./teacher.js";

/** @typedef {import("./assignment.js").AssignmentView} AssignmentView */
/** @typedef {import("./client.js").TeacherClient} TeacherClient */

function similarityNote() {
  return tr(
    "Being listed here holds no grade and does not prove copying. Students who follow the same instructions often type the same commands.",
    "列在这里不影响成绩，也不能证明抄袭。学生按照相同的说明操作，常常会输入相同的命令。"
  );
}

/**
 * @param {AssignmentView} view
 * @param {TeacherOverview} overview
 * @returns {Child}
 */
export function similarRuns(view, { similar, grading }) {
  const title = tr("Unusually similar runs", "异常相似的作答");
  const compare = tr("Compare", "对比");
  const rows = similar.map(({ learners, shared, total }) => {
    const href = teacherAddress([["assignment", view.id], ...learners.map((id) => ["compare", id])]);
    return {
      key: href,
      cells: [
        learners.map((id) => el("div", null, el("bdi", null, view.nameOf(id)))),
        `${shared}/${total}`,
        el("div", { class: "row" }, el("a", { class: "button", href, ...labelFor(compare, learners.join(", ")) }, compare)),
      ],
    };
  });
  const labels = [tr("Students", "学生"), tr("Matching inputs", "相同的输入"), tr("Actions", "操作")];
  const list = rows.length > 0 ? teacherTable(title, labels, rows) : el("p", null, tr("None have been found so far. Only lessons and exams are compared.", "目前没有发现。只比较课程和考试的作答。"));
  return [gradingStatus(view, grading), teacherCard("pairs", title, el("p", { class: "note" }, similarityNote()), list)];
}

/** Two students' inputs side by side. */
export class ComparisonView extends TeacherView {
  /**
   * @param {TeacherClient} client
   * @param {string} id
   * @param {string[]} learners
   */
  constructor(client, id, learners) {
    super(client);
    this.request = { id, learners };
    /** @type {TeacherComparison | null} */
    this.comparison = null;
  }

  isLive() {
    return false;
  }

  async load() {
    const [course, comparison] = await Promise.all([this.client.ask("assignments", {}), this.client.ask("compare", this.request)]);
    return { course, comparison };
  }

  title() {
    return tr(`Compare ${this.request.learners.join(" and ")}`, `对比 ${this.request.learners.join(" 与 ")}`);
  }

  parent() {
    return [`${teacherAddress({ assignment: this.request.id })}#similar`, tr("Similar runs", "相似作答")];
  }

  /** @param {TeacherClass} course */
  content(course) {
    if (!this.comparison) return null;
    const { sides, rows, isCut } = this.comparison;
    const [first, last] = [...sides].sort((a, b) => a.finished - b.finished);
    const order = first.finished === last.finished ? tr("Both finished at the same time.", "两人同时完成。") : tr(`${first.id} finished first.`, `${first.id} 先完成。`);
    const failures = [...new Set(rows.flatMap(([left, right]) => (left?.failed && right?.failed ? left.text : [])))];
    const headers = sides.map(({ id, attempt, started, finished }) =>
      el(
        "th",
        { scope: "col" },
        el("bdi", null, studentText(course.roster.find((student) => student.id === id) || { id, name: "" })),
        el("div", { class: "note" }, `${serverTime(started, course)} – ${serverTime(finished, course)} UTC${zoneAt(finished, course)}`),
        el("a", { href: replayAddress(this.request.id, id, attempt), target: "_blank" }, tr(`Replay attempt ${attempt}`, `回放第 ${attempt} 次作答`))
      )
    );
    const lines = rows.map((cells) => el("tr", { class: cells.every(Boolean) && "match" }, cells.map((cell) => el("td", null, cell && comparedInput(cell, course)))));
    const inputs = tr("Inputs", "输入");
    return [
      el("p", null, el("b", null, order), tr(" ", ""), similarityNote()),
      teacherCard(
        "mistakes",
        tr("Failed commands that both typed", "两人都输入过的失败命令"),
        failures.length > 0 ? el("ul", null, failures.map((text) => el("li", null, el("code", null, text)))) : tr("None.", "没有。")
      ),
      teacherCard(
        "inputs",
        inputs,
        el("p", { class: "note" }, tr("Matching inputs share a shaded row.", "相同的输入并排显示，并带有底色。"), isCut && tr(" Only each student's first 1,000 inputs are shown.", "每名学生只显示前 1000 条输入。")),
        el("table", { class: "teacher-comparison", "aria-label": inputs }, el("thead", null, el("tr", null, headers)), el("tbody", null, lines))
      ),
    ];
  }
}

/**
 * @param {NonNullable<TeacherComparison["rows"][number][number]>} input
 * @param {TeacherClass} course
 */
function comparedInput({ text, time, failed }, course) {
  return [
    el("span", { class: "note number" }, serverTime(time, course).slice(11)),
    " ",
    el("code", null, text || "↵"),
    failed && [" ", el("span", { class: "badge missing" }, tr("failed", "失败"))],
  ];
}
