import { el, onLanguage, pageData, pageSwitches, setText, tr } from "../base.js";
import { brand } from "../brand.js";
import { BEAT_TIME } from "../viewer/playhead.js";
import { isEnd } from "../viewer/track.js";
import { Viewer } from "../viewer/viewer.js";
import { PlayerMarks } from "./marks.js";
import { RecordedSource } from "./source.js";
import { recordingSummary } from "./summary.js";
import { PlayerTerminal } from "./terminal.js";

/** Plays a recording: the terminal beside the picture, with the timeline below them. */
class Player {
  /**
   * @param {HTMLElement} container
   * @param {Recording} recording
   */
  constructor(container, recording) {
    this.recording = recording;
    this.last = recording.terminal.turns.length - 1;
    /** The input that the terminal shows last. */
    this.position = -1;
    /** The position that the address names. */
    this.linked = 0;
    this.terminal = new PlayerTerminal(recording.terminal, recording.prose);
    const source = new RecordedSource(recording.pictures);
    const stops = recording.terminal.turns.flatMap((_, n) => source.stops(n));
    /** The timeline's stop for each position. */
    this.ends = stops.flatMap((stop, at) => (isEnd(stop) ? [at] : []));
    this.marks = new PlayerMarks(recording.marks, this.ends, (position) => this.seek(position));
    this.listButton = el("button", { type: "button", id: "jump", "aria-controls": "mark-list" });
    this.listButton.addEventListener("click", () => this.setListOpen(this.marks.list.hidden));
    this.listButton.hidden = recording.marks.length === 0;
    this.speed = el(
      "select",
      { id: "speed" },
      [0.5, 1, 2, 4, 8].map((value) => el("option", { value, selected: value === 1 }, `${value}×`))
    );
    this.counter = el("span", { class: "player-counter" });
    this.task = el("span", { class: "player-task" });
    this.status = el("p", { class: "visually-hidden", role: "status" });
    this.notices = el("div", { class: "player-notices" });
    this.help = el("details", { class: "player-help" });
    this.missing = el("p", { class: "player-missing", hidden: true });
    this.stage = el("div", { class: "player-viewer" });
    this.picture = el("section", { class: "player-picture" }, this.stage, this.missing);
    this.picture.hidden = recording.pictures.frames.length === 0;
    this.badge = el("span", { class: "player-badge" });
    this.summary = el("div", { class: "player-summary", hidden: true });
    /** @type {Viewer} */
    this.viewer = new Viewer(this.stage, source, {
      isRecording: true,
      pace: (stop) => this.pace(stop) / Number(this.speed.value),
      onChange: () => this.follow(),
    });
    this.viewer.playhead.track = { stops, prompt: stops.length - 1, now: stops.length - 1 };
    this.layOut(container);

    document.addEventListener("keydown", (event) => this.handleKey(event));
    window.addEventListener("hashchange", () => this.openFragment());
    onLanguage(() => {
      this.label();
      this.show();
    });
    this.label();
    this.openFragment();
    if (!location.hash && this.last > 0) this.setSummaryOpen(true);
  }

  /** @param {HTMLElement} container */
  layOut(container) {
    const { title, learner } = this.recording;
    const { timeline } = this.viewer;
    timeline.rail.append(this.marks.ticks);
    timeline.extras.append(this.counter, this.speed, this.listButton, this.marks.list);
    container.classList.add("player");
    container.append(
      el(
        "header",
        { class: "player-header" },
        brand(),
        el("h1", null, title),
        this.badge,
        learner && el("span", { class: "player-learner" }, learner),
        this.task,
        this.help,
        pageSwitches()
      ),
      this.notices,
      el("main", { class: "player-panes" }, this.summary, this.terminal.element, this.picture),
      el("footer", { class: "player-controls" }, timeline.element, this.status)
    );
  }

  /** Writes everything that depends on the language but not on the position. */
  label() {
    this.summary.replaceChildren(recordingSummary(this.recording, () => this.viewer.timeline.toggle()));
    setText(this.badge, tr("Recording", "会话记录"));
    setText(this.listButton, tr("Jump to", "跳转"));
    this.speed.setAttribute("aria-label", tr("Speed", "播放速度"));
    this.picture.setAttribute("aria-label", tr("Picture", "图示"));
    this.missing.textContent = tr("There is no picture for this input.", "这条输入没有图示。");
    this.notices.replaceChildren(
      ...this.recording.notices.map(({ english, chinese, isWarning }) =>
        el("p", { class: isWarning ? "warning" : null, role: "note" }, tr(english, chinese))
      )
    );
    const shortcuts = [
      [tr("Space", "空格"), tr("Play or pause", "播放或暂停")],
      ["← →", tr("Previous or next input", "上一条或下一条输入")],
      [", .", tr("Previous or next visible change", "上一个或下一个可见的变化")],
      ["Home End", tr("Start or end", "开头或结尾")],
      ["T M H", tr("Next task, mistake or hint", "下一个任务、错误或提示")],
      ["Shift+T M H", tr("Previous task, mistake or hint", "上一个任务、错误或提示")],
      ["- +", tr("Slower or faster", "减速或加速")],
    ];
    this.help.replaceChildren(
      el("summary", null, tr("Shortcuts", "快捷键")),
      el(
        "dl",
        null,
        shortcuts.map(([keys, text]) => [el("dt", null, el("kbd", null, keys)), el("dd", null, text)])
      )
    );
    this.marks.render();
    this.setListOpen(!this.marks.list.hidden);
  }

