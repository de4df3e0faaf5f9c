import { tr } from "../base.js";
import { reteachingCard } from "../report/reteach.js";
import { workingText } from "./controls.js";
import { Gradebook } from "./gradebook.js";
import { gradingStatus, isGrading } from "./grading.js";
import { assignmentList } from "./list.js";
import { ClassRoster } from "./roster.js";
import { TeacherView } from "./teacher.js";

/** @typedef {import("./client.js").TeacherClient} TeacherClient */

/** The first view, with a tab each for the assignments, the gradebook, what to reteach and the roster. */
export class ClassView extends TeacherView {
  /** @param {TeacherClient} client */
  constructor(client) {
    super(client);
    /** @type {TeacherGradebook | null} */
    this.book = null;
    /** @type {TeacherReteaching | null} */
    this.reteaching = null;
    this.gradebook = new Gradebook(this);
    this.roster = new ClassRoster(this);
  }

  tabs() {
    return { assignments: tr("Assignments", "作业"), gradebook: tr("Gradebook", "成绩册"), reteach: tr("Reteach", "重讲"), roster: tr("Roster", "学生名单") };
  }

  title() {
    return tr("Your class", "我的班级");
  }

  parent() {
    return ["../", tr("Course", "课程")];
  }

  isLive() {
    return !["gradebook", "reteach"].includes(this.tab()) || isGrading(this.grading());
  }

  grading() {
    return (this.book || this.reteaching)?.grading ?? null;
  }

  /** @returns {Promise<object>} */
  async load() {
    const needsBook = this.tab() === "gradebook" || this.gradebook.job.isBusy;
    const [course, book, reteaching] = await Promise.all([
      this.client.ask("assignments", {}),
      needsBook ? this.client.ask("gradebook", {}) : null,
      this.tab() === "reteach" ? this.client.ask("reteach", {}) : null,
    ]);
    return { course, book, reteaching };
  }

  /**
   * @param {TeacherClass} course
   * @returns {Child}
   */
  content(course) {
    return this.tabbed({
      assignments: () => assignmentList(this, course),
      gradebook: () => (this.book ? this.gradebook.content(this.book) : !this.problem && workingText(this.waitingText())),
      reteach: () =>
        this.reteaching ? [gradingStatus(this, this.reteaching.grading), reteachingCard(this.reteaching.rows)] : !this.problem && workingText(this.waitingText()),
      roster: () => this.roster.content(course),
    });
  }
}
