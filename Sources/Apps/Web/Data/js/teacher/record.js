import { el, tr } from "../base.js";
import { gradeText } from "../report/grade.js";
import { labelFor, serverTime, zoneAt } from "./controls.js";
import { replayAddress } from "./replay.js";

/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/** @param {TeacherPerson} student */
export function studentText({ id, name }) {
  return name ? tr(`${name} (${id})`, `${name}（${id}）`) : id;
}

/** @param {TeacherPerson} student */
export function studentName({ id, name }) {
  return [el("bdi", null, name || id), name && el("div", { class: "note" }, el("bdi", null, id))];
}

/** @param {TeacherGrade} grade */
export function gradeBadge(grade) {
  return el("span", { class: `badge ${grade.state}` }, gradeText(grade));
}

/** @param {TeacherGrade} grade A comment alone decides nothing. */
export function hasDecision({ decision }) {
  return decision !== null && (decision.percent !== null || decision.accept.length > 0 || decision.excused === true);
}

/**
 * Every attempt, as a link to its replay.
 * @param {TeacherView} view
 * @param {string} assignment
 * @param {TeacherGraded} student
 */
export function attemptLinks({ course }, assignment, { id, grade }) {
  const items = grade.attempts.map(({ score, started, isLate }, index) => {
    const number = index + 1;
    const time = course && `${serverTime(started, course)} UTC${zoneAt(started, course)}`;
    const link = { href: replayAddress(assignment, id, number), target: "_blank", title: tr(`Replay. Started ${time}`, `回放。开始于 ${time}`) };
    const facts = [score, isLate && tr("late", "迟交"), grade.attempts.length > 1 && number === grade.attempt && tr("counts", "计分")];
    const label = tr(`Attempt ${number}`, `第 ${number} 次`);
    return el("li", null, el("a", { ...link, ...labelFor(label, id) }, label), facts.map((fact) => fact && ` · ${fact}`));
  });
  return items.length > 0 && el("ul", { class: "attempts" }, items);
}
