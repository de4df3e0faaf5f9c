import { el, fillElement, pageLanguage, pageSwitches, tr } from "../base.js";
import { proseBlock } from "../prose/prose.js";
import { tidyTurns } from "../prose/turns.js";
import { Viewer } from "../viewer/viewer.js";
import { RecordedSource } from "./source.js";

/** @type {(text: string) => string} Guesses that differ only in case or in separators are the same. */
const plain = (text) => text.toLowerCase().replace(/[\s,，、]/g, "");

/** A lesson on a static page. It stops at each prediction for a guess, and at each task until the solution is asked for. */
export class Reader {
  /** @param {ReaderScript} script */
  constructor(script) {
    this.script = script;
    this.position = 0;
    this.source = new RecordedSource(script.pictures);
    this.turns = el("div");
    this.dock = el("div", { class: "reader-dock" });
    this.log = el("section", { class: "reader-log", tabindex: 0, "aria-label": tr("Lesson", "课程正文") }, this.turns, this.dock);
    this.picture = el("section", { class: "reader-picture", "aria-label": tr("Picture", "图示") });
    const note = tr("This page only plays the lesson. To type commands, ", "本页面只能播放课程。要输入命令，请");
    const install = el("a", { href: "index.html#install" }, tr("install kubestep", "安装 kubestep"));
    const switches = pageSwitches();
    // Each language has a page of its own.
    const [other, name] = pageLanguage() === "en" ? ["zh-Hans", "中文"] : ["en", "English"];
    const href = location.pathname.replace(/.*\//, "").replace(`.${pageLanguage()}.`, `.${other}.`);
    switches.querySelector(".language-switch")?.replaceWith(el("a", { href, lang: other }, name));
    document.body.classList.add("reader");
    document.body.append(
      el("header", null, el("a", { href: "index.html" }, "kubestep"), el("h1", null, script.title), switches, el("p", null, note, install, tr(".", "。"))),
      el("main", null, this.log, this.picture)
    );
    this.viewer = new Viewer(this.picture, this.source);
  }

  start() {
    this.print(this.script.screens[0].blocks);
    this.offer();
    this.play();
  }

  /** @param {ProseBlock[]} blocks */
  print(blocks) {
    for (const button of this.turns.querySelectorAll("button.prose-choice")) button.toggleAttribute("disabled", true);
    const turn = el("div", { class: "turn", tabindex: -1 }, blocks.map((block) => proseBlock(block, "button")));
    this.turns.append(turn);
    tidyTurns(this.turns);
    return turn;
  }

  /** @param {HTMLElement} turn */
  reveal(turn) {
    turn.focus({ preventScroll: true });
    this.log.scrollTo(0, turn.offsetTop - 8);
  }

  /** Plays the changes that led to this screen. */
  async play() {
    const { position } = this;
    const stops = this.source.stops(position);
    const end = stops.length - 1;
    const frame = await this.source.frame(position);
    this.picture.hidden = frame.isBlank === true;
    await this.viewer.follow({ stops, prompt: end, now: end }, frame);
    document.body.dataset.position = String(position);
  }

  /** @param {ProseBlock[]} [blocks] The reply to a guess. */
  advance(blocks) {
    this.position += 1;
    const turn = this.print(blocks || this.script.screens[this.position].blocks);
    this.offer();
    this.reveal(turn);
    this.play();
  }

  /** @param {string} text A guess that the lesson does not expect just reveals the answer. */
  guess(text) {
    const found = this.script.screens[this.position].guesses.find(({ answer }) => plain(answer) === plain(text));
    if (!found || !found.staysOpen) return this.advance(found?.blocks);
    const turn = this.print(found.blocks);
    this.offer();
    return this.reveal(turn);
  }

  /** Shows the controls that lead on from this screen. */
  offer() {
    const { screens } = this.script;
    const { awaits, hasChoices, guesses } = screens[this.position];
    this.dock.replaceChildren();
    if (this.position === screens.length - 1) return fillElement(this.dock, null, [el("a", { href: "index.html" }, tr("More lessons", "更多课程"))]);
    const labels = {
      continue: tr("Continue", "继续"),
      guess: tr("Show the answer", "查看答案"),
      solution: tr("Show the solution", "查看解法"),
      result: tr("Show the result", "查看结果"),
    };
    const next = el("button", { type: "button", class: awaits === "guess" ? "reader-next" : "reader-next primary", onclick: () => this.advance() }, labels[awaits]);
    const options = hasChoices ? [...this.turns.querySelectorAll("button.prose-choice")].slice(-guesses.length) : [];
    for (const option of /** @type {HTMLButtonElement[]} */ (options)) {
      option.disabled = false;
      option.onclick = () => this.guess(option.dataset.letter || "");
    }
    return fillElement(this.dock, null, [awaits === "guess" && !hasChoices && this.guessField(), next]);
  }

  guessField() {
    const field = el("input", { type: "text", required: true, autocapitalize: "none", "aria-label": tr("Your guess", "你的预测") });
    const submit = () => field.reportValidity() && this.guess(field.value);
    field.addEventListener("keydown", ({ key, isComposing }) => key === "Enter" && !isComposing && submit());
    return [field, el("button", { type: "button", class: "primary", onclick: submit }, tr("Guess", "提交"))];
  }
}
