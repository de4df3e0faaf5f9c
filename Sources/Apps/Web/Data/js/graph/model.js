/**
 * @template T, K
 * @param {T[]} values
 * @param {(value: T) => K} keyOf
 * @returns {Map<K, T[]>}
 */
export function groupBy(values, keyOf) {
  const groups = new Map();
  for (const value of values) {
    const key = keyOf(value);
    if (groups.has(key)) groups.get(key).push(value);
    else groups.set(key, [value]);
  }
  return groups;
}

/** @type {(value: number, low: number, high: number) => number} */
export const clamp = (value, low, high) => Math.max(low, Math.min(high, value));

/** @type {(values: number[]) => number} */
export const sum = (values) => values.reduce((total, value) => total + value, 0);

/** @type {<T extends {id: string}>(values: T[]) => Map<string, T>} */
export const byID = (values) => new Map(values.map((value) => [value.id, value]));

/** @type {(link: GraphLink) => string} */
export const pairKey = ({ from, to }) => `${from}\n${to}`;

const FORMS = new Map(Object.entries({
  More: "note", Layer: "layer", Key: "row", Revision: "row", File: "row", Node: "machine", Host: "machine",
  Unscheduled: "queue", Container: "container", Pod: "pod", Component: "component", ControlPlane: "plane",
  Command: "command",
}));

/** @param {GraphCard} card How it is drawn. */
export function formOf({ icon, parent, name = "" }) {
  const form = name.startsWith("/") ? "row" : FORMS.get(icon) || "plain";
  return !parent && ["layer", "row", "component"].includes(form) ? "plain" : form;
}

/** @param {CardFact} fact Whether it is a reference such as `nginx:1.27`. */
export function isImage({ isTag, tone, text = "" }) {
  return Boolean(isTag) && !tone && /^[a-z][\w./:-]*[:@][\w.…-]+$/.test(text);
}

/**
 * A graph with one card for each ID, each after its holder, and one link of a kind between two of them.
 * What is inside a missing card is left out.
 * @param {GraphCard[]} cards
 * @param {GraphLink[]} links
 * @returns {Graph}
 */
export function makeGraph(cards, links) {
  const parts = groupBy(cards, ({ parent }) => parent);
  /** @type {Map<string, GraphCard>} */
  const kept = new Map();
  const add = (/** @type {string} */ holder) => {
    for (const card of parts.get(holder) || []) {
      if (kept.has(card.id)) continue;
      kept.set(card.id, card);
      add(card.id);
    }
  };
  add("");
  const drawn = links.filter(({ from, to }) => from !== to && kept.has(from) && kept.has(to));
  const merged = [...groupBy(drawn, (link) => `${link.kind} ${pairKey(link)}`).values()].map((same) => ({
    ...(same.find(({ count }) => count) || same[0]),
    label: [...new Set(same.map(({ label }) => label).filter(Boolean))].join(", "),
    count: sum(same.map(({ count }) => count || 0)),
  }));
  // A stream's client has the counts.
  const showsCount = merged.some(({ count }) => count > 1) && !cards.some(({ stream }) => stream);
  return { cards: [...kept.values()], links: merged.map((link) => ({ ...link, showsCount })) };
}
