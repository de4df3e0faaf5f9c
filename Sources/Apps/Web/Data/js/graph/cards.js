import { el, fillElement, pageLanguage, setText, tr } from "../base.js";
import { Bands } from "./bands.js";
import { CardControls } from "./controls.js";
import { drawFace, faceSignature } from "./faces.js";
import { formOf, groupBy, isImage } from "./model.js";
import { describe, markName } from "./words.js";

const IMAGE_COLORS = 5;
/** @type {Map<string, number>} An image keeps its color for as long as the page is open. */
const colors = new Map();

/** @type {(image: string) => string} An image is the same in a registry as on the machine that built it. */
const version = (image) => image.slice(image.lastIndexOf("/") + 1);

/**
 * Gives an element these children. Those that are in order already are not reinserted, which would take their focus.
 * @param {Element} parent
 * @param {Element[]} children
 */
function setChildren(parent, children) {
  const kept = new Set(children);
  for (const child of [...parent.children]) if (!kept.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next) next = child.nextSibling;
    else parent.insertBefore(child, next);
  }
}

/** Keeps one element for each card of a graph, inside the element of its holder. */
export class CardLayer {
  /**
   * @param {SceneContext} context
   * @param {(card: GraphCard) => void} activate
   */
  constructor(context, activate) {
    this.context = context;
    this.activate = activate;
    this.element = el("div", { class: "graph-cards" });
    /** @type {Map<string, {card: GraphCard, box: HTMLElement, face: HTMLElement, badge: HTMLElement, controls: CardControls, drawn: string}>} */
    this.entries = new Map();
    /** @type {Map<string, HTMLElement>} The elements of the families and the rows. */
    this.groups = new Map();
  }

  /** @param {Graph} graph */
  show(graph) {
    const { cards, links } = graph;
    const focused = document.activeElement;
    const hadFocus = this.element.contains(focused);
    const bands = new Bands(graph);
    const outOf = groupBy(links, ({ from }) => from);
    for (const [id, entry] of this.entries) {
      const card = bands.cards.get(id);
      if (!card || isButton(card) !== isButton(entry.card)) this.entries.delete(id);
    }
    chooseColors(cards);
    for (const card of cards) this.draw(card, bands, outOf.get(card.id) || []);
    this.nest(bands);
    // An element loses the focus when it is reinserted or removed.
    const heir = this.element.contains(focused) ? focused : this.element.querySelector(".graph-face");
    if (hadFocus && heir !== document.activeElement && heir instanceof HTMLElement) heir.focus({ preventScroll: true });
  }

  /**
   * @param {GraphCard} card
   * @param {Bands} bands
   * @param {GraphLink[]} links Those from the card.
   */
  draw(card, bands, links) {
    const entry = this.entries.get(card.id) || this.create(card);
    const { box, face, badge, controls } = entry;
    const drawn = pageLanguage() + faceSignature(card);
    if (drawn !== entry.drawn) {
      face.replaceChildren(drawFace(card));
      for (const chip of face.querySelectorAll("[data-image]")) {
        chip.classList.add(`graph-image-${colors.get(version(chip.getAttribute("data-image") || ""))}`);
      }
    }
    this.entries.set(card.id, Object.assign(entry, { card, drawn }));
    const matches = (card.members || [card]).map(({ thing, mark }) =>
      thing && mark !== "removed" ? this.context.matches(thing) : null
    );
    const hits = matches.filter(Boolean).length;
    const isHolder = bands.parts.has(card.id);
    const flags = [
      card.health, card.mark, card.isMarked && "marked", card.cause && "cause", card.parent && "part",
      isHolder && "holder", isHolder && bands.isList(card) && "list", card.members && "group", card.isGoal && "goal",
      card.isBackdrop && "backdrop", hits > 0 && "match", !hits && matches[0] === false && card.icon === "Pod" && "dimmed",
    ];
    box.className = [`graph-card graph-${formOf(card)}`, ...flags.filter(Boolean).map((flag) => `is-${flag}`)].join(" ");
    face.classList.toggle("is-subject", Boolean(card.isMarked));
    // A value that reads old → new needs no badge.
    const isEvident = card.mark === "changed" && (card.oldState || card.facts.some(({ old }) => old));
    const mark = card.mark && !isEvident ? markName(card.mark) : "";
    setText(badge, hits && hits < matches.length ? tr(`${hits} matching`, `${hits} 个匹配`) : mark);
    const attributes = {
      "data-id": card.id,
      [isButton(card) ? "aria-description" : "aria-label"]: describe(card, bands.cards, links, hits > 0, !isButton(card)),
      "aria-pressed": isSelectable(card) ? card.id === this.context.selected() : null,
      title: card.name,
    };
    fillElement(face, attributes, []);
    const offered = this.context.controls && card.mark !== "removed" ? this.context.controls(card.id) : [];
    setChildren(controls.element, controls.update(card, offered));
  }

