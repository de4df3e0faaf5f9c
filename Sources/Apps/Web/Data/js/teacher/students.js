import { el, tr } from "../base.js";
import { gradeText } from "../report/grade.js";
import { reportMatches, reportSorted } from "../report/table.js";
import { labelFor, rowButton, teacherButton, teacherTable } from "./controls.js";
import { filterBar, noStudentsText } from "./filter.js";
import { studentName, studentText } from "./record.js";
import { replayAddress } from "./replay.js";

/** @typedef {import("./assignment.js").AssignmentView} AssignmentView */

/** The live table of an assignment's students. Its order and its filter also apply to the grid. */
export class LiveStudents {
  /** @param {AssignmentView} view */
  constructor(view) {
    this.view = view;
    /** @type {ReportState & {status: string}} */
    this.state = { column: 0, isDescending: false, filter: "", status: "" };
  }

  /** @returns {Record<TeacherStudent["state"] | "stuck", string>} The labels, in the order in which they sort. */
  static statuses() {
    return {
      stuck: tr("Stuck", "卡住"),
      "in-progress": tr("Working", "作答中"),
      new: tr("Not started", "未开始"),
      expired: tr("Out of time", "时间已到"),
      finished: tr("Finished", "已完成"),
    };
  }

  /** @param {TeacherStudent} student */
  static status(student) {
    return student.stuck ? "stuck" : student.state;
  }

  /** @returns {[string, (student: TeacherStudent) => string | number | null][]} The labels and sort keys. */
  static columns() {
    const order = Object.keys(LiveStudents.statuses());
    return [
      [tr("Student", "学生"), ({ id }) => id],
      [tr("Status", "状态"), (student) => order.indexOf(LiveStudents.status(student))],
      [tr("Step", "当前步骤"), ({ state, stepNumber }) => (state === "new" ? null : stepNumber)],
      [tr("Last input", "最近输入"), ({ lastInput }) => lastInput],
      [tr("Time left", "剩余时间"), ({ ends }) => ends],
      [tr("Score", "当前得分"), ({ score, maximum }) => (score === null ? null : score / (maximum || 1))],
      [tr("Attempt", "作答次数"), ({ attempt }) => attempt],
      [tr("Grade", "成绩"), ({ grade }) => grade.percent],
    ];
  }

  /** @param {Partial<LiveStudents["state"]>} change */
  update(change) {
    Object.assign(this.state, change);
    this.view.draw();
  }

  /**
   * The students that pass the filter, in order.
   * @param {TeacherOverview} overview
   */
  shown({ students }) {
    const { column, isDescending, filter, status } = this.state;
    const keyOf = LiveStudents.columns()[column][1];
    const matches = students.filter(
      (student) => reportMatches(studentText(student), filter) && ["", LiveStudents.status(student)].includes(status)
    );
    return reportSorted(matches, keyOf, isDescending);
  }

  /** @param {TeacherOverview} overview */
  filters({ students }) {
    return filterBar(LiveStudents.statuses(), students.map(LiveStudents.status), this.state, (change) => this.update(change));
  }

  /**
   * @param {TeacherOverview} overview
   * @param {TeacherAssignment} assignment
   */
  content(overview, { fields }) {
    const isExam = fields.mode === "exam";
    /** @type {(_: unknown, column: number) => boolean} Only an exam has a clock. */
    const isShown = (_, column) => isExam || column !== 4;
    const labels = [...LiveStudents.columns().map(([label]) => label), tr("Actions", "操作")];
    const headers = labels.map((label, column) => {
      const order = column === this.state.column && (this.state.isDescending ? "descending" : "ascending");
      const sort = () => this.update({ column, isDescending: column === this.state.column && !this.state.isDescending });
      const title = column < labels.length - 1 ? teacherButton(`sort ${column}`, label, sort) : label;
      return el("th", { scope: "col", "aria-sort": order || null }, title);
    });
    const rows = this.shown(overview).map((student) => ({
      key: student.id,
      kind: LiveStudents.status(student),
      cells: [...this.cells(student, overview.now), this.actions(student)].filter(isShown),
    }));
    return [
      this.filters(overview),
      el(
        "section",
        { id: "live", class: "card", "data-key": "live" },
        rows.length > 0 ? teacherTable(tr("Students", "学生"), labels.filter(isShown), rows, headers.filter(isShown)) : noStudentsText(overview.students)
      ),
      el(
        "footer",
        null,
        tr(
          "Updated every 5 seconds. The score is the latest attempt's, as recorded. The grade is what counts; select it to see why.",
          "每 5 秒更新一次。“当前得分”取自最近一次作答的记录，最终以“成绩”为准，点击成绩可查看原因。"
        ),
        isExam && tr(" An exam is scored when it is submitted.", "考试交卷后才有得分。")
      ),
    ];
  }

  /**
   * @param {TeacherStudent} student
   * @param {number} now
   * @returns {Child[]}
   */
  cells(student, now) {
    const { id, grade, remark, stuck, step, stepNumber, stepCount, lastInput, ends, score, maximum, attempt, attempts } = student;
    const status = LiveStudents.status(student);
    return [
      [studentName(student), remark && el("div", { class: "note" }, remark)],
      [el("span", { class: `badge ${status}` }, LiveStudents.statuses()[status]), stuck && el("div", { class: "note" }, stuck)],
      step ? [el("span", { class: "note" }, `${stepNumber}/${stepCount} `), step] : null,
      lastInput !== null && el("span", { class: "number" }, timeAgo(now - lastInput)),
      ends !== null && el("span", { role: "timer", "data-ends": ends, class: ends - now <= 300 && "is-low" }, this.view.timeLeft(ends)),
      score !== null && `${score}/${maximum}`,
      attempts === null ? attempt || null : `${attempt}/${attempts}`,
      teacherButton("grade", gradeText(grade), () => this.view.decide(id), { class: `grade ${grade.state}`, title: grade.reason, ...labelFor(gradeText(grade), id) }),
    ];
  }

  /**
   * @param {TeacherStudent} student
   * @returns {Child}
   */
  actions({ id, state, attempts }) {
    const { accommodations } = this.view;
    const replay = tr("Replay", "回放");
    const hasEnded = state === "finished" || state === "expired";
    return el(
      "div",
      { class: "row actions" },
      accommodations.canExtend() && rowButton("extend", tr("Extend", "延时"), id, () => accommodations.extend(id)),
      attempts !== null && rowButton("grant", tr("Add attempt", "增加次数"), id, () => accommodations.grant(id)),
      accommodations.isExam() && hasEnded && rowButton("resume", tr("Reopen exam", "重新开放考试"), id, () => accommodations.resume(id)),
      state !== "new" && el("a", { class: "button", href: replayAddress(this.view.id, id), target: "_blank", ...labelFor(replay, id) }, replay)
    );
  }
}

/** @param {number} seconds */
function timeAgo(seconds) {
  if (seconds < 60) return tr("just now", "刚刚");
  const minutes = Math.floor(seconds / 60);
  if (minutes < 120) return tr(`${minutes} min ago`, `${minutes} 分钟前`);
  const [hours, days] = [Math.floor(minutes / 60), Math.floor(minutes / 1440)];
  return days < 2 ? tr(`${hours} hours ago`, `${hours} 小时前`) : tr(`${days} days ago`, `${days} 天前`);
}
