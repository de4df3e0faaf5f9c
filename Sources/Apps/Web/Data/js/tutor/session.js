import { el, onLanguage, pageLanguage, setLanguage, setText, tr } from "../base.js";
import { brand } from "../brand.js";
import { TutorStorage, clockText, isTouchScreen, tutorButton, tutorPause } from "./base.js";
import { errorText } from "./client.js";
import { TutorCommands } from "./commands.js";
import { TutorButtons } from "./controls.js";
import { PaneDivider } from "./divider.js";
import { TutorEditor } from "./editor.js";
import { TextFigures } from "./figures.js";
import { TutorFiles } from "./files.js";
import { TutorLog } from "./log.js";
import { TutorPrompt } from "./prompt.js";
import { RUNNING_PAUSE, TutorQueue } from "./queue.js";
import { TutorRecipes } from "./recipes.js";
import { TutorResults } from "./results.js";
import { TutorSource } from "./source.js";
import { TutorSteps } from "./steps.js";
import { StudyNotice } from "./study.js";
import { PinnedTask } from "./task.js";
import { headerEnd, restartWarning, tutorAddress } from "./header.js";
import { TutorViewer, tutorSeparatePicture } from "./viewer.js";
import { ViewSwitch, skipLink, tutorMenu } from "./views.js";

/** @typedef {import("./client.js").TutorClient} TutorClient */

/** A lesson, quiz, interview, exam or sandbox. It shows the server's state and decides nothing itself. */
export class SessionPage {
  /**
   * @param {TutorClient} client
   * @param {string} key
   */
  constructor(client, key) {
    this.client = client;
    this.key = key;
    /** @type {TutorState | null} */
    this.state = null;
    /** @type {TutorViewer | null} */
    this.viewer = null;
    /** @type {number | null} When an exam ends, by `Date.now`. */
    this.deadline = null;
    this.lastResponse = Date.now();
    this.lastInput = 0;
    this.isRefreshing = false;
    /** True if the response that is on its way may be older than the news that asked for another. */
    this.needsRefresh = false;
    /** True until the session has followed the language switch, which waits for a command or an editor. */
    this.needsLanguage = false;
    this.wantsPicture = true;

    const storage = new TutorStorage("sessionStorage", `${location.pathname}:${key}`);
    this.queue = new TutorQueue(this, storage);
    this.source = new TutorSource(client, key, () => this.refresh("state"));
    /** @type {TutorEditor} */
    this.editor = new TutorEditor(this, storage);
    /** @type {TutorLog} */
    this.log = new TutorLog(
      (letter) => this.buttons.choose(letter),
      (isUnread) => (this.panes.dataset.unread = String(isUnread)),
      () => {
        this.views.choose("side");
        this.views.sideButton.focus();
      }
    );
    this.task = new PinnedTask(this.log, storage);
    /** @type {TutorPrompt} */
    this.prompt = new TutorPrompt(storage, {
      enter: (text, kind) => this.enter(text, kind),
      interrupt: () => this.interrupt(),
      complete: (text) => client.send("complete", { ...this.requestFields(), text }).catch(() => []),
      onEdit: () => {
        this.buttons.followPrompt();
        this.showStatus();
      },
      scroll: (direction) => this.log.turnPage(direction),
    });
    /** @type {TutorButtons} */
    this.buttons = new TutorButtons(this.log, this.prompt, (line) => this.reply(line) || this.queue.inputs.length || this.enter(line));
    this.steps = new TutorSteps(this.buttons.press);
    this.study = new StudyNotice(key);
    this.results = new TutorResults(this);
    this.recipes = new TutorRecipes(this, storage);

    this.back = el("a", { class: "tutor-back", href: "./" });
    this.title = el("h1");
    this.clock = el("span", { class: "tutor-clock", role: "timer", hidden: true });
    this.status = el("p", { class: "tutor-status" });
    this.unsent = el("pre", { class: "tutor-unsent" });
    this.picture = el("section", { hidden: true });
    this.pictureButton = tutorButton("", () => this.togglePicture(), { class: "quiet tutor-wide-only", hidden: true });
    this.enlargeButton = tutorButton("", () => this.toggleSize(), { class: "quiet tutor-enlarge", hidden: true });
    this.restartButton = tutorButton("", () => this.restart(), { class: "quiet", hidden: !key.startsWith("lesson/") });
    this.panes = el("main", { class: "tutor-panes" });
    this.divider = new PaneDivider(this.panes);
    this.views = new ViewSwitch(this.panes, () => this.showSide());
    this.divider.stacked.addEventListener("change", () => this.showSide());
    this.commands = new TutorCommands(this.panes, this.prompt, (line, interrupts) => {
      if (interrupts && !this.interrupt()) this.enter("", "interrupt");
      this.enter(line);
    });
    this.figures = new TextFigures(this);
    this.layOut();

    this.otherTabs = new BroadcastChannel(`kubestep:${location.pathname}:${key}`);
    this.otherTabs.onmessage = () => document.hidden || this.refresh("state");
    window.addEventListener("focus", () => this.refresh("state"));
    document.addEventListener("visibilitychange", () => document.hidden || this.refresh("state"));
    window.addEventListener("pageshow", () => this.refresh("open"));
    // Leaving for the course page stops a practice exam's clock.
    this.back.addEventListener("click", () => key === "exam" && client.send("close", {}, true).catch(() => {}));
    onLanguage(() => {
      this.label();
      this.needsLanguage = this.state !== null && this.state.language !== pageLanguage();
      this.followLanguage();
    });
    setInterval(() => {
      this.tick();
      this.showUnsent();
    }, 500);
    this.label();
  }

