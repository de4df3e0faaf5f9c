import { el, setText, tr } from "../base.js";
import { SceneFolding, sceneCards } from "../scene/folding.js";
import { groupHistory, groupPods } from "./fold.js";
import { makeGraph } from "./model.js";
import { countName } from "./words.js";

/** What a view leaves out, and the bar whose buttons bring it back. */
export class Scope {
  /**
   * @param {GraphView} view
   * @param {SceneContext} context
   * @param {() => void} onChange
   */
  constructor(view, context, onChange) {
    this.view = view;
    this.context = context;
    this.folding = view === "focus" ? null : new SceneFolding(view);
    this.showsAll = false;
    this.showsSystem = false;
    const toggle = (/** @type {"showsAll" | "showsSystem"} */ name) => {
      const onclick = () => {
        this[name] = !this[name];
        onChange();
      };
      return el("button", { type: "button", class: "quiet graph-toggle", hidden: true, onclick });
    };
    this.all = toggle("showsAll");
    this.system = toggle("showsSystem");
    this.summary = el("div", { class: "graph-summary" });
    this.element = el("div", { class: "graph-bar" }, this.summary, this.all, this.system);
  }

  /** @param {Frame} frame Changes whenever the user asks for other cards. */
  key(frame) {
    const matches = this.view === "focus" ? [] : frame[this.view].cards.map((thing) => this.context.matches(thing));
    return `${this.showsAll} ${this.showsSystem} ${matches.join("")}`;
  }

  /** @param {Frame} frame A selector unfolds an overview, as the button does. */
  unfolds(frame) {
    return this.showsAll || (this.view !== "focus" && frame[this.view].cards.some((it) => this.context.matches(it) !== null));
  }

  /**
   * @param {Graph} graph
   * @param {Frame} frame
   */
  narrow(graph, frame) {
    if (!this.folding) return graph;
    const aside = this.folding.choose(frame);
    const unfolds = this.unfolds(frame);
    const framed = new Set(frame.isFramed ? sceneCards(frame.picture).map(({ id }) => id) : []);
    const shown = graph.cards.filter(({ id, thing, isMarked, cause }) => {
      if (!thing || isMarked || cause || (thing.isSystem && this.showsSystem)) return true;
      if (aside.has(id) && !unfolds) return false;
      if (!thing.isSystem || framed.has(id) || this.context.matches(thing)) return true;
      return this.view === "cluster" && (thing.icon !== "Pod" || thing.health === "down");
    });
    const ids = new Set(shown.map(({ id }) => id));
    // An object whose owner is left out stands on its own.
    const cards = shown
      .filter(({ id, thing }) => thing || shown.some(({ parent }) => parent === id))
      .map((card) => (this.view === "objects" && !ids.has(card.parent) ? { ...card, parent: "" } : card));
    const nodes = cards.filter(({ icon }) => icon === "Node").length;
    // A node or an owner shows up to 6 pods before they are grouped. That drops to 3 with more than 4 nodes,
    // and to 2 with more than 12 nodes, or with more than 100 cards in a scene without nodes.
    return groupPods(groupHistory(makeGraph(cards, graph.links)), nodes > 12 || (!nodes && cards.length > 100) ? 2 : nodes > 4 ? 3 : 6);
  }

  /**
   * @param {Graph} graph What is drawn.
   * @param {Frame} frame
   */
  draw(graph, frame) {
    const { cards: things = [], omitted = {} } = this.view === "focus" ? /** @type {Partial<Overview>} */ ({}) : frame[this.view];
    const aside = this.folding ? this.folding.choose(frame) : new Set();
    const folded = things.filter(({ id, isSystem }) => aside.has(id) && !isSystem).length;
    const system = things.filter((thing) => thing.isSystem).length;
    this.all.hidden = !folded && !this.showsAll;
    this.all.setAttribute("aria-pressed", String(this.showsAll));
    setText(this.all, tr("Show all", "显示全部") + (folded ? ` (+${folded})` : ""));
    this.system.hidden = !system;
    this.system.setAttribute("aria-pressed", String(this.showsSystem));
    setText(this.system, `${tr("System namespaces", "系统命名空间")} (${system})`);

    // The summary names what is down, which may be scrolled out of view, or else counts what there is.
    const cards = this.view === "cluster" ? graph.cards.flatMap((card) => card.members || card) : [];
    /** @type {(among: GraphCard[], kinds: string[]) => string[]} */
    const counts = (among, kinds) =>
      kinds.flatMap((kind) => {
        const { length } = among.filter(({ icon, mark }) => icon === kind && mark !== "removed");
        return length ? countName(length, kind) : [];
      });
    const down = cards.filter(({ health }) => health === "down");
    const names = down.filter(({ icon }) => ["Node", "Host", "Component"].includes(icon)).flatMap(({ name, parent }) => {
      const holder = cards.find(({ id }) => id === parent);
      if (!holder || holder.icon === "ControlPlane") return name;
      return holder.health === "down" ? [] : `${name} (${holder.name})`;
    });
    const failures = [...names, ...counts(down, ["Pod", "Container"])].join(tr(", ", "、"));
    const unlisted = Object.entries(omitted).map(([kind, count]) => countName(count, kind)).join(", ");
    const texts = failures ? [tr("✕ Down: ", "✕ 故障：") + failures] : counts(cards, ["Node", "Pod", "Container"]);
    if (unlisted) texts.push(tr(`Not shown: ${unlisted}`, `未显示：${unlisted}`));
    this.summary.classList.toggle("is-down", failures !== "");
    this.summary.title = texts.join(" · ");
    setText(this.summary, this.summary.title);
  }
}
