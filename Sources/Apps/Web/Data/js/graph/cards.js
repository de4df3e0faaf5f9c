import { el, fillElement, pageLanguage, setText, tr } from "../base.js";
import { drawFace, faceSignature } from "./faces.js";
import { byID, formOf, groupBy, isImage } from "./model.js";
import { describe, markName } from "./words.js";

const IMAGE_COLORS = 5;
/** @type {Map<string, number>} An image keeps its color for as long as the page is open. */
const colors = new Map();

/** @type {(image: string) => string} An image is the same in a registry as on the machine that built it. */
const version = (image) => image.slice(image.lastIndexOf("/") + 1);

/** Keeps one element for each card of a graph, in reading order. */
export class CardLayer {
  /**
   * @param {SceneContext} context
   * @param {(card: GraphCard) => void} activate
   */
  constructor(context, activate) {
    this.context = context;
    this.activate = activate;
    this.element = el("div", { class: "graph-cards" });
    /** @type {Map<string, {card: GraphCard, box: HTMLElement, face: HTMLElement, badge: HTMLElement, drawn: string}>} */
    this.entries = new Map();
  }

  /** @param {Graph} graph */
  show({ cards, links }) {
    const focused = document.activeElement;
    const hadFocus = this.element.contains(focused);
    const [known, outOf] = [byID(cards), groupBy(links, ({ from }) => from)];
    const holders = new Set(cards.map(({ parent }) => parent));
    for (const [id, entry] of this.entries) {
      const card = known.get(id);
      if (card && isButton(card) === isButton(entry.card)) continue;
      entry.box.remove();
      this.entries.delete(id);
    }
    chooseColors(cards);
    let next = this.element.firstChild;
    for (const card of cards) {
      const entry = this.entries.get(card.id) || this.create(card);
      const { box, face, badge } = entry;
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
      const flags = [
        card.health, card.mark, card.isMarked && "marked", card.cause && "cause", card.parent && "part",
        holders.has(card.id) && "holder", card.members && "group", card.isGoal && "goal", card.isBackdrop && "backdrop",
        hits > 0 && "match",
        !hits && matches[0] === false && card.icon === "Pod" && "dimmed",
      ];
      box.className = [`graph-card graph-${formOf(card)}`, ...flags.filter(Boolean).map((flag) => `is-${flag}`)].join(" ");
      face.classList.toggle("is-subject", Boolean(card.isMarked));
      // A value that reads old → new needs no badge.
      const isEvident = card.mark === "changed" && (card.oldState || card.facts.some(({ old }) => old));
      const mark = card.mark && !isEvident ? markName(card.mark) : "";
      setText(badge, hits && hits < matches.length ? tr(`${hits} matching`, `${hits} 个匹配`) : mark);
      const attributes = {
        "data-id": (card.thing || card).id,
        "aria-label": describe(card, known, outOf.get(card.id) || [], hits > 0),
        "aria-pressed": isSelectable(card) ? (card.thing || card).id === this.context.selected() : null,
        title: card.name,
      };
      fillElement(face, attributes, []);
      if (box === next) next = box.nextSibling;
      else this.element.insertBefore(box, next);
    }
    // An element loses the focus when it is reinserted or removed.
    const heir = this.element.contains(focused) ? focused : this.element.querySelector(".graph-face");
    if (hadFocus && heir !== document.activeElement && heir instanceof HTMLElement) heir.focus({ preventScroll: true });
  }

  /** @param {GraphCard} card */
  create(card) {
    const attributes = { class: "graph-face", tabindex: 0 };
    const face = isButton(card) ? el("button", { ...attributes, type: "button" }) : el("div", { ...attributes, role: "img" });
    // A click on a part that opens nothing goes to its holder.
    const onclick = () => {
      let entry = this.entries.get(card.id);
      while (entry && !isButton(entry.card)) entry = this.entries.get(entry.card.parent);
      if (entry) this.activate(entry.card);
    };
    const badge = el("span", { class: "graph-badge", "aria-hidden": true });
    return { card, face, badge, box: el("div", { onclick }, face, badge), drawn: "" };
  }

  /**
   * @param {Map<string, GraphBox>} boxes
   * @param {Map<string, GraphBox> | null} before Where the cards glide from.
   * @returns {boolean} Whether any card glides.
   */
  place(boxes, before) {
    let glides = false;
    for (const [id, { box, face }] of this.entries) {
      const [to, from] = [/** @type {GraphBox} */ (boxes.get(id)), before && before.get(id)];
      Object.assign(box.style, { left: `${to.x}px`, top: `${to.y}px`, width: `${to.w}px`, height: `${to.h}px` });
      face.style.height = `${to.head}px`;
      if (before && !from) box.animate({ opacity: [0.3, 1], scale: [0.94, 1] }, 180);
      if (!from || Math.hypot(from.x - to.x, from.y - to.y) < 2) continue;
      glides = true;
      box.animate({ translate: [`${from.x - to.x}px ${from.y - to.y}px`, "0 0"] }, { duration: 260, easing: "ease-out" });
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