  /** @param {Bands} bands Puts each card's element into its row, and each row into its holder or family. */
  nest(bands) {
    const earlier = this.groups;
    this.groups = new Map();
    /** @type {(key: string, className: string, children: HTMLElement[]) => HTMLElement} */
    const group = (key, className, children) => {
      const element = earlier.get(key) || el("div");
      this.groups.set(key, Object.assign(element, { className }));
      setChildren(element, children);
      return element;
    };
    /** @type {(key: string, rows: GraphRow[]) => HTMLElement[]} */
    const drawRows = (key, rows) =>
      rows.map(({ band, cards, flags }) => group(`${key}\n${band}`, ["graph-band", ...flags].join(" "), cards.flatMap(drawCard)));
    /** @type {(card: GraphCard) => HTMLElement[]} */
    const drawCard = (card) => {
      const entry = this.entries.get(card.id);
      if (!entry) return [];
      const parts = bands.parts.get(card.id) || [];
      setChildren(entry.box, [entry.face, entry.controls.element, entry.badge, ...drawRows(card.id, bands.rows(parts, card.id))]);
      return [entry.box];
    };
    const families = bands.families().map((cards, index) => group(`\n${index}`, "graph-family", drawRows(`\n${index}`, bands.rows(cards, ""))));
    setChildren(this.element, families);
  }

  /** @param {GraphCard} card */
  create(card) {
    const attributes = { class: "graph-face", tabindex: 0 };
    const face = isButton(card) ? el("button", { ...attributes, type: "button" }) : el("div", { ...attributes, role: "img" });
    const controls = new CardControls((line) => this.context.operate?.(line));
    const box = el("div");
    box.addEventListener("click", ({ target }) => {
      if (!(target instanceof Element) || target.closest(".graph-card, .graph-controls") !== box) return;
      // A click on a part that opens nothing goes to its holder.
      let entry = this.entries.get(card.id);
      while (entry && !isButton(entry.card)) entry = this.entries.get(entry.card.parent);
      if (entry) this.activate(entry.card);
    });
    return { card, face, box, controls, badge: el("span", { class: "graph-badge", "aria-hidden": true }), drawn: "" };
  }

  /** @returns {Map<string, GraphBox>} Where the browser has put the cards. Transforms do not count. */
  measure() {
    /** @type {Map<string, GraphBox>} */
    const boxes = new Map();
    for (const [id, { box, face }] of this.entries) {
      let [x, y] = [0, 0];
      for (let it = /** @type {Element | null} */ (box); it instanceof HTMLElement && it !== this.element; it = it.offsetParent) {
        x += it.offsetLeft;
        y += it.offsetTop;
      }
      const [w, h] = [box.offsetWidth, box.offsetHeight];
      const text = box.classList.contains("is-holder") && face.firstElementChild;
      boxes.set(id, { x, y, w, h, head: text ? face.offsetHeight : h, title: text instanceof HTMLElement ? text.offsetWidth : w });
    }
    return boxes;
  }

  /**
   * Lets each card glide to its place, and returns true if any does.
   * @param {Map<string, GraphBox>} boxes
   * @param {Map<string, GraphBox>} before
   */
  glide(boxes, before) {
    /** @type {(id: string) => number[]} */
    const shift = (id) => {
      const [to, from] = [boxes.get(id), before.get(id)];
      const entry = this.entries.get(id);
      if (to && from) return [from.x - to.x, from.y - to.y];
      return entry ? shift(entry.card.parent) : [0, 0];
    };
    let glides = false;
    for (const [id, { box, card }] of this.entries) {
      if (!before.has(id)) box.animate({ opacity: [0.3, 1], scale: [0.94, 1] }, 180);
      // A part moves with its holder.
      const [x, y] = shift(id).map((length, axis) => length - shift(card.parent)[axis]);
      if (Math.hypot(x, y) < 2) continue;
      glides = true;
      box.animate({ translate: [`${x}px ${y}px`, "0 0"] }, { duration: 260, easing: "ease-out" });
    }
    return glides;
  }
}

/** @param {GraphCard[]} cards A new image gets an unused color, or else one that no image in the picture has. */
function chooseColors(cards) {
  const images = new Set(cards.flatMap(({ facts }) => facts.filter(isImage).map(({ text }) => version(text || ""))));
  const all = [...Array(IMAGE_COLORS).keys()];
  for (const image of [...images].filter((it) => !colors.has(it))) {
    const unused = all.filter((color) => ![...colors.values()].includes(color));
    const absent = all.filter((color) => ![...images].some((it) => colors.get(it) === color));
    colors.set(image, [...unused, ...absent, IMAGE_COLORS - 1][0]);
  }
}

/** @param {GraphCard} card */
function isButton(card) {
  return Boolean(card.members || card.unfolds) || isSelectable(card);
}

/** @param {GraphCard} card Some kinds have commands even though no overview has them. */
function isSelectable({ thing, members, icon, isGoal }) {
  return !members && !isGoal && (thing !== undefined || ["Image", "Volume", "Release", "Container"].includes(icon));
}
