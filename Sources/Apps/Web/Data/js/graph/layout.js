import { BAND_COUNT, bandOf, shelves } from "./bands.js";
import { Grid } from "./grid.js";
import { byID, formOf, groupBy, slotKey } from "./model.js";

/** Pixels: around the picture, around a card's parts, and between cards with room for a line. */
const GAP = { margin: 15, padding: 8, lane: 26 };
/** The least widths of a column, of one inside a card, of a part other than a component, and of a Docker container. */
const WIDTHS = { column: 146, inner: 64, part: 128, container: 190 };
/** A card takes another column if it is taller than this, and that makes it shorter by a fifth. */
const TALL = { card: 84, row: 30, alone: 140 };
/** In a pane that is at least `height` tall, each band starts a share of it below the one before. Routes to Services need room for labels. */
const BAND = { height: 320, share: 0.17, withServices: 0.25 };
const EMPTY_MACHINE = 68;

/** The rectangles of a graph's cards. They depend only on the graph, the pane and the earlier places. */
export class Layout {
  /**
   * @param {Graph} graph
   * @param {import("./ruler.js").Ruler} ruler
   * @param {GraphSize} pane
   * @param {GraphView} view
   * @param {Map<string, GraphPlace>} earlier By `slotKey`.
   */
  constructor(graph, ruler, pane, view, earlier) {
    ruler.measure(graph);
    this.graph = graph;
    this.ruler = ruler;
    this.earlier = earlier;
    this.cards = byID(graph.cards);
    this.parts = groupBy(graph.cards, ({ parent }) => parent);
    this.incoming = groupBy(graph.links, ({ to }) => to);
    /** @type {Map<string, GraphCell>} Relative to their holders. */
    this.cells = new Map();
    const grid = new Grid(pane.w - 2 * GAP.margin, GAP.lane, WIDTHS.column);
    this.shelves = view === "objects" ? shelves(graph, grid.columns) : new Map();
    const has = (/** @type {string} */ kind) => graph.cards.some(({ icon }) => icon === kind);
    const share = has("Service") && !has("Node") ? BAND.withServices : BAND.share;
    const pitch = view === "focus" && pane.h >= BAND.height ? share * pane.h : 0;
    this.w = pane.w;
    this.h = Math.max(pane.h, this.stack(this.arrange(null, grid), GAP.margin, pane.h - GAP.padding, pitch) + GAP.padding);
    this.fits = this.h <= pane.h + 0.5;
    /** @type {Map<string, GraphBox>} */
    this.boxes = new Map();
    for (const { id, parent } of graph.cards) {
      const { card, x, y = 0, w, h, head } = /** @type {GraphCell} */ (this.cells.get(id));
      const holder = this.boxes.get(parent) || { x: GAP.margin - GAP.padding, y: 0 };
      const title = Math.floor(this.parts.has(id) && !card.facts.length && !card.cause ? Math.min(w, ruler.face(card).w) : w);
      this.boxes.set(id, { x: holder.x + GAP.padding + Math.round(x), y: holder.y + Math.round(y), w: Math.floor(w), h, head, title });
    }
  }

  /** @param {GraphCard} card Its parts are rows in a fixed order. */
  isList(card) {
    return formOf(card) === "pod" || (this.parts.get(card.id) || []).some((it) => ["layer", "row"].includes(formOf(it)));
  }

  /** @type {(card: GraphCard) => number} The width at which no word breaks. */
  least(card) {
    const parts = (this.parts.get(card.id) || []).map((part) => this.least(part) + 2 * GAP.padding);
    return Math.max(this.ruler.face(card).least, formOf(card) === "component" ? 0 : WIDTHS.part, ...parts);
  }

