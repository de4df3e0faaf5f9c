import { el, tr } from "../base.js";

/** @returns {Record<StudentGrade["state"], string>} */
export function gradeStates() {
  return {
    held: tr("Held", "待决定"),
    missing: tr("Missing", "未提交"),
    grading: tr("Grading", "评分中"),
    "in-progress": tr("In progress", "进行中"),
    "not-started": tr("Not started", "未开始"),
    final: tr("Final", "已确定"),
    excused: tr("Excused", "免做"),
  };
}

/**
 * The percentage of a final grade, or else its state.
 * @param {StudentGrade} grade
 */
export function gradeText({ state, percent }) {
  return percent === null ? gradeStates()[state] : `${percent}%`;
}

/** @param {StudentGrade} grade */
export function gradeReason({ reason, comment }) {
  return [el("div", null, reason), comment !== "" && el("div", { class: "grade-comment" }, tr("Comment: ", "评语："), el("bdi", null, comment))];
}
