import { el, fillElement, pageLanguage, tr } from "../base.js";
import { SCORECARDS, isMissed, plainWords } from "../prose/scorecard.js";
import { tutorButton } from "./base.js";
import { errorText } from "./client.js";
import { solutionsNote } from "./course-assignments.js";
import { savePageButton } from "./save-page.js";
import { studyAddress } from "./study.js";
import { tutorAddress } from "./header.js";

/** @typedef {import("./session.js").SessionPage} SessionPage */

/** Adds the buttons to a session's result card, and the checkboxes to an interview's key points. */
export class TutorResults {
  /** @param {SessionPage} page */
  constructor(page) {
    this.page = page;
    /** @type {Element | undefined} The card that has buttons or checkboxes. */
    this.active = undefined;
    this.language = pageLanguage();
    /** @type {HTMLInputElement[]} */
    this.boxes = [];
    /** The step that a Study button asked for. */
    this.wantedStep = new URLSearchParams(location.search).get("step");
    if (this.wantedStep) history.replaceState(null, "", location.search.replace(/&step=[^&]*/, ""));
    page.prompt.field.addEventListener("input", () => this.followPrompt());
  }

  /** @param {TutorState} state */
  update(state) {
    this.visitWantedStep(state);
    const cards = [...this.page.log.element.querySelectorAll(".scorecard, .key-points")];
    // A finished lesson repeats its result after each Enter and each visit.
    for (const old of cards.slice(0, -1)) if (old.matches(".scorecard")) old.remove();
    const element = cards[cards.length - 1];
    const block = element && SCORECARDS.get(element);
    const isActive = block && (block.of !== "keyPoints" || block.card.id === state.prompt);
    const active = isActive ? element : undefined;
    if (active === this.active && this.language === pageLanguage()) return;
    if (this.active) for (const control of this.active.querySelectorAll(".key-points > p, label > input")) control.remove();
    [this.active, this.language, this.boxes] = [active, pageLanguage(), []];
    if (!active || !block) return;
    if (block.of === "keyPoints") return this.addCheckboxes(active, block.card);
    if (state.isOver) {
      // The picture belongs to the last question.
      this.page.wantsPicture = false;
      this.page.label();
    }
    this.page.client.request("course").then(
      (course) => this.addButtons(active, block, course),
      (error) => this.page.client.show(errorText(error))
    );
  }

  /** @param {TutorState} state The learner may have studied beyond that step before. */
  visitWantedStep({ controls, isStudy }) {
    const step = this.wantedStep && controls.steps.find(({ id }) => id === this.wantedStep);
    this.wantedStep = null;
    if (step && isStudy && (step.line || step.outcome !== "open")) setTimeout(() => this.page.restart());
    else if (step && step.line) setTimeout(() => this.page.enter(step.line));
  }

  /**
   * @param {Element} element
   * @param {Scorecard} card
   */
  addCheckboxes(element, card) {
    const { prompt, buttons } = this.page;
    const line = () => this.boxes.flatMap((box, index) => (box.checked ? index + 1 : [])).join(" ");
    this.boxes = [...element.querySelectorAll("label")].map((label, index) => {
      // An empty line would accept the points that the tutor has recognized.
      const onchange = () => prompt.setValue(line() || (card.score > 0 ? "none" : ""));
      const box = el("input", { type: "checkbox", checked: card.rows[index].score > 0, onchange });
      label.prepend(box);
      return box;
    });
    const submit = () => {
      buttons.press(line() || "none");
      prompt.setValue("");
      this.page.focusInput();
    };
    const advice = tr("Select the points that your answer made.", "请勾选你的回答中说到的要点。");
    const button = tutorButton(tr("Submit my points", "提交自评"), submit, { class: "primary" });
    element.append(el("p", null, el("span", { class: "prose-note" }, advice), button));
    this.followPrompt();
  }

  /** Checks the boxes whose numbers are at the prompt. */
  followPrompt() {
    const text = this.page.prompt.field.value;
    const numbers = text.split(/[ ,]+/).map(Number);
    this.boxes.forEach((box, index) => {
      if (/^[\d ,]*$/.test(text)) box.checked = text ? numbers.includes(index + 1) : box.defaultChecked;
    });
  }

  /**
   * @param {Element} element
   * @param {ProseScorecard} block
   * @param {CourseData} course
   */
  addButtons(element, { of, card }, course) {
    const rows = [...card.domains, ...card.rows];
    const canVisit = !(this.page.state && this.page.state.isOver);
    element.querySelectorAll(".scorecard-study").forEach((slot, index) => {
      const row = rows[index];
      fillElement(emptied(slot), null, [isMissed(row) && (of === "lesson" ? canVisit && this.revisit(row) : studyLink(row, course, this.page.key))]);
      const list = slot.nextElementSibling;
      if (list && row.links) fillElement(emptied(list), null, row.links.map((link) => stepLink(link, course, this.page.key)));
    });
    const actions = of === "lesson" ? this.lessonActions(card, course) : this.practiceActions(of, card, course);
    const slot = /** @type {Element} */ (element.querySelector(".scorecard-actions"));
    fillElement(emptied(slot), null, actions);
    const { client, key } = this.page;
    if (!course.assignments.some(({ session, solutions }) => session === key && solutions)) {
      const save = savePageButton(client, key, (problem) => (problem ? client.show(problem) : client.clear()));
      slot.insertBefore(save, slot.querySelector(".prose-note"));
    }
    if (slot.firstElementChild) slot.firstElementChild.classList.add("primary");
  }

