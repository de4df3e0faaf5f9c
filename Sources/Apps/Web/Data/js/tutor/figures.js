import { el, fillElement, tr } from "../base.js";
import { byID } from "../graph/model.js";
import { GraphScene } from "../graph/scene.js";
import { WHY_THINGS } from "../prose/why.js";
import { markNames } from "./names.js";

/** @typedef {import("./session.js").SessionPage} SessionPage */

/** Ties the text to the picture: the links of `why`, the names of things, and a phone's small picture. */
export class TextFigures {
  /** @param {SessionPage} page */
  constructor(page) {
    this.page = page;
    /** @type {Frame | null} The latest frame. */
    this.frame = null;
    /** @type {Map<string, Thing>} */
    this.things = new Map();
    /** @type {GraphScene | null} */
    this.scene = null;
    this.isListening = false;
    // The button below it leads to the picture that can be operated.
    this.canvas = el("div", { class: "figure-canvas", inert: true, "aria-hidden": true, hidden: true });
    page.log.figure.prepend(this.canvas);
    page.views.compact.addEventListener("change", () => this.draw(false));
    page.log.element.addEventListener("click", ({ target }) => {
      const link = target instanceof Element && target.closest(".is-link");
      if (link && String(getSelection()).trim() === "") this.select(link);
    });
  }

  /** Follows the page's viewer, once there is one. */
  update() {
    const { viewer } = this.page;
    if (viewer && !this.isListening) viewer.onFrame((frame) => this.show(frame));
    this.isListening = viewer !== null;
    this.offerLinks();
  }

  /** @param {Frame} frame */
  show(frame) {
    const hasChanged = !this.frame || JSON.stringify(this.frame.picture) !== JSON.stringify(frame.picture);
    this.frame = frame;
    this.page.panes.classList.toggle("is-blank", frame.isBlank === true);
    this.things = byID(frame.isBlank ? [] : [...frame.cluster.cards, ...frame.objects.cards]);
    const turn = this.page.log.latest();
    if (turn) markNames(turn, [...this.things.values()]);
    this.offerLinks();
    this.page.commands.update();
    this.draw(hasChanged);
  }

  /** @param {Element} row */
  thingOf(row) {
    return (WHY_THINGS.get(row) || []).find((id) => this.things.has(id));
  }

  /** A row is a link for as long as its thing exists. */
  offerLinks() {
    const attributes = { role: "button", tabindex: -1, title: tr("Show in the picture", "在图示中查看") };
    for (const row of this.page.log.list.querySelectorAll(".why-row")) {
      const isLink = this.thingOf(row) !== undefined && !this.page.editor.isOpen();
      if (isLink === row.classList.contains("is-link")) continue;
      if (row.classList.toggle("is-link")) fillElement(row, attributes, []);
      else for (const name of Object.keys(attributes)) row.removeAttribute(name);
    }
  }

  /** @param {Element} link */
  select(link) {
    const { page } = this;
    const [{ viewer, views }, id] = [page, this.thingOf(link)];
    if (!viewer || !id) return;
    if (!page.wantsPicture) page.togglePicture();
    if (views.compact.matches) page.log.pictureButton.click();
    const { stage } = viewer;
    /** @type {SceneName[]} */
    const names = [stage.tabs.current, "focus", "objects", "cluster"];
    const name = names.find((it) => stage.things(it).some((thing) => thing.id === id));
    if (name && name !== stage.tabs.current) stage.openTab(name);
    stage.select(id);
  }

  /** @param {boolean} hasChanged */
  draw(hasChanged) {
    const { frame, page: { log, views } } = this;
    const turn = log.latest();
    if (!frame || !turn) return;
    const wasShown = !this.canvas.hidden && turn.contains(this.canvas);
    // Elsewhere, the cards are not what the text is about, and could give an answer away.
    const isWanted = frame.scene === "focus" || (frame.scene !== "packet" && frame.change !== undefined);
    this.canvas.hidden = !views.compact.matches || frame.isBlank === true || !isWanted || frame.picture.length === 0;
    if (!this.canvas.hidden) {
      if (!turn.contains(log.figure) && (hasChanged || !log.figure.isConnected)) {
        turn.insertBefore(log.figure, turn.querySelector(":scope > .is-instruction"));
      } else if (!wasShown && log.reading && log.isFollowing && turn.contains(log.figure)) {
        // It has pushed down the text after it.
        log.isUnread = true;
      }
      const cards = frame.picture.flatMap((card) => [card, ...(card.parts || [])]);
      this.canvas.classList.toggle("is-tall", cards.length > 3 || cards.some(({ cause }) => cause));
      this.scene = this.scene || new GraphScene(this.canvas, { select() {}, selected: () => null, matches: () => null }, "focus");
      this.canvas.style.minHeight = "";
      this.scene.update(frame, null);
      // It cannot be scrolled, so it grows for the cards that are never folded.
      this.canvas.style.minHeight = this.scene.sizer.style.height;
    }
    log.fit();
  }
}