  /** @type {(card: GraphCard, grid: Grid, tall: number) => number} The width at which it reads well. */
  ample(card, grid, tall) {
    const parts = this.parts.get(card.id) || [];
    const limit = ["layer", "row", "command"].includes(formOf(card)) ? TALL.row : tall;
    const height = (/** @type {number} */ width) => this.ruler.height(card, width);
    let w = grid.round(Math.max(this.least(card), formOf(card) === "container" && card.thing ? WIDTHS.container : 0));
    while (w < grid.width - 1 && height(w) > limit && height(w + grid.pitch) < 0.81 * height(w)) w += grid.pitch;
    const row = this.isList(card) ? 0 : Math.min(parts.length * 1.4 * WIDTHS.column, 0.74 * grid.width);
    if (card.icon === "Network" && card.parent) return grid.width;
    const padding = card.parent ? 2 * GAP.padding : 0;
    return Math.max(w, grid.round(row), ...parts.map((part) => grid.round(this.ample(part, grid, tall) + padding)));
  }

  /**
   * @param {GraphCard | null} holder
   * @param {Grid} grid
   * @returns {GraphCell[][]} The rows of its parts.
   */
  arrange(holder, grid) {
    const id = holder ? holder.id : "";
    const isList = holder !== null && this.isList(holder);
    const cells = (this.parts.get(id) || []).map((card, index) => {
      const band = isList ? index : bandOf(card) + BAND_COUNT * (this.shelves.get(card.id) || 0);
      const isMachine = formOf(card) === "machine" && (!card.role || Boolean(card.health));
      const known = isList ? undefined : this.earlier.get(slotKey(card));
      // A pod on display stays where it is when it becomes a client.
      const old = known && (known.band === band || (known.isShown && formOf(card) !== "machine")) ? known : undefined;
      const least = isMachine ? Math.min(grid.width, this.least(card)) : grid.round(this.least(card));
      /** @type {GraphCell} */
      const cell = { card, old, isMachine, least, narrow: 0, wanted: 0, ties: [], band: old ? old.band : band, row: 0, x: 0, w: 0, h: 0, head: 0 };
      this.cells.set(card.id, cell);
      return cell;
    });
    for (const band of groupBy(cells, (cell) => cell.band).values()) this.chooseWidths(band, grid);
    /** @type {(card: GraphCard | undefined) => GraphCell | undefined} A part's link counts as one of its holder. */
    const lift = (card) => card && (card.parent === id ? this.cells.get(card.id) : lift(this.cards.get(card.parent)));
    for (const link of this.graph.links) {
      const [from, to] = [link.from, link.to].map((end) => lift(this.cards.get(end)));
      if (!from || !to || from === to) continue;
      from.ties.push({ other: to, link, label: this.ruler.label(link) });
      to.ties.push({ other: from, link, label: this.ruler.label(link) });
    }
    // Machines stand in the order of their names, whichever is the subject.
    const machines = cells.filter(({ isMachine }) => isMachine).sort((a, b) => (a.card.name || "").localeCompare(b.card.name || "", "en", { numeric: true }));
    const rows = grid.fill([...machines, ...cells.filter(({ isMachine }) => !isMachine)], !holder);
    for (const cell of cells) {
      cell.h = cell.head = this.ruler.height(cell.card, cell.w);
      if (!this.parts.has(cell.card.id)) continue;
      const inner = new Grid(Math.floor(cell.w) - 2 * GAP.padding, GAP.padding, this.isList(cell.card) ? Infinity : WIDTHS.inner);
      cell.h = this.stack(this.arrange(cell.card, inner), cell.head, Infinity, 0) + GAP.padding;
    }
    return rows;
  }

