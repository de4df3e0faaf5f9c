import { BANDS } from "./bands.js";
import { foldTo, groupPods, withoutBackdrop } from "./fold.js";
import { makeGraph } from "./model.js";

/** More cards than this are folded. */
const MOST_CARDS = { focus: 48, cluster: 600, objects: 120 };
/** The most cards that a click on a count of hidden cards reveals, unless the view's own limit is higher. */
const MOST_UNFOLDED = 300;
/** In a picture that does not fit, more pods than this on a node or in an owner are grouped. */
const MOST_PODS = 6;

/** Puts as much of a graph on the surface as its pane has room for. What still does not fit scrolls. */
export class Fitter {
  /**
   * @param {import("./cards.js").CardLayer} cards
   * @param {GraphView} view
   */
  constructor(cards, view) {
    this.cards = cards;
    this.view = view;
  }

  /**
   * Shows a graph, and returns true if it fits.
   * @param {Graph} graph
   * @param {GraphSize} pane
   * @param {boolean} [isTight] True to leave less room for the lines.
   */
  tries(graph, pane, isTight = false) {
    const { element } = this.cards;
    element.classList.toggle("is-tight", isTight);
    Object.assign(element.style, { width: `${pane.w}px`, minHeight: `${pane.h}px` });
    this.cards.show(graph);
    return element.offsetHeight <= pane.h && element.scrollWidth <= pane.w;
  }

  /**
   * True if a graph fits with all cards that exist, and no band of machines or of linked cards wraps.
   * @param {Graph} whole
   * @param {GraphSize} pane
   */
  holds(whole, pane) {
    if (whole.cards.length > MOST_CARDS.focus || !this.tries(withoutRemoved(whole), pane)) return false;
    const bands = [...this.cards.element.querySelectorAll(".graph-family > :is(.has-machines, .has-lines-above, .has-lines-within)")];
    return bands.every(({ children }) => new Set([...children].map((it) => it instanceof HTMLElement && it.offsetTop)).size === 1);
  }

  /**
   * @param {Graph} whole
   * @param {GraphSize} pane
   * @param {boolean} showsAll True to scroll rather than leave cards out.
   * @returns {{graph: Graph, fits: boolean}} What is shown.
   */
  fit(whole, pane, showsAll) {
    const { view } = this;
    const isReduced = view === "focus" && !showsAll;
    let graph = whole;
    for (graph of isReduced ? reductions(whole) : [foldTo(whole, Math.max(MOST_CARDS[view], showsAll ? MOST_UNFOLDED : 0))]) {
      if (this.tries(graph, pane)) return { graph, fits: true };
    }
    return { graph, fits: isReduced && this.tries(graph, pane, true) };
  }
}

/** @param {Graph} graph */
function withoutRemoved({ cards, links }) {
  return makeGraph(cards.filter(({ mark, isMarked }) => mark !== "removed" || isMarked), links);
}

/**
 * Ever smaller forms of a graph: without what was removed, with crowds grouped, and with less and less backdrop.
 * @param {Graph} whole
 */
function* reductions(whole) {
  let graph = withoutRemoved(whole);
  if (whole.cards.length <= MOST_CARDS.focus) yield whole;
  if (graph.cards.length < Math.min(whole.cards.length, MOST_CARDS.focus + 1)) yield graph;
  graph = groupPods(graph, MOST_PODS);
  yield foldTo(graph, MOST_CARDS.focus);
  for (const band of [BANDS.services, BANDS.routes, BANDS.clients, BANDS.machines, BANDS.workloads]) {
    const smaller = withoutBackdrop(graph, band);
    if (smaller.cards.length < graph.cards.length) yield foldTo(smaller, MOST_CARDS.focus);
    graph = smaller;
  }
}
