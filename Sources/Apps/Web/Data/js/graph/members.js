import { el, setText, tr } from "../base.js";
import { CardLayer } from "./cards.js";

const PAGE = 200;

/** The panel that lists the members of the open group. */
export class MemberPanel {
  /** @param {CardLayer} cards The picture that has the groups. */
  constructor(cards) {
    this.cards = cards;
    this.group = "";
    this.limit = PAGE;
    this.members = new CardLayer(cards.context, cards.activate);
    this.title = el("strong");
    const extend = () => {
      this.limit += PAGE;
      this.draw();
    };
    this.more = el("button", { type: "button", onclick: extend });
    this.close = el("button", { type: "button", onclick: () => this.toggle(this.group) });
    this.element = el(
      "div",
      { class: "graph-panel", role: "group", hidden: true },
      el("header", null, this.title, this.more, this.close),
      this.members.element
    );
  }

  /** @param {string} id */
  toggle(id) {
    this.group = id === this.group ? "" : id;
    this.limit = PAGE;
    this.draw();
    const target = this.group ? [...this.members.entries.values()][0] : this.cards.entries.get(id);
    if (target) target.face.focus();
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    if (event.key !== "Escape" || !this.group) return;
    event.stopPropagation();
    this.toggle(this.group);
  }

  draw() {
    for (const [id, { card, face }] of this.cards.entries) {
      if (card.members) face.setAttribute("aria-expanded", String(id === this.group));
    }
    const entry = this.cards.entries.get(this.group);
    const { members = [], name = "" } = entry ? entry.card : /** @type {Partial<GraphCard>} */ ({});
    if (!entry) this.group = "";
    this.element.hidden = !entry;
    this.members.show({ cards: members.slice(0, this.limit), links: [] });
    this.element.setAttribute("aria-label", name);
    this.more.hidden = members.length <= this.limit;
    setText(this.title, name);
    setText(this.close, tr("Close", "关闭"));
    setText(this.more, tr("Show more", "显示更多"));
  }
}
