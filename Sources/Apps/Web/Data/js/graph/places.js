import { foldTo, groupPods, withoutBackdrop } from "./fold.js";
import { Layout } from "./layout.js";
import { makeGraph, slotKey } from "./model.js";

/** More cards than this are folded without trying to fit them. */
const MOST_CARDS = { focus: 48, cluster: 600, objects: 120 };
/** The most cards that a click on a count of hidden cards reveals, unless the view's own limit is higher. */
const MOST_UNFOLDED = 300;
/** In a picture that does not fit, more pods than this on a node or of an owner are grouped. */
const MOST_PODS = 6;
/** The most places that are kept for cards that may return. */
const MOST_ABSENT = 200;

/** Remembers where a view's cards are, and fits each new graph around them. */
export class Places {
  /**
   * @param {import("./ruler.js").Ruler} ruler
   * @param {GraphView} view
   */
  constructor(ruler, view) {
    this.ruler = ruler;
    this.view = view;
    this.width = 0;
    /** @type {Map<string, GraphPlace>} */
    this.known = new Map();
  }

  /**
   * True if a graph fits with all cards that exist, no broken word, and its machines side by side.
   * @param {Graph} whole
   * @param {GraphSize} pane
   */
  holds(whole, pane) {
    if (whole.cards.length > MOST_CARDS.focus) return false;
    const graph = withoutRemoved(whole);
    const tries = pane.w === this.width ? [this.known, this.withoutGaps(graph)] : [new Map()];
    return tries.some((earlier) => {
      const { fits, cells } = new Layout(graph, this.ruler, pane, this.view, earlier);
      const isCramped = (/** @type {GraphCell} */ { card, isMachine, row, w }) => (isMachine && row > 0) || this.ruler.face(card).least > w;
      return fits && ![...cells.values()].some(isCramped);
    });
  }

  /**
   * @param {Graph} whole
   * @param {GraphSize} pane
   * @param {boolean} showsAll True to scroll rather than leave cards out.
   */
  fit(whole, pane, showsAll) {
    const { ruler, view } = this;
    if (pane.w !== this.width) this.known = new Map();
    this.width = pane.w;
    const first = foldTo(whole, Math.max(MOST_CARDS[view], showsAll ? MOST_UNFOLDED : 0));
    let layout = new Layout(first, ruler, pane, view, this.known);
    for (const graph of view === "focus" && !showsAll && (!layout.fits || first !== whole) ? reductions(whole) : []) {
      layout = new Layout(graph, ruler, pane, view, this.known);
      if (!layout.fits) layout = new Layout(graph, ruler, pane, view, this.withoutGaps(graph));
      if (!layout.fits && !graph.cards.some(({ isBackdrop }) => isBackdrop)) layout = new Layout(graph, ruler, pane, view, new Map());
      if (layout.fits) break;
    }
    this.known = new Map([...layout.earlier].slice(-MOST_ABSENT).map(([key, place]) => [key, { ...place, isShown: false }]));
    for (const { card, band, row, x, y, w } of layout.cells.values()) {
      this.known.set(slotKey(card), { band, row, x, y, w, isShown: true });
    }
    return layout;
  }

  /** @param {Graph} graph The places of each band's first row. Its other cards may fill gaps, and parts may move up. */
  withoutGaps({ cards }) {
    return new Map(cards.flatMap((card) => {
      const place = this.known.get(slotKey(card));
      return place && place.row === 0 ? [[slotKey(card), card.parent ? { ...place, y: undefined } : place]] : [];
    }));
  }

  /** In another world, a name stands for another thing. */
  forgetAbsent() {
    this.known = new Map([...this.known].filter(([, { isShown }]) => isShown));
  }
}

/** @param {Graph} graph */
function withoutRemoved({ cards, links }) {
  return makeGraph(cards.filter(({ mark, isMarked }) => mark !== "removed" || isMarked), links);
}

/**
 * Ever smaller forms of a graph: without what was removed, with crowds grouped, with less and less backdrop, and folded around its subject.
 * @param {Graph} whole
 */
function* reductions(whole) {
  let graph = withoutRemoved(whole);
  if (graph.cards.length <= MOST_CARDS.focus) yield graph;
  graph = groupPods(graph, MOST_PODS);
  for (const band of [-1, 2, 1, 0, 3]) {
    graph = withoutBackdrop(graph, band);
    yield foldTo(graph, MOST_CARDS.focus);
  }
  for (let count = Math.min(graph.cards.length, MOST_CARDS.focus); count > 3; ) {
    count = Math.floor(count * 0.85);
    yield foldTo(graph, count);
  }
}
