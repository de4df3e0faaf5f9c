import { pageLanguage, tr } from "../base.js";
import { pooledMember, readPooled } from "../viewer/pool.js";
import { RecentValues } from "../viewer/recent.js";
import { changeStops, hopStops } from "../viewer/track.js";

/**
 * The frames that are embedded in a transcript page.
 * @implements {Source}
 */
export class RecordedSource {
  /** @param {RecordedPictures} pictures */
  constructor(pictures) {
    this.pictures = pictures;
    /** @type {FrameSummary[]} */
    this.list = pictures.frames.map((index) =>
      readPooled(pictures.pool, index, ["n", "input", "step", "scene"])
    );
    /** @type {RecentValues<Frame>} */
    this.frames = new RecentValues(16);
  }

  /**
   * The stops of an input: its changes, the hops that it passed, and its end.
   * @param {number} n
   * @returns {ViewerStop[]}
   */
  stops(n) {
    const { pool, frames } = this.pictures;
    /** @type {(frame: number, ...keys: string[]) => number} */
    const find = (frame, ...keys) => keys.reduce((index, key) => pooledMember(pool, index, key), frames[frame]);
    const position = (/** @type {number} */ frame) => Number(pool[find(frame, "packet", "position")]);
    const [changes, hops] = [pool[find(n, "changes")], find(n, "packet", "trace", "hops")];
    const first = hops === find(n - 1, "packet", "trace", "hops") ? position(n - 1) + 1 : 0;
    const passed = hops >= 0 && first < position(n) ? hopStops(n, readPooled(pool, hops)).slice(first, position(n)) : [];
    return [...changeStops(n, Array.isArray(changes) ? changes.length - 1 : 0), ...passed, { n }];
  }

  summaries() {
    return this.list;
  }

  /**
   * @param {number} n
   * @returns {Promise<Frame>}
   */
  async frame(n) {
    const frame = this.frames.get(n, () => readPooled(this.pictures.pool, this.pictures.frames[n]));
    // The reader chooses the page's language, whatever language the learner used.
    return Object.defineProperty(frame, "language", { get: pageLanguage });
  }

  /**
   * @param {number} n
   * @param {number[]} indices
   * @returns {Promise<(ChangeScenes | null)[]>}
   */
  async changeScenes(n, indices) {
    const { pool, entries } = this.pictures.changeScenes;
    return indices.map((index) => {
      for (let i = 0; i < entries.length; i += 3) {
        if (entries[i] === n && entries[i + 1] === index) return readPooled(pool, entries[i + 2]);
      }
      return null;
    });
  }

  /**
   * @param {number} n
   * @param {string} id
   * @param {number} [change]
   * @returns {Promise<Details | null>}
   */
  async details(n, id, change) {
    const omitted = tr("(Not included in this page.)", "（此页面未包含这项内容。）");
    /** @type {Details} */
    const details = { yaml: omitted, changes: omitted, why: omitted };
    if (n >= this.pictures.detailedFrames || change !== undefined) return details;
    for (const { field, pool, updates } of this.pictures.details) {
      let last = -1;
      for (let i = 0; i < updates.length && updates[i] <= n; i += 4) {
        if (readPooled(pool, updates[i + 1]) === id) last = i;
      }
      if (last < 0) return null;
      const [position, , index, isDated] = updates.slice(last, last + 4);
      const text = readPooled(pool, index);
      if (text === null) return null;
      details[field] = text;
      if (isDated && this.pictures.moves.some((move) => move > position && move <= n)) {
        details.asOf = { ...details.asOf, [field]: position };
      }
    }
    return details;
  }
}
