import { el, onLanguage, setText, tr } from "../base.js";
import { tutorButton } from "./base.js";

/** On a phone or at high zoom there is room for one pane. This switches between the text and the side pane. */
export class ViewSwitch {
  /**
   * @param {HTMLElement} panes
   * @param {() => void} onChange
   */
  constructor(panes, onChange) {
    this.panes = panes;
    this.onChange = onChange;
    /** The query of tutor-views.css. */
    this.compact = matchMedia("(max-width: 36em), (max-width: 58em) and (max-height: 30em)");
    /** @type {"text" | "side"} */
    this.view = "text";
    /** What the side pane holds. */
    this.side = "none";
    /** True if the picture has changed since it was last in view. */
    this.hasNews = false;
    this.textButton = tutorButton("", () => this.choose("text"));
    this.sideButton = tutorButton("", () => this.choose("side"));
    this.element = el("div", { class: "tutor-views", role: "group" }, this.textButton, this.sideButton);
    this.compact.addEventListener("change", onChange);
    onLanguage(() => this.render());
    this.render();
  }

  /** True while the side pane covers the text. */
  hidesText() {
    return this.compact.matches && this.view === "side";
  }

  /** @param {"text" | "side"} view */
  choose(view) {
    if (view === this.view) return;
    this.view = view;
    this.render();
    this.onChange();
  }

  /** @param {string} side An editor comes to the front when it opens, and the text when it closes. */
  offer(side) {
    if (side === this.side) return;
    this.side = side;
    this.view = side === "editor" ? "side" : "text";
    this.render();
  }

  pictureDidChange() {
    this.hasNews = true;
    this.render();
  }

  render() {
    if (this.view === "side") this.hasNews = false;
    const isEditor = this.side === "editor";
    const label = isEditor ? tr("Editor", "编辑器") : tr("Picture", "图示");
    const hasDot = this.hasNews && !isEditor;
    this.panes.dataset.view = this.view;
    this.element.hidden = !isEditor && this.side !== "picture";
    this.element.setAttribute("aria-label", tr("View", "视图"));
    setText(this.textButton, tr("Text", "正文"));
    setText(this.sideButton, label);
    this.sideButton.setAttribute("aria-label", hasDot ? label + tr(" (changed)", "（有变化）") : label);
    this.sideButton.classList.toggle("has-news", hasDot);
    this.textButton.setAttribute("aria-pressed", String(this.view === "text"));
    this.sideButton.setAttribute("aria-pressed", String(this.view === "side"));
  }
}

/**
 * Puts the header's tools behind one button on a small screen. Elsewhere they stay in the header.
 * @param {...Child} tools
 */
export function tutorMenu(...tools) {
  const list = el("div", { class: "tutor-tools" }, tools);
  const button = el("button", { type: "button", class: "quiet tutor-menu-button", "aria-expanded": false }, "☰");
  const menu = el("div", { class: "tutor-menu" }, button, list);
  const isOpen = () => button.getAttribute("aria-expanded") === "true";
  const setOpen = (/** @type {boolean} */ value) => {
    if (!value && isOpen() && list.contains(document.activeElement)) button.focus();
    button.setAttribute("aria-expanded", String(value));
  };
  document.addEventListener("click", ({ target }) => setOpen(target === button && !isOpen()));
  document.addEventListener("focusin", ({ target }) => target instanceof Node && !menu.contains(target) && setOpen(false));
  menu.addEventListener("keydown", ({ key }) => key === "Escape" && setOpen(false));
  const label = () => button.setAttribute("aria-label", tr("Menu", "菜单"));
  onLanguage(label);
  label();
  return menu;
}

/**
 * A link that appears when it has the focus, and leads past many tab stops to the prompt.
 * @param {() => void} skip
 */
export function skipLink(skip) {
  const link = el("a", { class: "tutor-skip", href: "#prompt" });
  link.addEventListener("click", (event) => {
    event.preventDefault();
    skip();
  });
  const label = () => setText(link, tr("Skip to the prompt", "跳到命令行"));
  onLanguage(label);
  label();
  return link;
}
