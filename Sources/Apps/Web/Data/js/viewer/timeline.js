import { el, setText, svg, tr } from "../base.js";
import { TimelineCaption } from "./caption.js";
import { nameControl, viewerButton } from "./controls.js";
import { isEnd } from "./track.js";

/** @typedef {import("./playhead.js").Playhead} Playhead */

const ICONS = {
  play: "M5.5 3.5 12.5 8l-7 4.5z",
  pause: "M4.5 3.5H6v9H4.5zM10 3.5h1.5v9H10z",
  previous: "M10 3.5 5.5 8l4.5 4.5",
  next: "M6 3.5 10.5 8 6 12.5",
};

/**
 * Unlike `disabled`, this keeps the focus on a button that has reached its end.
 * @param {HTMLElement} control
 * @param {boolean} isEnabled
 */
function enable(control, isEnabled) {
  control.setAttribute("aria-disabled", String(!isEnabled));
}

/** The time controls of every page: a caption, Play, single steps, a slider with a tick for each stop, and Now. */
export class Timeline {
  /**
   * @param {Playhead} playhead
   * @param {ViewerOptions} options
   * @param {(text: string) => void} announce
   */
  constructor(playhead, { session, isRecording = false }, announce) {
    this.playhead = playhead;
    this.session = session;
    this.isRecording = isRecording;
    this.announce = announce;
    /** @type {ViewerTrack | null} The track that the ticks were drawn for. */
    this.ticked = null;
    this.caption = new TimelineCaption();
    this.previous = viewerButton(ICONS.previous, () => this.step(-1));
    this.next = viewerButton(ICONS.next, () => this.step(1));
    this.previous.setAttribute("aria-keyshortcuts", ",");
    this.next.setAttribute("aria-keyshortcuts", ".");
    this.play = viewerButton(ICONS.play, () => this.toggle());
    this.play.className = "timeline-play";
    this.slider = el("input", { type: "range", min: 0, max: 0 });
    this.slider.addEventListener("input", () => playhead.seek(this.slider.valueAsNumber));
    this.ticks = svg("svg", { class: "timeline-ticks", preserveAspectRatio: "none", "aria-hidden": true });
    this.marker = el("span", { class: "timeline-prompt", "aria-hidden": true }, "$");
    this.rail = el("div", { class: "timeline-track" }, this.ticks, this.slider, this.marker);
    this.skipsARP = el("input", { type: "checkbox", onchange: () => this.update() });
    this.skipText = el("span");
    this.skip = el("label", { class: "timeline-skip" }, this.skipsARP, this.skipText);
    this.now = el("button", { type: "button", class: "timeline-now", onclick: () => this.returnToNow() });
    this.inspect = el("button", { type: "button", class: "timeline-inspect", onclick: () => this.movePrompt(playhead.at) });
    this.forward = el("button", { type: "button", "data-line": "forward", onclick: () => session && session.advance() });
    /** @type {HTMLElement} */
    this.sleep = el("button", { type: "button", class: "timeline-sleep", onclick: () => session?.operate(this.sleep.title) });
    /** A page can add its own controls here. */
    this.extras = el("div", { class: "timeline-extras" }, this.skip, session && [this.inspect, this.forward, this.sleep]);
    const prepare = () => playhead.prepare();
    this.element = el(
      "div",
      { class: "timeline is-unused", role: "group", onpointerenter: prepare, onfocusin: prepare },
      el("div", { class: "timeline-top" }, this.caption.element, this.extras),
      el("div", { class: "timeline-controls" }, this.previous, this.play, this.next, this.rail, this.now)
    );
  }

  /**
   * The next stop in a direction, or the same one at either end.
   * @param {number} from
   * @param {1 | -1} direction
   */
  neighbor(from, direction) {
    const { stops } = this.playhead.track;
    for (let at = from + direction; stops[at]; at += direction) {
      if (!this.skipsARP.checked || stops[at].role !== "arp") return at;
    }
    return from;
  }

  /** @param {1 | -1} direction */
  async step(direction) {
    await this.playhead.seek(this.neighbor(this.playhead.at, direction), true);
    // The slider speaks for itself.
    if (document.activeElement !== this.slider) this.announce(this.caption.spoken);
  }

  /** Plays or pauses. From the end, it plays a recording again, or else the last input that changed something. */
  toggle() {
    const { playhead } = this;
    const { at, track } = playhead;
    if (playhead.motion !== "still") return playhead.seek(at);
    const last = track.stops.filter((stop) => !isEnd(stop)).pop();
    const first = track.stops.findIndex((stop) => last && stop.n === last.n);
    const start = this.isRecording || !last ? 0 : Math.max(0, first - Number(last.hop === undefined));
    return playhead.play(this.neighbor(at, 1) === at ? start : at, (from) => this.neighbor(from, 1));
  }