  layOut() {
    const { client, buttons, prompt } = this;
    const files = new TutorFiles(client, this.key);
    const dock = el(
      "div",
      { class: "tutor-dock" },
      [this.recipes.element, buttons.checklist, buttons.letters, buttons.actions],
      [this.status, this.unsent, prompt.completions, prompt.element]
    );
    this.panes.append(
      el("div", { class: "tutor-work" }, this.study.element, this.steps.element, this.log.element, this.log.more, dock),
      this.divider.element,
      el("div", { class: "tutor-side" }, this.picture, buttons.tasks, this.editor.element)
    );
    const tools = [this.restartButton, this.enlargeButton, this.pictureButton, files.button];
    const menu = tutorMenu(tools, headerEnd(client.settings));
    document.body.classList.add("tutor-session");
    document.body.append(
      skipLink(() => (prompt.element.hidden ? this.log.element : prompt.field).focus()),
      el("header", { class: "tutor-header" }, brand(), this.back, this.title, this.clock, this.views.element, menu),
      client.banner,
      this.panes,
      files.dialog
    );
    // A checklist that has to scroll is a tab stop.
    const { checklist } = buttons;
    new ResizeObserver(() => (checklist.tabIndex = checklist.scrollHeight > checklist.clientHeight ? 0 : -1)).observe(checklist);
    prompt.resize();
    this.focusInput();
    // After a click, Enter must not press the same button again.
    document.addEventListener("click", ({ detail, target }) => {
      const buttons = ":is(.tutor-header, .tutor-work) button:not(.tutor-menu-button), .tutor-task summary";
      const isButton = target instanceof Element && target.closest(buttons);
      if (detail > 0 && isButton && !files.dialog.open) this.focusInput();
    });
    files.dialog.addEventListener("close", () => this.focusInput());
    this.log.element.addEventListener("keydown", (event) => event.target === this.log.element && prompt.adopt(event));
  }

  focusInput() {
    if (!isTouchScreen()) this.prompt.field.focus();
  }

  followLanguage() {
    if (!this.needsLanguage || this.queue.isSending || !this.state) return;
    if (this.state.editor || this.state.question || this.state.outcome === "running") return;
    this.needsLanguage = false;
    this.refresh("open");
  }

  label() {
    this.back.replaceChildren("← ", el("span", null, tr("Course", "课程")));
    setText(this.restartButton, tr("Start over", "从头开始"));
    setText(this.pictureButton, this.wantsPicture ? tr("Hide the picture", "隐藏图示") : tr("Show the picture", "显示图示"));
    const isLarge = this.panes.classList.contains("is-enlarged");
    setText(this.enlargeButton, isLarge ? tr("Shrink", "缩小") : tr("Enlarge", "放大"));
    this.picture.setAttribute("aria-label", tr("Picture", "图示"));
    this.log.element.setAttribute("aria-label", tr("Text and output", "正文和输出"));
    this.showStatus();
  }

  /** What every request says about this page, so that the response holds only what is new. */
  requestFields() {
    const { epoch, revision } = this.state || { epoch: "", revision: 0 };
    return { session: this.key, epoch, revision, frame: this.source.latest(), columns: this.log.columns() };
  }

  /** @param {"open" | "state"} action "open" also switches the session to the page's language. */
  async refresh(action) {
    this.needsRefresh = action === "state" && this.isRefreshing;
    if (action === "state" && (this.isRefreshing || this.queue.isSending || !this.state)) return;
    this.isRefreshing = true;
    try {
      let state;
      do {
        if (state) await tutorPause(RUNNING_PAUSE);
        this.needsRefresh = false;
        state = await this.client.request(action, this.requestFields());
        if (state.go) {
          this.redirect(state.go);
          return;
        }
        this.show(state);
      } while ((state.outcome === "running" || this.needsRefresh) && !this.queue.isSending);
      this.queue.send();
    } catch (error) {
      this.lastResponse = Date.now();
      if (!this.state) this.prompt.element.hidden = true;
      const retry = () => {
        this.client.clear();
        this.refresh("open");
      };
      if (!this.queue.isBlocked) this.client.show(errorText(error), tutorButton(tr("Try again", "重试"), retry));
    }
    this.isRefreshing = false;
    this.markBusy();
  }

