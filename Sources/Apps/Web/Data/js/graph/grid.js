import { clamp, groupBy, sum } from "./model.js";

/** What a free place costs. A distance from the wanted one counts by its share of the grid's width. */
const COSTS = { width: 2, row: 2.6, stranger: 1, touching: 0.8, narrow: 0.5 };
/** A pod takes another row rather than leave its owner or Service. */
const POD_COSTS = { width: 5, stranger: 3 };
/** The room for a line and its tip on both sides of a label. */
const LINE = 44;

/** @type {(card: GraphCard) => boolean} */
const isClient = ({ icon }) => icon === "Client" || icon === "Terminal";

/** Gives the cards in one holder their rows and columns. A card that had a place keeps it while there is room. */
export class Grid {
  /**
   * @param {number} width
   * @param {number} gap
   * @param {number} least The least width of a column.
   */
  constructor(width, gap, least) {
    this.width = width;
    this.gap = gap;
    this.columns = Math.max(1, Math.floor((width + gap) / (least + gap)));
    this.pitch = (width + gap) / this.columns;
    /** @type {Map<string, GraphCell[]>} */
    this.rows = new Map();
    /** @type {Set<GraphCell>} */
    this.placed = new Set();
  }

  /** @param {number} width Rounded up to whole columns. */
  round(width) {
    return clamp(Math.ceil((width + this.gap) / this.pitch - 0.001), 1, this.columns) * this.pitch - this.gap;
  }

  /**
   * @param {GraphCell[]} cells
   * @param {boolean} isCentered False to fill the free places in order.
   * @returns {GraphCell[][]} The rows, from the top.
   */
  fill(cells, isCentered) {
    cells.sort((a, b) => Number(isClient(b.card)) - Number(isClient(a.card)));
    // The cards on display go first, and then those that return.
    for (const isShown of [true, false]) {
      for (const cell of cells) {
        const { old } = cell;
        if (!old || old.isShown !== isShown) continue;
        const w = Math.max(cell.least, Math.min(old.w, cell.wanted));
        if (this.isFree(cell, old.row, old.x, w)) this.put(Object.assign(cell, { y: isShown ? old.y : undefined }), old.row, old.x, w);
      }
    }
    for (const cell of this.placed) if (this.isFree(cell, cell.row, cell.x, cell.wanted)) cell.w = cell.wanted;
    const fresh = cells.filter((cell) => !this.placed.has(cell)).sort((a, b) => a.band - b.band);
    for (const band of groupBy(fresh, (cell) => cell.band).values()) {
      for (const [center, brood] of groupBy(band, (cell) => this.center(cell))) {
        const width = Math.min(this.width, sum(brood.map(({ wanted }) => wanted + this.gap)) - this.gap);
        let offset = 0;
        for (const cell of brood) {
          if (offset + cell.wanted > width + 1) offset = 0;
          const left = isCentered && !cell.isMachine ? clamp(center - width / 2, 0, this.width - width) + offset : null;
          const [wide, narrow] = [cell.wanted, cell.narrow].map((w) => this.find(cell, left, w));
          const { row, x, w } = narrow.cost + COSTS.narrow < wide.cost ? narrow : wide;
          this.put(cell, row, x, w);
          offset += cell.wanted + this.gap;
        }
      }
    }
    return [...this.rows.values()].sort(([a], [b]) => a.band - b.band || a.row - b.row);
  }

  /** @param {GraphCell} cell The middle of the cards that it is linked to. A client starts at the left, and a Gateway stays out of its way. */
  center({ ties, card, isMachine }) {
    if (isClient(card) || isMachine) return 0;
    if (card.icon === "Gateway") return this.width;
    const known = ties.filter(({ other }) => this.placed.has(other));
    const owners = known.filter(({ link }) => link.kind === "owns" && link.to === card.id);
    const centers = (owners.length ? owners : known).map(({ other }) => other.x + other.w / 2);
    return centers.length ? sum(centers) / centers.length : this.width / 2;
  }

  /**
   * @param {GraphCell} cell
   * @param {number | null} wanted The left edge; null for the first free place.
   * @param {number} w
   */
  find(cell, wanted, w) {
    const neighbors = cell.ties.map(({ other }) => other);
    // A pod below another ReplicaSet would seem to belong to it.
    const kinds = new Set(neighbors.filter(({ band, isMachine }) => band !== cell.band && !isMachine).map(({ card }) => card.icon));
    const strangers = [...this.placed].filter((it) => Math.abs(it.band - cell.band) === 1 && kinds.has(it.card.icon) && !neighbors.includes(it));
    const costs = cell.card.icon === "Pod" && neighbors.length && !cell.card.role ? POD_COSTS : COSTS;
    let best = { row: 0, x: 0, cost: Infinity };
    for (let row = 0; row * COSTS.row < best.cost; row += 1) {
      for (let x = 0; x === 0 || x + w <= this.width + 1; x += cell.isMachine ? w + this.gap : this.pitch) {
        if (!this.isFree(cell, row, x, w)) continue;
        let cost = row * COSTS.row;
        if (wanted !== null) {
          const touches = this.row(cell, row).some((it) => neighbors.includes(it) && distance(it, x, w) < LINE);
          cost += (costs.width * Math.abs(x - wanted)) / this.width + Number(touches) * COSTS.touching;
          if (strangers.some((it) => !it.card.isBackdrop && distance(it, x, w) < 0)) cost += costs.stranger;
        }
        if (cost < best.cost - 0.001) best = { row, x, cost };
      }
    }
    return { ...best, w };
  }

  /** @type {(cell: GraphCell, row: number) => GraphCell[]} */
  row({ band }, row) {
    return this.rows.get(`${band} ${row}`) || [];
  }

  /** @type {(cell: GraphCell, row: number, x: number, w: number) => boolean} */
  isFree(cell, row, x, w) {
    const clearance = (/** @type {GraphCell} */ it) =>
      Math.max(this.gap, ...cell.ties.filter(({ other, label, link }) => other === it && label.w && link.kind !== "uses" && !it.isMachine).map(({ label }) => label.w + LINE));
    return (x === 0 || x + w <= this.width + 1) && this.row(cell, row).every((it) => it === cell || distance(it, x, w) > clearance(it) - 1);
  }

  /** @type {(cell: GraphCell, row: number, x: number, w: number) => void} */
  put(cell, row, x, w) {
    this.rows.set(`${cell.band} ${row}`, [...this.row(cell, row), cell]);
    this.placed.add(Object.assign(cell, { row, x, w }));
  }
}

/** @type {(cell: GraphCell, x: number, w: number) => number} Negative if they overlap. */
const distance = (cell, x, w) => Math.max(cell.x - x - w, x - cell.x - cell.w);
