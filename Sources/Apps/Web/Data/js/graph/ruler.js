import { el } from "../base.js";
import { drawFace, drawLabel, faceSignature, labelTexts } from "./faces.js";

const MOST_REMEMBERED = 4000;

/** @type {(element: HTMLElement) => GraphSize} */
const sizeOf = (element) => ({ w: element.offsetWidth + 1, h: element.offsetHeight });

/** @typedef {GraphSize & {least: number, element: HTMLElement, heights: Map<number, number>}} Face Its size without wrapping. */

/** Measures each distinct face and label once. */
export class Ruler {
  constructor() {
    this.element = el("div", { class: "graph-ruler", "aria-hidden": true });
    /** @type {Map<string, Face>} */
    this.faces = new Map();
    /** @type {Map<string, GraphSize>} */
    this.labels = new Map();
  }

  /** @param {Graph} graph */
  measure(graph) {
    if (this.faces.size > MOST_REMEMBERED) this.faces.clear();
    const cards = new Map(graph.cards.map((card) => [faceSignature(card), card]));
    const links = new Map(graph.links.map((link) => [labelTexts(link).join(""), link]));
    const faces = [...cards].filter(([key]) => !this.faces.has(key)).map(([key, card]) => ({ key, element: drawFace(card) }));
    const labels = [...links].filter(([key]) => key && !this.labels.has(key)).map(([key, link]) => ({ key, element: drawLabel(link) }));
    this.element.replaceChildren(...[...faces, ...labels].map(({ element }) => element));
    for (const { key, element } of labels) this.labels.set(key, sizeOf(element));
    const sizes = faces.map(({ element }) => sizeOf(element));
    for (const { element } of faces) element.style.width = "min-content";
    faces.forEach(({ key, element }, index) => {
      this.faces.set(key, { ...sizes[index], least: sizeOf(element).w, element, heights: new Map() });
    });
    this.element.replaceChildren();
  }

  /** @param {GraphCard} card */
  face(card) {
    return /** @type {Face} */ (this.faces.get(faceSignature(card)));
  }

  /**
   * The height of a card's own text.
   * @param {GraphCard} card
   * @param {number} room
   */
  height(card, room) {
    const [{ w, h, element, heights }, width] = [this.face(card), Math.floor(room)];
    if (w <= width) return h;
    if (!heights.has(width)) {
      element.style.width = `${width}px`;
      heights.set(width, this.element.appendChild(element).offsetHeight);
      element.remove();
    }
    return Number(heights.get(width));
  }

  /** @param {GraphLink} link */
  label(link) {
    return this.labels.get(labelTexts(link).join("")) || { w: 0, h: 0 };
  }
}
