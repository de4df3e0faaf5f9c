"use strict";

/** Draws a frame's cards. */
class FocusScene {
  /** @param {HTMLElement} container */
  constructor(container) {
    this.container = container;
  }

  /** @param {Frame} frame */
  update(frame) {
    /** @type {(cards: Card[]) => HTMLElement} */
    const list = (cards) =>
      el("ul", null, cards.map(({ kind, name, state, facts = [], parts = [], children = [] }) =>
        el("li", null, [kind, name, state, ...facts.map(({ text }) => text)].join(" "), list([...parts, ...children]))
      ));
    this.container.replaceChildren(list(frame.picture || []));
  }
}
