import { el, setText, tr } from "../base.js";
import { keepOneTabStop, moveFocusByArrow } from "./controls.js";

/** The tabs of the scenes, and their panels. */
export class SceneTabs {
  /** @param {() => void} onChoice Runs when the user chooses a tab. */
  constructor(onChoice) {
    /** @type {SceneName} */
    this.current = "cluster";
    /** @type {SceneName[]} */
    const names = ["focus", "cluster", "objects", "packet"];
    this.entries = names.map((name) => {
      const panel = el("div", {
        id: `scene-${name}`,
        class: "viewer-scene",
        role: "tabpanel",
        "aria-labelledby": `tab-${name}`,
      });
      panel.addEventListener("keydown", (event) => moveFocusByArrow(panel, event));
      panel.addEventListener("focusin", () => keepOneTabStop(panel));
      new MutationObserver(() => keepOneTabStop(panel)).observe(panel, { childList: true, subtree: true });
      const tab = el("button", {
        type: "button",
        id: `tab-${name}`,
        role: "tab",
        hidden: true,
        "aria-controls": panel.id,
        onclick: () => {
          this.choose(name);
          onChoice();
        },
        onkeydown: (event) => this.moveFrom(name, event),
      });
      return { name, tab, panel };
    });
    const tabs = this.entries.map(({ tab }) => tab);
    this.element = el("div", { class: "viewer-tabs", role: "tablist", hidden: true }, tabs);
    this.choose(this.current);
  }

  /** The visible panel. */
  get panel() {
    return this.entries.filter(({ name }) => name === this.current)[0].panel;
  }

  /** The name of the visible scene. */
  get title() {
    return sceneTitle(this.current);
  }

  /** @param {SceneName} scene */
  choose(scene) {
    const hadFocus = [this.element, this.panel].some((part) =>
      part.contains(document.activeElement)
    );
    const isNew = scene !== this.current;
    this.current = scene;
    for (const { name, tab, panel } of this.entries) {
      tab.setAttribute("aria-selected", String(name === scene));
      tab.tabIndex = name === scene ? 0 : -1;
      panel.hidden = name !== scene;
      if (name === scene && !this.element.hidden) tab.hidden = false;
      if (name === scene && isNew && hadFocus) tab.focus();
    }
  }

  /** @param {Partial<Record<SceneName, boolean>>} useful The tabs to reveal, besides the current one. */
  offer(useful) {
    for (const { name, tab } of this.entries) if (useful[name] || name === this.current) tab.hidden = false;
    this.element.hidden = this.entries.filter(({ tab }) => !tab.hidden).length < 2;
  }

  /**
   * @param {SceneName} scene
   * @param {KeyboardEvent} event
   */
  moveFrom(scene, event) {
    const shown = this.entries.filter(({ tab }) => !tab.hidden);
    const [index, count] = [shown.findIndex(({ name }) => name === scene), shown.length];
    const target = new Map([
      ["ArrowLeft", index + count - 1],
      ["ArrowRight", index + 1],
      ["Home", 0],
      ["End", count - 1],
    ]).get(event.key);
    if (target === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    shown[target % count].tab.click();
  }

  translate() {
    this.element.setAttribute("aria-label", tr("Scene", "场景"));
    for (const { name, tab } of this.entries) setText(tab, sceneTitle(name));
  }
}

/** @param {SceneName} name */
function sceneTitle(name) {
  const titles = {
    focus: tr("Focus", "焦点"),
    cluster: tr("Cluster", "集群"),
    objects: tr("Objects", "对象"),
    packet: tr("Packet", "数据包"),
  };
  return titles[name];
}