  /** @param {string} key The assignment that takes this lesson's place. */
  redirect(key) {
    const step = this.results.wantedStep || this.key.split("@")[1];
    this.queue.store([]);
    location.replace(tutorAddress(key) + (step ? `&step=${encodeURIComponent(step)}` : ""));
  }

  /**
   * @param {string} text
   * @param {TutorInput["kind"]} [kind]
   */
  enter(text, kind = "text") {
    if (kind === "text" && !text.trim() && this.showUnread()) return;
    // Several lines stop the loop and then run as an input of their own.
    if (this.reply(text.includes("\n") ? "no" : text) && !text.includes("\n")) return;
    if (kind === "text" && this.editor.intercept(text)) return;
    // `rewind` and `forward` are for watching the picture. Anything else is answered in the text.
    if (!/^(rewind|forward)\b/.test(text)) this.views.choose("text");
    const { service } = this.source;
    const streamed = service && text.trim() === "incident" ? service.split(/[ /]/).slice(1).reverse().join(".") : "";
    this.send(streamed ? `incident http://${streamed}` : text, kind);
    if (this.viewer) this.viewer.awaitInput();
  }

  /**
   * @param {string} text
   * @param {TutorInput["kind"]} kind
   */
  send(text, kind) {
    if (!this.queue.isBlocked) this.client.clear();
    this.lastInput = Date.now();
    this.queue.add(text, kind);
    this.markBusy();
  }

  /**
   * Answers the question that a command waits for. Returns false if none is open.
   * @param {string} text
   */
  reply(text) {
    const question = this.state && this.state.question;
    if (!question || this.queue.inputs.some(({ editor }) => editor === question.id)) return false;
    this.queue.putFirst({ ...question.input, editor: question.id, edited: text });
    this.markBusy();
    return true;
  }

  /** Shows the next page of unread text, if there is any. An Enter that is typed ahead is always an input. */
  showUnread() {
    if (!this.log.isUnread || this.queue.inputs.length > 0) return false;
    if (this.views.hidesText()) this.views.choose("text");
    else this.log.turnPage(1);
    return true;
  }

  /** Ctrl-C also drops what was typed ahead. Returns false if nothing is running. */
  interrupt() {
    if (!this.queue.isSending && !(this.state && ["running", "asking"].includes(this.state.outcome))) return false;
    this.queue.store(this.queue.inputs.slice(0, 1));
    if (!this.reply("no")) this.client.send("interrupt", { session: this.key }).catch(() => {});
    return true;
  }

  /** The queue has nothing more to send for now. */
  didSettle() {
    if (this.viewer) this.viewer.didSettle();
    this.markBusy();
    if (this.queue.hasProgressed) this.otherTabs.postMessage(null);
    this.queue.hasProgressed = false;
    this.followLanguage();
  }

  markBusy() {
    this.panes.dataset.busy = String(this.queue.isSending);
    this.showUnsent();
  }

  /** Lists the inputs that the log does not have yet, so that the learner does not type them again. */
  showUnsent() {
    const isEchoed = this.state !== null && ["running", "editing", "asking"].includes(this.state.outcome);
    const lines = this.queue.inputs.slice(isEchoed ? 1 : 0).map(({ text }) => text || "↵");
    const isDue = this.unsent.textContent !== "" || Date.now() - this.lastInput > 400;
    const text = tr("Waiting to run:", "等待执行：");
    setText(this.unsent, isDue && lines.length > 0 ? [text, ...lines].join("\n") : "");
  }

  async restart() {
    if (!(this.state && this.state.isStudy) && !confirm(restartWarning())) return;
    try {
      await this.client.request("start", this.requestFields());
      await this.refresh("open");
      this.focusInput();
    } catch (error) {
      this.client.show(errorText(error));
    }
  }

  toggleSize() {
    this.panes.classList.toggle("is-enlarged");
    this.label();
  }

  togglePicture() {
    this.wantsPicture = !this.wantsPicture;
    this.label();
    this.showSide();
  }

