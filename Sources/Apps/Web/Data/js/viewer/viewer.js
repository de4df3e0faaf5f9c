import { el, onLanguage, reducedMotion, tr } from "../base.js";
import { Playhead } from "./playhead.js";
import { ViewerStage } from "./stage.js";
import { Timeline } from "./timeline.js";

/** The picture and its timeline. A page gives it the track to move along. */
export class Viewer {
  /**
   * @param {HTMLElement} container Needs a definite height.
   * @param {Source} source
   * @param {ViewerOptions} [options]
   */
  constructor(container, source, options = {}) {
    this.options = options;
    this.announcementTimer = 0;
    /** @type {Frame | null} The last frame that was announced. */
    this.announced = null;
    const announce = (/** @type {string} */ text) => this.announce([text]);
    /** @type {ViewerStage} */
    this.stage = new ViewerStage(source, options.session, announce, () => this.didChooseTab());
    this.playhead = new Playhead(source, this.stage, () => this.update(), options.pace);
    this.timeline = new Timeline(this.playhead, options, announce);
    this.announcer = el("div", { class: "visually-hidden viewer-announcer", "aria-live": "polite" });
    this.element = el("div", { class: "viewer" }, this.stage.toolbar, this.stage.element, this.timeline.element, this.announcer);
    container.append(this.element);
    new ResizeObserver(() => {
      document.documentElement.classList.toggle("draws-picture", this.element.clientWidth > 0);
    }).observe(this.element);
    document.addEventListener("keydown", (event) => this.handleKey(event));
    onLanguage(() => {
      this.stage.translate();
      this.update();
    });
    this.stage.translate();
  }

  /**
   * Goes to the prompt's stop on a new track.
   * @param {ViewerTrack} track
   * @param {Frame | null} news The frame of an input that has just finished, whose changes play first.
   */
  async follow(track, news) {
    const { playhead } = this;
    const holds = playhead.begin("still");
    playhead.track = track;
    playhead.at = track.prompt;
    // A return from the past has changes too, but the session's track knows them from an earlier frame.
    const isEventful = news && (!news.track || news.track.stops.some(({ n, index }) => n === news.n && index === 0));
    const hasTicks = news && track.stops.some(({ n, index }) => n === news.n && index === 0);
    const plays = isEventful && hasTicks && !reducedMotion() && !document.hidden && !(await playhead.isLarge(news));
    if (holds()) await (plays ? playhead.autoplay(news) : playhead.seek(track.prompt, true));
  }

  /** Ends a playback or a look at the past. */
  returnToPrompt() {
    const { at, track, motion } = this.playhead;
    if (at !== track.prompt || motion !== "still") this.playhead.seek(track.prompt, true);
  }

  /** @param {string | null} id */
  select(id) {
    this.stage.select(id);
  }

  didChooseTab() {
    const { playhead, stage } = this;
    // The Packet scene of a change is loaded only on demand.
    if (stage.tabs.current !== "packet" || !stage.frame || !stage.frame.lacksPacket) this.update();
    else if (playhead.motion === "autoplaying") this.returnToPrompt();
    else playhead.seek(playhead.at);
  }

  update() {
    const { motion, isLoading, hasFailed } = this.playhead;
    const { frame } = this.stage;
    const { dataset } = this.element;
    this.timeline.update();
    // The picture is dimmed while it shows another frame than the timeline does.
    this.stage.element.classList.toggle("stale", hasFailed);
    if (!isLoading) dataset.playing = String(motion !== "still");
    if (frame) {
      dataset.frame = String(frame.n);
      dataset.change = frame.changeIndex === undefined ? "" : String(frame.changeIndex);
      // Beside a prompt, the text already tells screen readers what an input did.
      if (!this.options.session && frame.changeIndex === undefined) this.announceFrame(frame);
    }
    if (this.options.onChange) this.options.onChange();
  }

  /** @param {Frame} frame */
  announceFrame(frame) {
    const before = this.announced;
    if (before && before.n === frame.n) return;
    this.announced = frame;
    const { step } = frame;
    const isNewStep = step !== null && !(before && before.step && before.step.id === step.id);
    const down = frame.cluster.cards.filter((thing) => thing.health === "down").length;
    this.announce([
      isNewStep && tr(`Step ${step.number} of ${step.count} `, `第 ${step.number}/${step.count} 步 `) + step.title,
      frame.input || (!before || before.command !== frame.command ? frame.command : ""),
      frame.change && frame.change.text,
      (!before || before.scene !== frame.scene) && this.stage.tabs.title,
      down > 0 && tr(`${down} down`, `${down} 个故障`),
    ]);
  }

  /**
   * Tells screen readers, once the frames have stopped changing.
   * @param {(string | false | undefined)[]} sentences
   */
  announce(sentences) {
    clearTimeout(this.announcementTimer);
    const text = sentences.filter(Boolean).join(tr(". ", "。"));
    this.announcementTimer = setTimeout(() => this.announcer.replaceChildren(text), 250);
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.altKey || event.metaKey) return;
    if (event.target instanceof HTMLTextAreaElement) return;
    const isTyping = event.target instanceof HTMLInputElement && event.target.type === "text";
    if (event.key === "Escape" && this.stage.selection !== null) this.stage.closeInspector();
    else if (event.key === "/" && !isTyping) this.stage.focusSelector();
    else if (/^[,.，。]$/.test(event.key) && !isTyping) this.timeline.step(/[.。]/.test(event.key) ? 1 : -1);
    else return;
    event.preventDefault();
  }
}
