import { RecentValues } from "../viewer/recent.js";
import { sessionTrack } from "../viewer/track.js";
import { Viewer } from "../viewer/viewer.js";
import { findPlaceholder } from "./commands.js";

/** @typedef {import("./session.js").SessionPage} SessionPage */

/** Other capitals, such as those of a variable, stay as they are. */
const NAME_PLACEHOLDER = /\b(NAME|POD|NODE|CONTAINER|SERVICE)\b|名/i;

/** A session's viewer. Typing in it goes to the prompt. */
export class TutorViewer extends Viewer {
  /** @param {SessionPage} page */
  constructor(page) {
    super(page.picture, page.source, { session: viewerSession(page) });
    this.page = page;
    /** The newest frame that has been asked for. */
    this.latest = 0;
    /** The frame that the timeline's track came with. */
    this.tracked = 0;
    /** @type {PictureControls | undefined} Those of that frame. */
    this.controls = undefined;
    /** @type {Frame | null} A frame whose changes play once the text no longer covers the picture. */
    this.unseen = null;
    /** @type {number | null} The newest frame when the learner entered the input that is running. */
    this.beforeInput = null;
    /** @type {((frame: Frame) => void)[]} */
    this.listeners = [];
    const { element } = this;
    // Enter presses what the keyboard has reached, but not what was clicked.
    let isClicked = false;
    element.addEventListener("pointerdown", () => (isClicked = true));
    element.addEventListener("focusout", () => element.matches(":active") || (isClicked = false));
    element.addEventListener("keydown", (event) => {
      if (event.target !== this.stage.selectorBox.input && (event.key !== "Enter" || isClicked)) page.prompt.adopt(event);
    });
    // A click on the background keeps the focus in the viewer, so that typing is not lost.
    element.tabIndex = -1;
  }

  /** @param {(frame: Frame) => void} listener Runs with each new frame, before its changes play. */
  onFrame(listener) {
    this.listeners.push(listener);
  }

  /** Ends a playback. Drawing its end would only hold up the picture of the new input. */
  awaitInput() {
    this.beforeInput = this.latest;
    const { playhead } = this;
    if (playhead.motion !== "still") playhead.begin(playhead.motion);
  }

  /** After an input that brought no new picture, shows the prompt's again. */
  didSettle() {
    if (this.beforeInput === this.latest) this.returnToPrompt();
    this.beforeInput = null;
  }

  /** @param {string | undefined} service The ID of a Service's card; undefined ends the stream. */
  async streamTo(service) {
    const { page: { source }, playhead, stage } = this;
    source.service = service;
    source.frames.values.clear();
    playhead.sequences.values.clear();
    stage.closeInspector();
    stage.openTab("focus");
    await playhead.seek(playhead.at);
  }

  /**
   * Shows the session's latest frame.
   * @param {number} n
   */
  async show(n) {
    const { views, source } = this.page;
    const isCovered = () => views.compact.matches && !views.hidesText();
    if (n === this.latest) {
      const { unseen } = this;
      if (!unseen || isCovered()) return;
      this.unseen = null;
      return this.follow(this.playhead.track, unseen);
    }
    // After a reload or a restart, the last input is no news.
    const isNews = source.summaries().some((summary) => summary.n === this.latest);
    this.latest = n;
    this.unseen = null;
    const frame = await this.playhead.frame(n);
    if (n !== this.latest) return;
    this.tracked = n;
    this.controls = frame?.controls;
    if (frame) for (const listener of this.listeners) listener(frame);
    if (isNews && isCovered()) this.unseen = frame;
    const track = frame ? sessionTrack(frame) : { stops: [{ n }], prompt: 0, now: 0 };
    return this.follow(track, isNews && !isCovered() ? frame : null);
  }
}

/**
 * Connects the timeline and the cards to the prompt. The server supplies their lines.
 * @param {SessionPage} page
 * @returns {ViewerSession}
 */
function viewerSession(page) {
  const { source, prompt } = page;
  /** @type {RecentValues<Promise<ThingCommands | null>>} */
  const commands = new RecentValues(8);
  const isIdle = () => page.queue.inputs.length === 0 && !prompt.element.hidden;
  return {
    async moveTo({ number, hop }) {
      const n = page.viewer ? page.viewer.tracked : 0;
      const path = hop === undefined ? ["stop", n, Number(number)] : ["hop", n, hop];
      const line = await source.request(...path).catch(() => null);
      // The line is right only for the moment that it was made for.
      if (!line || n !== source.latest() || !isIdle()) return false;
      page.send(line, "text");
      page.focusInput();
      return true;
    },
    advance: () => isIdle() && page.send("forward", "text"),
    async commands(id) {
      const n = source.latest();
      return prompt.element.hidden ? null : commands.get(`${n} ${id}`, () => source.request("commands", n, id));
    },
    controls: () => page.viewer?.controls,
    operate(line) {
      // The line is right only for the moment that it was made for.
      if (!isIdle() || page.viewer?.tracked !== source.latest()) return;
      if (!page.viewer.controls?.onlyInserts) return page.send(line, "text");
      page.views.choose("text");
      this.insertLine(line);
    },
    insertLine(line) {
      // Up brings back what the learner was typing.
      prompt.remember(prompt.field.value);
      prompt.setValue(line);
      prompt.field.focus();
    },
    insertName: (name) => insertName(prompt, name),
    stream(id) {
      if (page.key !== "sandbox" || !id.startsWith("Service ")) return null;
      const isOn = source.service === id;
      return { isOn, toggle: () => page.viewer && page.viewer.streamTo(isOn ? undefined : id) };
    },
  };
}

/**
 * Puts a name in place of the selection or of a placeholder, or else at the caret.
 * @param {SessionPage["prompt"]} prompt
 * @param {string} name
 */
function insertName(prompt, name) {
  const { value, selectionStart, selectionEnd } = prompt.field;
  let found = findPlaceholder(value, 0);
  while (found && !NAME_PLACEHOLDER.test(value.slice(...found))) found = findPlaceholder(value, found[1]);
  const [start, end] = (selectionStart === selectionEnd && found) || [selectionStart, selectionEnd];
  const [before, after] = [value.slice(0, start), value.slice(end)];
  const head = before + (start === end && /[^\s/=:@'"]$/.test(before) ? " " : "") + name;
  prompt.setValue(head + (start === end && /^[\w-]/.test(after) ? " " : "") + after, head.length);
  prompt.field.focus();
}

/**
 * A turn in which the part of the output that the page draws itself is a block of its own.
 * @param {TutorTurn} turn
 * @returns {TutorTurn}
 */
export function tutorSeparatePicture(turn) {
  const text = (turn.picture || "").trimEnd();
  if (!text) return turn;
  /** @type {(block: ProseBlock) => ProseBlock[]} */
  const split = (block) => {
    const index = block.kind === "output" ? block.runs.findIndex((run) => run[1].includes(text)) : -1;
    if (block.kind !== "output" || index < 0) return [block];
    const [style, whole] = block.runs[index];
    const start = whole.indexOf(text);
    /** @type {(runs: [string, string][]) => ProseBlock[]} */
    const output = (runs) => (runs.some((run) => run[1].trim()) ? [{ ...block, runs }] : []);
    return [
      ...output([...block.runs.slice(0, index), [style, whole.slice(0, start)]]),
      { kind: "picture", text },
      ...output([[style, whole.slice(start + text.length + 1)], ...block.runs.slice(index + 1)]),
    ];
  };
  return { ...turn, blocks: turn.blocks.flatMap(split) };
}