  /** @param {TutorState} state */
  show(state) {
    const before = this.state;
    const isReplayed = !before || before.epoch !== state.epoch;
    // Responses can overtake each other.
    if (before && !isReplayed && state.revision < before.revision) return;
    this.state = state;
    this.lastResponse = Date.now();
    this.deadline = state.millisecondsLeft === undefined ? null : Date.now() + state.millisecondsLeft;
    if (isReplayed) {
      this.log.clear();
      this.source.known = [];
    }
    if (!before && this.prompt.history.length === 0) {
      for (const { input } of state.turns) this.prompt.remember(input || "");
    }
    this.source.merge(state);
    // The server draws the picture while the browser lays out the text.
    if (this.viewer && !this.picture.hidden && state.frames.length > 0 && this.queue.inputs.length === 0) {
      this.viewer.playhead.frame(this.source.latest());
    }
    this.log.update(state.turns.map(tutorSeparatePicture));
    if (!before || before.language !== state.language) setLanguage(state.language);
    setText(this.title, state.title);
    document.title = `${state.title} · kubestep`;
    this.prompt.show(state);
    if (state.turns.length > 0 || !before || JSON.stringify(before.controls) !== JSON.stringify(state.controls)) {
      const leave = el("a", { class: "button primary", href: "./" }, tr("Back to the course", "返回课程"));
      this.buttons.update(state.controls, state.isOver && leave);
      const { steps } = state.controls;
      this.steps.update(state.isStudy ? steps.map((step) => ({ ...step, maximum: 0 })) : steps, state.isLesson);
    }
    this.study.update(state);
    this.results.update(state);
    this.recipes.update(state);
    this.showEditor(state);
    this.showStatus();
    const hadTask = this.task.isOpen;
    this.task.update(state, isReplayed);
    if (hadTask && !this.task.isOpen) this.editor.closeIfSaved();
    this.figures.update();
    this.commands.update();
    if (state.turns.length > 0) this.log.reveal(["running", "asking"].includes(state.outcome));
    if (state.isOver && !(before && before.isOver)) this.log.focusQuietly();
    this.panes.dataset.position = state.position;
    this.showUnsent();
    this.tick();
  }

  showStatus() {
    if (!this.state) return;
    const { outcome, progress, draft } = this.state;
    let text = "";
    if (outcome === "running") {
      const detail = progress ? progress + tr(". ", "。") : "";
      text = tr(`Running. ${detail}Ctrl-C interrupts.`, `正在运行。${detail}按 Ctrl-C 中断。`);
    } else if (outcome === "asking") {
      text = tr("The command is paused. ", "命令已暂停。") + (this.state?.question?.text ?? "");
    } else if (draft && this.prompt.field.value.startsWith(draft)) {
      text = tr("The command is not complete. Finish it, or press Ctrl-C.", "命令还不完整。请继续输入，或按 Ctrl-C 取消。");
    }
    setText(this.status, text);
  }

  /** @param {TutorState} state */
  showEditor(state) {
    const isOpened = this.editor.drafts.update(state);
    this.prompt.element.hidden = state.isOver;
    this.showSide();
    this.editor.draw(isOpened);
  }

  showSide() {
    if (!this.state) return;
    const { hasPicture, controls } = this.state;
    let side = hasPicture && (this.wantsPicture || this.views.compact.matches) ? "picture" : "none";
    if (controls.tasks.length > 0) side = "tasks";
    if (this.editor.isOpen()) side = "editor";
    this.panes.dataset.side = side;
    this.views.offer(side);
    const isBeside = side === "tasks" && !this.divider.stacked.matches;
    const next = isBeside ? this.buttons.tasks : this.buttons.checklist;
    this.task.place((task) => next.before(task), isBeside, side === "editor" && this.views.hidesText());
    this.editor.element.hidden = side !== "editor";
    this.buttons.tasks.hidden = side !== "tasks";
    this.picture.hidden = side !== "picture" && !(side === "editor" && hasPicture && this.wantsPicture);
    this.pictureButton.hidden = !hasPicture;
    this.enlargeButton.hidden = side !== "picture";
    if (this.picture.hidden) return;
    this.viewer = this.viewer || new TutorViewer(this);
    // The picture of an input that is followed by others would not be seen.
    const latest = this.source.latest();
    const isOvertaken = this.queue.inputs.length > 0 && this.state.outcome === "done";
    if (isOvertaken) return;
    if (this.picture.dataset.latest !== String(latest)) this.views.pictureDidChange();
    this.picture.dataset.latest = String(latest);
    this.viewer.show(latest);
  }

  /** Runs an exam's clock. The server's clock decides, and the requests keep a practice exam open. */
  tick() {
    this.clock.hidden = this.deadline === null;
    if (this.deadline === null) return;
    const seconds = Math.max(0, Math.ceil((this.deadline - Date.now()) / 1000));
    setText(this.clock, clockText(seconds));
    this.clock.classList.toggle("is-low", seconds <= 300);
    // A teacher can change an assigned exam's time.
    const interval = seconds === 0 ? 1000 : this.key.startsWith("assignment/") ? 4000 : 30000;
    if (Date.now() - this.lastResponse > interval) this.refresh("state");
  }
}