  /** @param {boolean} isOpen */
  setSummaryOpen(isOpen) {
    if (!isOpen && this.summary.contains(document.activeElement)) this.viewer.timeline.play.focus();
    this.summary.hidden = !isOpen;
    for (const pane of [this.terminal.element, this.picture]) pane.toggleAttribute("inert", isOpen);
  }

  /** @param {boolean} isOpen */
  setListOpen(isOpen) {
    if (!isOpen && this.marks.list.contains(document.activeElement)) this.listButton.focus();
    this.marks.list.hidden = !isOpen;
    this.listButton.setAttribute("aria-expanded", String(isOpen));
    this.marks.show(this.position);
  }

  /**
   * Recorded pauses may last hours or nothing, so the length of the output sets the pace.
   * @param {ViewerStop} stop
   */
  pace(stop) {
    if (isEnd(stop)) return Math.min(1200 + 5 * this.recording.terminal.turns[stop.n].output.length, 6000);
    return BEAT_TIME;
  }

  /** @param {number} position */
  seek(position) {
    this.setSummaryOpen(false);
    return this.viewer.playhead.seek(this.ends[Math.max(0, Math.min(position, this.last))], true);
  }

  /** Opens `#line=N`, `#line=end` or `#step=ID`, with an optional `&scene=NAME`. */
  async openFragment() {
    const fragment = new URLSearchParams(location.hash.slice(1));
    const line = fragment.get("line") || fragment.get("input") || "";
    const task = this.recording.marks.find((mark) => mark.kind === "task" && mark.id === fragment.get("step"));
    const position = task ? task.at : line === "end" ? this.last : parseInt(line, 10) || 0;
    const scene = fragment.get("scene");
    this.linked = Math.max(0, Math.min(position, this.last));
    await this.seek(position);
    if (scene === "focus" || scene === "cluster" || scene === "objects" || scene === "packet") this.viewer.stage.openTab(scene);
  }

  /** Follows the timeline, and puts a paused position in the address so that it can be shared. */
  follow() {
    const { at, track, motion, isLoading } = this.viewer.playhead;
    const { n } = track.stops[at];
    if (at !== this.ends[0] || motion !== "still") this.setSummaryOpen(false);
    if (n !== this.position) {
      this.position = n;
      this.show();
    }
    if (!isLoading) document.body.dataset.position = String(n);
    if (motion !== "still" || n === this.linked) return;
    this.linked = n;
    try {
      history.replaceState(null, "", `#line=${n}`);
    } catch (error) {
      // Browsers limit the rate of these updates, and some previews forbid them.
    }
  }

  show() {
    const position = this.position;
    const task = this.marks.show(position);
    const place = tr(`Input ${position} of ${this.last}`, `第 ${position} 条输入，共 ${this.last} 条`);
    const input = (this.recording.terminal.turns[position].input || "").slice(0, 200);
    this.terminal.show(position);
    this.task.textContent = task ? task.text : "";
    this.counter.textContent = tr(`Input ${position} / ${this.last}`, `输入 ${position} / ${this.last}`);
    this.stage.hidden = position >= this.recording.pictures.frames.length;
    this.missing.hidden = !this.stage.hidden;
    // The viewer announces the input and the step of its own frames.
    const news = this.stage.hidden ? [input, task && task.at === position && task.text] : [];
    this.status.textContent = [place, ...news].filter(Boolean).join(tr(". ", "。"));
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    const target = event.target;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (!(target instanceof Element)) return;
    const isSlider = target === this.viewer.timeline.slider;
    if (isSlider ? event.key.startsWith("Arrow") : target.matches("input, select, textarea")) return;
    const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
    // The picture and a terminal that scrolls sideways have their own uses for some keys.
    const isNavigation = key === " " || key.length > 1;
    if (isNavigation && key !== "Escape" && this.picture.contains(target)) return;
    const overflows = target === this.terminal.element && target.scrollWidth > target.clientWidth;
    if (overflows && key.startsWith("Arrow")) return;
    if ((key === " " || key === "Enter") && target.matches("button, summary, a")) return;
    if (this.runShortcut(key, event.shiftKey ? -1 : 1)) event.preventDefault();
  }

  /**
   * Returns false if the key is not a shortcut.
   * @param {string} key
   * @param {1 | -1} direction
   */
  runShortcut(key, direction) {
    /** @type {Map<string, import("./marks.js").MarkGroup>} */
    const groups = new Map([
      ["t", "task"],
      ["m", "mistake"],
      ["h", "hint"],
    ]);
    const group = groups.get(key);
    if (group) this.seek(this.marks.neighbor(group, this.position, direction));
    else if (key === " ") this.viewer.timeline.toggle();
    else if (key === "ArrowLeft") this.seek(this.position - 1);
    else if (key === "ArrowRight" || key === "Enter") this.seek(this.position + 1);
    else if (key === "Home") this.seek(0);
    else if (key === "End") this.seek(this.last);
    else if (key === "Escape") {
      this.setListOpen(false);
      this.setSummaryOpen(false);
      this.help.open = false;
    } else if (key === "-" || key === "+" || key === "=") {
      const index = this.speed.selectedIndex + (key === "-" ? -1 : 1);
      this.speed.selectedIndex = Math.max(0, Math.min(index, this.speed.length - 1));
    } else return false;
    return true;
  }
}

/** The entry point of a transcript page. */
export function startPlayer() {
  return new Player(document.body, pageData());
}
