/**
 * Keeps the values that were used last.
 * @template T
 */
export class RecentValues {
  /** @param {number} limit */
  constructor(limit) {
    this.limit = limit;
    /** @type {Map<string | number, T>} Oldest first. */
    this.values = new Map();
  }

  /**
   * @param {string | number} key
   * @param {() => T} make A promise that is rejected is not kept.
   * @returns {T}
   */
  get(key, make) {
    const value = this.values.get(key) || make();
    this.values.delete(key);
    this.values.set(key, value);
    if (this.values.size > this.limit) this.values.delete(this.values.keys().next().value);
    if (value instanceof Promise) value.catch(() => this.values.delete(key));
    return value;
  }
}
