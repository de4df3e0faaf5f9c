import { el, fillElement, onLanguage, pageLanguage, setText, tr } from "../base.js";
import { errorText } from "./client.js";
import { courseAssignments } from "./course-assignments.js";
import { courseMap } from "./course-map.js";
import { courseIntroduction, courseNext } from "./course-next.js";
import { coursePractice } from "./course-practice.js";
import { CourseReplay } from "./course-replay.js";
import { courseResults } from "./course-results.js";
import { TutorFiles } from "./files.js";
import { tutorAddress, tutorHeader } from "./header.js";

/** @typedef {import("./client.js").TutorClient} TutorClient */

/** The course page: assignments, an introduction or what to do next, exam results, the lessons and practice. */
export class CoursePage {
  /** @param {TutorClient} client */
  constructor(client) {
    this.client = client;
    this.title = el("h1");
    this.practiceLink = el("a", { href: "#practice", hidden: true });
    this.main = el("main", { class: "course" });
    this.replay = new CourseReplay((node) => client.send("replay", { node }));
    /** True if a returning learner has opened the replay. */
    this.wantsReplay = false;
    /** The data on display, so that a refresh without news keeps the focus and the choices. */
    this.shown = "";
    /** @type {string[]} The kinds of practice with an attempt that can be resumed. */
    this.unfinished = [];
    /** @type {Map<string, CourseAssignment>} By lesson ID: the assignment that its links open. */
    this.assigned = new Map();
    this.timer = 0;
    const files = new TutorFiles(client, null);
    const teacher = client.settings.isTeacher && el("a", { href: "teacher/" });
    const signOut = client.settings.isHosted && el("a", { href: "../../hub/logout" });
    const label = () => {
      setText(this.practiceLink, tr("Practice", "练习"));
      if (teacher) setText(teacher, tr("Teacher's page", "教师页面"));
      if (signOut) setText(signOut, tr("Sign out", "退出登录"));
    };
    const header = tutorHeader(client.settings, this.title, this.practiceLink, teacher, files.button, signOut);
    header.classList.add("course-header");
    document.body.append(header, client.banner, this.main, files.dialog);
    onLanguage(() => {
      label();
      this.load();
    });
    label();
    window.addEventListener("pageshow", () => this.load());
    document.addEventListener("visibilitychange", () => document.hidden || this.load());
  }

  /** @param {string} [track] The track to follow from now on. */
  async load(track) {
    try {
      this.render(await this.client.request("course", { track }));
      const chooser = track && this.main.querySelector(".course-track select");
      if (chooser instanceof HTMLElement) chooser.focus();
      await this.fillVerdicts();
    } catch (error) {
      this.client.show(errorText(error));
    }
  }

  /** Asks for one scenario at a time, because a dry run can take seconds. A new rendering ends the loop. */
  async fillVerdicts() {
    for (const label of this.main.querySelectorAll(".course-verdict:empty")) {
      if (!label.isConnected || !(label instanceof HTMLElement)) return;
      setText(label, (await this.client.request("verdict", { id: label.dataset.id })).text);
    }
  }

  /**
   * Begins a new attempt and goes to it.
   * @param {string} session
   * @param {object} [choice]
   */
  async start(session, choice) {
    try {
      await this.client.request("start", { session, ...choice });
      location.assign(tutorAddress(session));
    } catch (error) {
      this.client.show(errorText(error));
      window.scrollTo(0, 0);
    }
  }

  /**
   * Loads the page again when an assignment opens or closes, by the server's clock, and while one is being graded.
   * @param {CourseData} course
   */
  followSchedule({ assignments, now }) {
    const times = assignments.flatMap(({ opens, due, closes, solutions }) => [opens, due && due + 1, closes && closes + 1, solutions]);
    if (!document.hidden && assignments.some(({ grade }) => grade?.state === "grading")) times.push(now + 10);
    const wait = Math.min(...times.flatMap((time) => (time && time > now ? time - now : [])));
    clearTimeout(this.timer);
    if (wait < 86400) this.timer = setTimeout(() => this.load(), 1000 * wait);
  }

  /** @param {CourseData} course */
  render(course) {
    this.followSchedule(course);
    const text = pageLanguage() + JSON.stringify({ ...course, now: 0 });
    if (text === this.shown) return;
    const isFirst = this.shown === "";
    this.shown = text;
    setText(this.title, course.title);
    document.title = `${course.title} · kubestep`;
    const { progress } = course;
    this.assigned.clear();
    for (const lesson of course.lessons) {
      const work = course.assignments.find(({ session }) => session === lesson.assignment);
      if (work) this.assigned.set(lesson.id, work);
    }
    this.unfinished = course.practice.filter((row) => row.canResume).map((row) => row.session);
    const isNew =
      course.assignments.length + course.brokenAssignments.length === 0 &&
      (!progress || progress.next.every(({ kind }) => kind === "lesson")) &&
      course.lessons.every((lesson) => lesson.state === "new") &&
      course.practice.every((row) => !row.canResume && row.lastPercent === null);
    const notice = tr("Your exam is running. Everything else opens when you submit it.", "考试正在进行，交卷后才能使用其他内容。");
    this.practiceLink.hidden = course.practice.length === 0;
    this.main.replaceChildren();
    this.replay.element.hidden = !isNew && !this.wantsReplay;
    fillElement(this.main, null, [
      course.isExamInProgress && el("p", { class: "course-card course-next" }, notice),
      courseAssignments(this, course),
      progress && (isNew ? courseIntroduction : courseNext)(this, course.lessons, progress),
      progress && courseResults(progress, course.assignments, (topic) => this.startPractice("exam", { topics: [topic] })),
      progress && courseMap(course.lessons, progress, this.assigned),
      coursePractice(this, course.practice),
    ]);
    this.replay.refresh();
    const linked = isFirst && this.main.querySelector(".course-assignment[aria-current] > :last-child");
    if (linked instanceof HTMLElement) linked.focus();
  }

  /**
   * Begins a quiz, an interview, an exam or a sandbox, and asks first if that ends an unfinished one.
   * @param {string} session
   * @param {object} choice
   */
  startPractice(session, choice) {
    const warning = tr("Start a new one? You cannot return to the unfinished one.", "要重新开始吗？之后无法回到未完成的这一次。");
    if (!this.unfinished.includes(session) || confirm(warning)) this.start(session, choice);
  }
}
