import { el, onLanguage, pageSwitches, setText, tr } from "../base.js";
import { errorText } from "../tutor/client.js";
import { problemText, teacherButton, workingText } from "./controls.js";
import { isGrading } from "./grading.js";
import { patchChildren } from "./patch.js";

/** @typedef {import("./client.js").TeacherClient} TeacherClient */

/** @param {Record<string, string> | string[][]} query */
export function teacherAddress(query) {
  return `?${new URLSearchParams(query)}`;
}

/** The frame of every view. A subclass loads its data in `load`, and describes the page in `content`. */
export class TeacherView {
  /** @param {TeacherClient} client */
  constructor(client) {
    this.client = client;
    /** @type {TeacherClass | null} */
    this.course = null;
    /** Why the latest load failed. */
    this.problem = "";
    this.loads = 0;
    this.latestLoad = Promise.resolve();
    this.pollTimer = 0;
    this.heading = el("div");
    this.account = el("div", { class: "row" });
    this.main = el("main");
    this.status = el("div", { class: "teacher-status", role: "status" });
    this.statusTimer = 0;
  }

  start() {
    document.body.append(this.client.banner, el("header", null, this.heading, el("div", { class: "row" }, this.account, pageSwitches())), this.main, this.status);
    onLanguage(() => this.show());
    window.addEventListener("hashchange", () => this.show());
    document.addEventListener("visibilitychange", () => this.poll());
    this.show();
  }

  show() {
    this.draw();
    this.refresh();
  }

  poll() {
    if (!document.hidden && this.isLive()) this.refresh();
  }

  /** True if the view reloads its data while it is visible. */
  isLive() {
    return true;
  }

  /** @returns {Promise<object>} The view's new properties. */
  async load() {
    return { course: await this.client.ask("assignments", {}) };
  }

  /** Resolves once the view has data from after this call. */
  refresh() {
    clearTimeout(this.pollTimer);
    this.latestLoad = this.update(++this.loads);
    return this.latestLoad;
  }

  /**
   * @param {number} number
   * @returns {Promise<void>}
   */
  async update(number) {
    const state = await this.load().catch((error) => ({ problem: errorText(error) }));
    // A slow response must not replace a later one.
    if (number !== this.loads) return this.latestLoad;
    Object.assign(this, { problem: "" }, state);
    this.pollTimer = setTimeout(() => this.poll(), isGrading(this.grading()) ? 2000 : 5000);
    return this.draw();
  }

  /** @returns {TeacherGrading | null} */
  grading() {
    return null;
  }

  /** @param {string | null} id */
  assignmentWith(id) {
    return this.course?.assignments.find(({ fields }) => fields.id === id);
  }

  /** @returns {Record<string, string>} The labels of the view's tabs, by their fragment in the address. */
  tabs() {
    return {};
  }

  tab() {
    const names = Object.keys(this.tabs());
    return names.find((name) => location.hash === `#${name}`) || names[0];
  }

  /** @param {Record<string, () => Child>} contents By tab. */
  tabbed(contents) {
    const current = this.tab();
    const buttons = Object.entries(this.tabs()).map(([tab, label]) => {
      const choose = () => {
        history.replaceState(null, "", `#${tab}`);
        this.show();
      };
      return teacherButton(tab, label, choose, { "aria-pressed": tab === current });
    });
    return [
      el("nav", { class: "teacher-tabs", "aria-label": tr("Views", "视图") }, buttons),
      el("div", { class: "teacher-panel", "data-key": current }, contents[current]()),
    ];
  }

  title() {
    return tr("Assignments", "作业");
  }

  /** The address and the label of the link above the title. */
  parent() {
    return ["./", tr("Assignments", "作业列表")];
  }

  /**
   * @param {TeacherClass} course
   * @returns {Child}
   */
  content(course) { // eslint-disable-line no-unused-vars
    return null;
  }

  waitingText() {
    return tr("Loading…", "正在加载…");
  }

  draw() {
    const [href, label] = this.parent();
    document.title = `${this.title()} · kubestep`;
    patchChildren(this.heading, el("a", { href }, `← ${label}`), el("h1", null, this.title()));
    const { learner, isHosted } = this.client.settings;
    patchChildren(
      this.account,
      learner && el("bdi", { class: "tutor-learner" }, learner),
      isHosted && el("a", { href: "../../../hub/logout" }, tr("Sign out", "退出登录"))
    );
    patchChildren(
      this.main,
      problemText(this.problem),
      this.course ? this.content(this.course) : !this.problem && workingText(this.waitingText())
    );
  }

  /**
   * Confirms a stored change, and shows its effect.
   * @param {string} text
   */
  didChange(text) {
    setText(this.status, text);
    clearTimeout(this.statusTimer);
    this.statusTimer = setTimeout(() => setText(this.status, ""), 8000);
    return this.refresh();
  }
}
