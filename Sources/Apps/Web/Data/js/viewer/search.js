import { el, setText, tr } from "../base.js";
import { LabelSelector, SelectorError } from "./selector.js";

/** The box in which a label selector is typed, with its match count or its error. */
export class SelectorBox {
  /** @param {() => void} onChange */
  constructor(onChange) {
    /** @type {LabelSelector | null} */
    this.selector = null;
    this.input = el("input", {
      type: "text",
      autocomplete: "off",
      autocapitalize: "off",
      spellcheck: "false",
      maxlength: 2000,
      "aria-describedby": "selector-result",
      "aria-keyshortcuts": "/",
    });
    this.result = el("span", { id: "selector-result", role: "status" });
    this.element = el("div", { class: "selector-box", role: "search" }, this.input, this.result);
    const changed = () => {
      this.parse();
      onChange();
    };
    this.input.addEventListener("input", changed);
    this.input.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || event.isComposing || this.input.value === "") return;
      event.preventDefault();
      this.input.value = "";
      changed();
    });
  }

  translate() {
    this.input.setAttribute("aria-label", tr("Label selector", "标签选择器"));
    this.input.placeholder = tr("Selector, such as app=web", "标签选择器，例如 app=web");
    this.parse();
  }

  parse() {
    let problem = "";
    this.selector = null;
    try {
      const selector = new LabelSelector(this.input.value);
      if (selector.requirements.length > 0) this.selector = selector;
    } catch (error) {
      if (!(error instanceof SelectorError)) throw error;
      problem = error.message;
    }
    this.input.setAttribute("aria-invalid", String(problem !== ""));
    this.result.className = problem ? "selector-error" : "selector-count";
    this.result.title = "";
    if (!this.selector) setText(this.result, problem);
  }

  /**
   * Things that cannot have labels never match, not even `!key`.
   * @param {Thing} thing
   */
  matches(thing) {
    if (!this.selector) return null;
    return thing.labels ? this.selector.matches(thing.labels) : false;
  }

  /**
   * @param {Thing[]} things The things in the visible scene.
   * @param {boolean} isPartial Whether the scene leaves things out, which might match too.
   */
  count(things, isPartial) {
    if (!this.selector) return;
    const matching = things.filter((thing) => this.matches(thing));
    /** @type {Map<string, number>} */
    const kinds = new Map();
    for (const { icon: kind } of matching) kinds.set(kind, (kinds.get(kind) || 0) + 1);
    const total = `${matching.length}${isPartial ? "+" : ""}`;
    setText(this.result, tr(`${total} ${total === "1" ? "match" : "matches"}`, `${total} 个匹配`));
    this.result.title = [...kinds].map(([kind, count]) => `${kind}: ${count}`).join("\n");
  }
}
