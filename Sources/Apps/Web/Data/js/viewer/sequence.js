/** A world with more things than this does not play by itself, and its scenes load one at a time. */
const LARGE_WORLD = 200;

/** @param {Frame} frame */
export function isLargeWorld({ cluster, objects }) {
  const omitted = Object.keys({ ...cluster.omitted, ...objects.omitted });
  return omitted.length > 0 || cluster.cards.length + objects.cards.length > LARGE_WORLD;
}

/**
 * A copy of a frame with other fields. Inheriting keeps a source's getters.
 * @param {Frame} frame
 * @param {Partial<Frame>} fields
 * @returns {Frame}
 */
export function frameWith(frame, fields) {
  return Object.assign(Object.create(frame), fields);
}

/** The pictures at one frame's changes, as far as they are loaded. Index -1 is the state before them. */
export class ChangeSequence {
  /**
   * @param {Source} source
   * @param {Frame} end
   * @param {boolean} withPacket
   */
  constructor(source, end, withPacket) {
    this.source = source;
    this.end = end;
    this.withPacket = withPacket;
    this.indices = [-1, ...(end.changes || []).keys()];
    /** @type {Map<number, Frame>} */
    this.loaded = new Map();
    /** @type {Frame[]} The loaded frames in order, and the end. It is replaced when more arrive. */
    this.frames = [end];
    /** @type {Promise<boolean> | null} The one request that is under way, and whether it succeeded. */
    this.request = null;
  }

  /**
   * A source may answer with only the first few, so this asks until it has them all or fails.
   * @param {number[]} indices In ascending order.
   * @param {() => boolean} isWanted
   */
  async load(indices, isWanted) {
    for (;;) {
      const missing = indices.filter((index) => !this.loaded.has(index));
      if (missing.length === 0 || !isWanted()) return;
      this.request = this.request || this.fetch(missing);
      if (!(await this.request)) return;
    }
  }

  /** @param {number[]} indices */
  async fetch(indices) {
    const found = await this.source.changeScenes(this.end.n, indices, this.withPacket).catch(() => []);
    found.forEach((scenes, place) => this.loaded.set(indices[place], this.combine(indices[place], scenes)));
    this.frames = [...this.indices.map((index) => this.at(index)).filter((it) => !it.lacksScenes), this.end];
    this.request = null;
    return found.length > 0;
  }

  /**
   * Without its scenes, a change has its sentence and the picture of the end.
   * @param {number} index
   */
  at(index) {
    return this.loaded.get(index) || this.combine(index, null);
  }

  /**
   * The last picture before a change.
   * @param {number} index
   */
  before(index) {
    return this.frames.filter(({ changeIndex = Infinity }) => changeIndex < index).pop();
  }

  /**
   * @param {number} index
   * @param {ChangeScenes | null} scenes
   */
  combine(index, scenes) {
    return frameWith(this.end, {
      ...scenes,
      change: (this.end.changes || [])[index],
      changeIndex: index,
      lacksScenes: !scenes,
      lacksPacket: !scenes || !("packet" in scenes),
    });
  }
}
