import { el, setText, tr } from "../base.js";
import { clockText } from "../tutor/base.js";
import { Accommodations } from "./accommodations.js";
import { assignmentButtons } from "./actions.js";
import { problemText, zoneText } from "./controls.js";
import { decideGrade } from "./decisions.js";
import { unknownAssignment } from "./form.js";
import { AssignmentGrades } from "./grades.js";
import { assignmentTitle, assignmentWork, changeLog, fileProblems, phaseBadge, scheduleTexts } from "./list.js";
import { studentText } from "./record.js";
import { similarRuns } from "./similar.js";
import { liveSteps } from "./steps.js";
import { LiveStudents } from "./students.js";
import { TeacherView } from "./teacher.js";
import { Worksheet } from "./worksheet.js";

/** @typedef {import("./client.js").TeacherClient} TeacherClient */

/** One assignment, with the data that its tabs share. */
export class AssignmentView extends TeacherView {
  /**
   * @param {TeacherClient} client
   * @param {string} id
   */
  constructor(client, id) {
    super(client);
    this.id = id;
    /** @type {TeacherOverview | null} */
    this.overview = null;
    /** The server's clock minus the browser's, in seconds. */
    this.skew = 0;
    this.students = new LiveStudents(this);
    this.grades = new AssignmentGrades(this);
    this.worksheet = new Worksheet(this);
    this.accommodations = new Accommodations(this);
    setInterval(() => this.tick(), 1000);
  }

  async load() {
    const [course, overview] = await Promise.all([
      this.client.ask("assignments", {}),
      this.client.ask("overview", { id: this.id }),
    ]);
    return { course, overview, skew: overview.now - Date.now() / 1000 };
  }

  assignment() {
    return this.assignmentWith(this.id);
  }

  title() {
    const assignment = this.assignment();
    return assignment ? assignmentTitle(assignment) : this.id;
  }

  /** @param {number} ends */
  timeLeft(ends) {
    return clockText(Math.max(0, Math.ceil(ends - this.skew - Date.now() / 1000)));
  }

  tick() {
    for (const clock of this.main.querySelectorAll("[data-ends]")) {
      setText(clock, this.timeLeft(Number(clock.getAttribute("data-ends"))));
    }
  }

  grading() {
    return this.overview && this.overview.grading;
  }

  /** @param {string} learner */
  student(learner) {
    return this.overview?.students.find(({ id }) => id === learner);
  }

  /** @param {string} learner */
  nameOf(learner) {
    return studentText(this.student(learner) || { id: learner, name: "" });
  }

  /** @param {string} learner */
  decide(learner) {
    decideGrade(this, this.id, () => this.student(learner));
  }

  /** @param {string} text */
  didChange(text) {
    this.worksheet.fill();
    return super.didChange(text);
  }

  tabs() {
    const pairs = this.overview?.similar.length;
    return {
      students: tr("Students", "学生"),
      steps: tr("Steps", "各步骤情况"),
      grades: tr("Grades", "成绩"),
      accommodations: tr("Accommodations", "特殊安排"),
      similar: tr("Similar runs", "相似作答") + (pairs ? tr(` (${pairs})`, `（${pairs}）`) : ""),
      log: tr("Change log", "更改记录"),
    };
  }

  /**
   * @param {TeacherClass} course
   * @returns {Child}
   */
  content(course) {
    const [assignment, overview] = [this.assignment(), this.overview];
    if (!assignment || !overview) return problemText(unknownAssignment(this.id));
    const changes = course.changes.filter((change) => change.assignment === this.id);
    const times = scheduleTexts(assignment);
    return [
      el(
        "div",
        { class: "row toolbar" },
        phaseBadge(assignment),
        el(
          "div",
          { class: "facts" },
          assignmentWork(assignment, course),
          times.length > 0 && el("div", { class: "note", title: zoneText(course) }, [...times, tr("class time", "班级时间")].join(" · "))
        ),
        assignmentButtons(this, assignment)
      ),
      fileProblems([assignment], course),
      this.tabbed({
        students: () => this.students.content(overview, assignment),
        steps: () => liveSteps(this, overview),
        grades: () => [this.grades.content(overview), this.worksheet.content()],
        accommodations: () => this.accommodations.content(overview),
        similar: () => similarRuns(this, overview),
        log: () => changeLog(changes, course),
      }),
    ];
  }
}
