import { readPooled } from "./pool.js";
import { RecentValues } from "./recent.js";

/** What the live view and a session's page both ask of a running kubestep. ViewRoutes.swift lists the paths. */
export class ServedSource {
  /** @param {(...path: (string | number)[]) => Promise<any>} request */
  constructor(request) {
    this.request = request;
    /** @type {FrameSummary[]} */
    this.known = [];
    /** @type {RecentValues<Promise<Frame>>} They stay viewable after kubestep exits. */
    this.frames = new RecentValues(64);
  }

  summaries() {
    return this.known;
  }

  latest() {
    return this.known.length > 0 ? this.known[this.known.length - 1].n : 0;
  }

  /** @param {number} n */
  frame(n) {
    return this.frames.get(n, () => this.request("frames", n));
  }

  /**
   * @param {number} n
   * @param {number[]} indices
   * @param {boolean} withPacket
   * @returns {Promise<ChangeScenes[]>}
   */
  async changeScenes(n, indices, withPacket) {
    /** @type {SceneSequence} */
    const { pool, scenes } = await this.request("scenes", n, indices.join(), ...(withPacket ? ["packet"] : []));
    return scenes.map((index) => readPooled(pool, index));
  }

  /**
   * @param {number} n
   * @param {string} id
   * @param {number} [index]
   * @returns {Promise<Details | null>}
   */
  details(n, id, index) {
    return index === undefined ? this.request("frames", n, id) : this.request("changes", n, index, id);
  }
}