  /**
   * Machines divide their rows evenly. Other cards take more than their share of a row only if they would be very tall.
   * @param {GraphCell[]} band
   * @param {Grid} grid
   */
  chooseWidths(band, grid) {
    const machines = band.filter(({ isMachine }) => isMachine);
    const most = new Grid(grid.width, grid.gap, Math.max(WIDTHS.column, ...machines.map(({ least }) => least))).columns;
    const columns = Math.ceil(machines.length / Math.ceil(machines.length / most));
    const share = Math.floor(grid.columns / band.length) * grid.pitch - grid.gap;
    for (const cell of band) {
      cell.narrow = cell.isMachine ? (grid.width + grid.gap) / columns - grid.gap : this.ample(cell.card, grid, TALL.alone);
      cell.wanted = cell.isMachine ? cell.narrow : Math.max(cell.narrow, Math.min(share, this.ample(cell.card, grid, TALL.card)));
    }
    // Every component has a straight line to an API server that is alone in its band.
    if (band.length === 1 && band[0].card.parent === "ControlPlane") band[0].narrow = band[0].wanted = grid.width;
    // A machine that arrives takes its place in the order of names.
    if (machines.some(({ old, wanted }) => !old || !old.isShown || old.w > wanted + 1)) for (const cell of machines) cell.old = undefined;
  }

  /**
   * Gives rows their tops. One that had a top leaves it only as far as its neighbors or the pane push it.
   * @param {GraphCell[][]} rows
   * @param {number} top
   * @param {number} bottom
   * @param {number} pitch The distance between the usual tops of two bands.
   * @returns {number} The bottom of the last row.
   */
  stack(rows, top, bottom, pitch) {
    const heights = rows.map((row) => Math.max(...row.map(({ h, isMachine }) => Math.max(h, isMachine ? EMPTY_MACHINE : 0))));
    const gaps = rows.map((row, index) => this.gapAbove(row, rows[index - 1] || []));
    const olds = rows.map((row) => Math.min(...row.map(({ y = Infinity }) => y)));
    const limits = [...olds];
    for (let [index, room] = [rows.length - 1, bottom]; index >= 0; index -= 1) {
      limits[index] = Math.min(olds[index], room - heights[index]);
      room = limits[index] - gaps[index];
    }
    return rows.reduce((end, row, index) => {
      // A new row leaves its neighbors some room to grow.
      const slack = pitch && index ? GAP.lane : 0;
      const roomy = Math.min(Math.max(top + pitch * row[0].band, end + gaps[index] + slack), limits[index] - GAP.lane);
      const usual = olds[index] < Infinity ? olds[index] : roomy;
      const y = Math.max(end + gaps[index], Math.floor(Math.min(usual, limits[index])));
      for (const cell of row) Object.assign(cell, { y, h: cell.isMachine ? heights[index] : cell.h });
      return y + heights[index];
    }, top);
  }

  /**
   * The room for the lines that reach a row from above, and for their labels.
   * @param {GraphCell[]} row
   * @param {GraphCell[]} above
   */
  gapAbove(row, above) {
    const [{ card, band, row: number }] = row;
    const ties = row.flatMap((cell) => cell.ties).filter(({ other }) => (other.band - band || other.row - number) < 0);
    const arriving = card.parent ? row.flatMap((cell) => this.incoming.get(cell.card.id) || []) : [];
    const lines = [...ties.map(({ link }) => link), ...arriving.filter(({ from }) => from === card.parent)];
    // Lines also pass on their way further down, and the calls to the API server are no links.
    const isPassed = above.some((cell) => cell.ties.some(({ other }) => other.band > cell.band)) || (card.parent === "ControlPlane" && number === 0);
    const close = !card.parent ? GAP.margin : ["layer", "row"].includes(formOf(card)) ? 3 : GAP.padding;
    const plain = above.length === 0 ? 0 : isPassed ? GAP.lane : close;
    return Math.max(
      plain,
      ...lines.map((link) => GAP.lane + 4 + this.ruler.label(link).h + (link.kind === "blocked" ? 16 : 0)),
      // The count on a branch sits on top of its part.
      ...arriving.filter(({ count, showsCount }) => count && showsCount).map((link) => plain + this.ruler.label(link).h)
    );
  }
}