  /** @param {Scorecard} step */
  revisit({ id, title }) {
    const label = tr(`Retry step ${id}: ${plainWords(title)}`, `重做第 ${id} 步：${plainWords(title)}`);
    const press = () => this.page.buttons.press(`visit ${id}`);
    return tutorButton(tr("Retry", "重做"), press, { title: `visit ${id}`, "aria-label": label });
  }

  /**
   * @param {Scorecard} card
   * @param {CourseData} course
   * @returns {Child[]}
   */
  lessonActions(card, course) {
    const { key, state } = this.page;
    const assignment = course.assignments.find(({ session }) => session === key);
    const offer = state && state.controls.actions.find(({ line }) => line.startsWith("open "));
    const next = offer && course.lessons.find(({ session }) => session === `lesson/${offer.line.slice(5)}`);
    const goOn = next && linkButton(tr(`Next: ${next.title}`, `下一课：${next.title}`), tutorAddress(next.session));
    const retry =
      (!assignment || assignment.canRestart) &&
      card.score < card.maximum &&
      tutorButton(tr("Retry the lesson", "重学本课"), () => this.page.restart());
    const quiz =
      !assignment &&
      course.practice.some(({ session }) => session === "quiz") &&
      tutorButton(tr("Take a quiz", "做个测验"), () => this.start("quiz", { topics: [card.id] }, course));
    const attempts =
      assignment &&
      assignment.attempts !== undefined &&
      el(
        "span",
        { class: "prose-note" },
        tr(`Attempt ${assignment.attempt} of ${assignment.attempts}`, `第 ${assignment.attempt} 次作答，共 ${assignment.attempts} 次机会`)
      );
    const leave = !goOn && linkButton(tr("Course page", "课程页面"), "./");
    return card.hasPassed ? [goOn, leave, quiz, retry, attempts] : [retry, goOn, leave, attempts];
  }

  /**
   * Retries of an assigned quiz or exam are practice sessions, which wait for its solutions.
   * @param {string} kind
   * @param {Scorecard} card
   * @param {CourseData} course
   * @returns {Child[]}
   */
  practiceActions(kind, card, course) {
    const { key } = this.page;
    const missed = card.rows.filter(isMissed);
    const count = missed.length;
    /** @param {string} label @param {Scorecard[]} rows */
    const retry = (label, rows) =>
      tutorButton(label, () => this.start(kind, { retry: key, topics: rows.map(({ id }) => id) }, course));
    const lesson = course.lessons.find(({ isNext }) => isNext);
    const next = lesson && linkButton(tr(`Next: ${lesson.title}`, `下一课：${lesson.title}`), tutorAddress(lesson.session));
    const isPartial = count > 0 && count < card.rows.length;
    const work = course.assignments.find(({ session }) => session === key);
    if (work && work.solutions) {
      return [linkButton(tr("Course page", "课程页面"), "./"), el("span", { class: "prose-note" }, solutionsNote(work))];
    }
    const some = isPartial && retry(tr(`Retry the ${count} missed`, `重做未掌握的 ${count} 题`), missed);
    const all = retry(tr("Retry all", "全部重做"), card.rows);
    const note =
      key.startsWith("assignment/") &&
      el("span", { class: "prose-note" }, tr("A retry is practice. It does not change this grade.", "重做只是练习，不会改变本次成绩。"));
    return count > 0 ? [some, all, next, note] : [next, all, note];
  }

  /**
   * Begins a practice session and goes to it.
   * @param {string} session
   * @param {object} choice
   * @param {CourseData} course
   */
  async start(session, choice, course) {
    const isUnfinished = course.practice.some((row) => row.session === session && row.canResume);
    const warning = tr("Start a new one? You cannot return to the unfinished one.", "要重新开始吗？之后无法回到未完成的这一次。");
    if (isUnfinished && !confirm(warning)) return;
    try {
      await this.page.client.request("start", { ...this.page.requestFields(), session, ...choice });
      location.assign(tutorAddress(session));
    } catch (error) {
      this.page.client.show(errorText(error));
    }
  }
}

/**
 * A study link that shows its step's title.
 * @param {Scorecard} step
 * @param {CourseData} course
 * @param {string} origin
 */
function stepLink(step, course, origin) {
  const button = studyLink(step, course, origin);
  return button && el("a", { href: button.href }, plainWords(step.title));
}

/** @param {Element} element */
function emptied(element) {
  element.replaceChildren();
  return element;
}

/**
 * @param {string} label
 * @param {string} href
 * @param {Attributes} [attributes]
 */
function linkButton(label, href, attributes) {
  return el("a", { class: "button", href, ...attributes }, label);
}

/**
 * @param {Scorecard} row
 * @param {CourseData} course
 * @param {string} origin
 */
function studyLink(row, course, origin) {
  const lesson = course.lessons.find(({ session }) => session === `lesson/${row.lesson}`);
  if (!lesson) return null;
  const name = tr(`Study: ${lesson.title}`, `学习：${lesson.title}`);
  const address = row.step ? studyAddress(`${row.lesson}@${row.step}`, origin) : tutorAddress(lesson.session);
  return linkButton(tr("Study", "学习"), address, { title: name, "aria-label": name });
}
