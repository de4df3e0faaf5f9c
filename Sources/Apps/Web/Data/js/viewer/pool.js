/**
 * Rebuilds a value that `ValuePool` stored.
 * @param {ValuePool} pool
 * @param {number} index
 * @param {string[]} [keys] The only members to read, if the value is an object.
 * @returns {any}
 */
export function readPooled(pool, index, keys) {
  const entry = pool[index];
  if (!Array.isArray(entry)) return entry;
  if (entry[0] !== 1) {
    const items = entry.slice(1).map((item) => readPooled(pool, item));
    return entry[0] === 0 ? items : items.join("\n");
  }
  const members = [];
  for (let i = 1; i < entry.length; i += 2) {
    const key = readPooled(pool, entry[i]);
    if (!keys || keys.includes(key)) members.push([key, readPooled(pool, entry[i + 1])]);
  }
  // Unlike an assignment, this treats "__proto__" as an ordinary key.
  return Object.fromEntries(members);
}

/**
 * Finds a member of a stored object without rebuilding it.
 * @param {ValuePool} pool
 * @param {number} index
 * @param {string} key
 * @returns {number} Its index, or -1.
 */
export function pooledMember(pool, index, key) {
  const entry = pool[index];
  if (!Array.isArray(entry) || entry[0] !== 1) return -1;
  for (let i = 1; i < entry.length; i += 2) if (pool[entry[i]] === key) return entry[i + 1];
  return -1;
}