  returnToNow() {
    const { now, prompt, canMove } = this.playhead.track;
    if (now !== prompt && canMove) this.movePrompt(now);
    else this.playhead.seek(now, true);
  }

  /** @param {number} at */
  async movePrompt(at) {
    const { playhead, session } = this;
    const { track } = playhead;
    playhead.seek(at);
    if (session && !(await session.moveTo(track.stops[at])) && track === playhead.track) playhead.seek(track.prompt);
  }

  update() {
    const { at, track, motion, stage, hasFailed, isLoading } = this.playhead;
    const { stops, prompt, now } = track;
    if (stops.length === 0) return;
    const last = stops.length - 1;
    // It takes its room from the start, so that the picture keeps its size.
    if (last > 0 || track.canAdvance || !this.session) this.element.classList.remove("is-unused");
    if (this.ticked !== track) this.drawTicks(track);
    if (!isLoading) this.caption.update(hasFailed ? null : stage.frame, stage.tabs.current, this.idleText());
    this.slider.max = String(last);
    this.slider.value = String(at);
    this.slider.disabled = last === 0;
    this.slider.setAttribute("aria-valuetext", this.caption.spoken);
    this.rail.style.setProperty("--at", String(last > 0 ? at / last : 0));
    this.rail.style.setProperty("--prompt", String(last > 0 ? prompt / last : 1));
    this.marker.hidden = prompt === now;
    this.element.classList.toggle("is-past", !this.isRecording && at !== now);
    this.element.classList.toggle("is-still", motion === "still");
    enable(this.previous, this.neighbor(at, -1) !== at);
    enable(this.next, this.neighbor(at, 1) !== at);
    enable(this.play, last > 0);
    enable(this.now, at !== now || prompt !== now);
    this.skip.hidden = !stops.some((stop) => stop.role === "arp" && stop.n === stops[at].n);
    this.inspect.hidden = !track.canMove || at === prompt || motion !== "still";
    this.forward.hidden = !track.canAdvance || at !== now || prompt !== now;
    this.sleep.title = this.session?.controls()?.sleep || "";
    this.sleep.hidden = this.forward.hidden || !this.sleep.title;
    this.play.querySelectorAll("path")[0].setAttribute("d", motion === "still" ? ICONS.play : ICONS.pause);
    this.label(stops[at].hop !== undefined, motion !== "still");
  }

  idleText() {
    const { at, track, hasFailed, stage } = this.playhead;
    if (hasFailed) return "";
    if (at === track.prompt && at !== track.now) return tr("Commands now see this moment.", "此后的命令看到的是这一时刻。");
    // A pause can be at an event that is not a listed change.
    if (stage.frame && stage.frame.pause) return tr("Paused.", "已暂停。");
    return at === 0 ? tr("No changes yet.", "还没有变化。") : tr("No new changes.", "没有新的变化。");
  }

  /**
   * @param {boolean} isHop
   * @param {boolean} isPlaying
   */
  label(isHop, isPlaying) {
    this.element.setAttribute("aria-label", tr("Time controls", "时间控制"));
    this.slider.setAttribute("aria-label", tr("Timeline", "时间线"));
    nameControl(this.play, isPlaying ? tr("Pause", "暂停") : tr("Play", "播放"));
    nameControl(this.previous, isHop ? tr("Previous hop (,)", "上一跳（,）") : tr("Previous change (,)", "上一个变化（,）"));
    nameControl(this.next, isHop ? tr("Next hop (.)", "下一跳（.）") : tr("Next change (.)", "下一个变化（.）"));
    setText(this.now, this.isRecording ? tr("End", "结尾") : tr("Now", "现在"));
    setText(this.skipText, tr("Skip ARP", "跳过 ARP"));
    setText(this.inspect, tr("Inspect here", "在此查看"));
    this.inspect.title = tr("Take the prompt to this moment", "让命令行转到这一时刻");
    setText(this.sleep, tr("Let time run", "让时间流逝"));
    setText(this.forward, tr("Forward", "前进"));
    this.forward.title = tr("forward: let time run until the next change", "forward：让时间推进到下一个变化");
  }

  /**
   * One path for each kind of tick, because a recording can have thousands.
   * @param {ViewerTrack} track
   */
  drawTicks(track) {
    this.ticked = track;
    /** @type {Map<string, string>} */
    const paths = new Map();
    track.stops.forEach((stop, at) => {
      const kind = stop.role || (isEnd(stop) || stop.index === -1 ? "input" : "change");
      const isLong = kind === "input" || kind === "tunnel";
      paths.set(kind, `${paths.get(kind) || ""}M${at} ${isLong ? "0v10" : "2v6"}`);
    });
    this.ticks.setAttribute("viewBox", `0 0 ${Math.max(1, track.stops.length - 1)} 10`);
    this.ticks.classList.toggle("is-dense", track.stops.length > 80);
    this.ticks.replaceChildren(...[...paths].map(([kind, d]) => svg("path", { class: `tick-${kind}`, d })));
  }
}
