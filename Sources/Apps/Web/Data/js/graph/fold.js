import { tr } from "../base.js";
import { bandOf } from "./bands.js";
import { byID, groupBy, makeGraph } from "./model.js";
import { countName, healthName } from "./words.js";

/** More changed pods than this in one place are grouped like the others. */
const MOST_CHANGED = 4;
/** So many cards with a problem are never folded, and so many that the last input created. */
const MOST_UNHEALTHY = 6;
const MOST_CREATED = 4;

/**
 * Groups the pods of each crowded node or owner: by workload and state, or else by state, or else by health.
 * @param {Graph} graph
 * @param {number} capacity
 */
export function groupPods(graph, capacity) {
  const stopped = new Set(graph.links.flatMap(({ kind, from, to }) => (kind === "blocked" ? [from, to] : [])));
  const pods = graph.cards.filter(({ icon }) => icon === "Pod" || icon === "Container");
  /** @type {Map<string, GraphCard | null>} */
  const replaced = new Map();
  for (const [home, all] of groupBy(pods, ({ parent }) => parent)) {
    const room = home ? capacity : 2 * capacity;
    if (all.length <= room) continue;
    const free = all.filter(({ id, isMarked, isNamed, cause }) => !isMarked && !isNamed && !cause && !stopped.has(id));
    for (const { id, mark } of free) if (mark === "removed") replaced.set(id, null);
    const present = free.filter(({ mark }) => mark !== "removed");
    if (all.length - free.length + present.length <= room) continue;
    const quiet = present.filter(({ mark }) => !mark);
    const rest = present.length - quiet.length > MOST_CHANGED ? present : quiet;
    const choices = [3, 2, 1].map((depth) =>
      groupBy(rest, (pod) => [pod.health, (pod.thing || pod).state, workload(pod)].slice(0, depth).join("\n"))
    );
    for (const [key, members] of choices.find(({ size }) => size <= room) || choices[2]) {
      const group = members.length > 1 ? groupCard(`group\n${home}\n${key}`, members) : members[0];
      for (const { id } of members) replaced.set(id, group);
    }
  }
  return replace(graph, replaced);
}

/**
 * Groups the earlier Jobs of a CronJob and the empty ReplicaSets of a Deployment, if there are several.
 * @param {Graph} graph
 */
export function groupHistory(graph) {
  const owned = groupBy(graph.cards, ({ parent }) => parent);
  /** @type {Map<string, GraphCard>} */
  const replaced = new Map();
  for (const [owner, parts] of owned) {
    const old = parts
      .filter(({ id, icon }) => icon === "Job" || (icon === "ReplicaSet" && !owned.has(id)))
      .filter(({ mark, isMarked, cause, health = "ok" }) => !mark && !isMarked && !cause && health === "ok");
    if (!owner || old.length < 3) continue;
    const group = groupCard(`history\n${owner}`, old);
    for (const { id } of old) replaced.set(id, group);
  }
  return replace(graph, replaced);
}

/** @param {GraphCard} card */
function workload({ thing }) {
  return thing?.group || "";
}

/**
 * @param {string} id
 * @param {GraphCard[]} members
 * @returns {GraphCard}
 */
function groupCard(id, members) {
  const [{ icon, parent, tier, health, state, facts }, owner] = [members[0], workload(members[0])];
  const isShared = owner && members.every((it) => workload(it) === owner);
  return {
    id, icon, parent, tier, health, members,
    isBackdrop: members.every(({ isBackdrop }) => isBackdrop),
    name: isShared ? `${members.length} × ${owner}` : countName(members.length, icon),
    state: members.every((it) => it.state === state) ? state : healthName(health),
    facts: facts.filter(({ text }) => members.every((it) => it.facts.some((fact) => fact.text === text))),
    mark: members.every(({ mark }) => mark === "new") ? "new" : members.some(({ mark }) => mark) ? "changed" : undefined,
  };
}

/**
 * @param {Graph} graph
 * @param {Map<string, GraphCard | null>} replaced What stands for a card and takes over its links.
 */
function replace(graph, replaced) {
  if (replaced.size === 0) return graph;
  const end = (/** @type {string} */ id) => (replaced.get(id) || { id }).id;
  return makeGraph(
    graph.cards.flatMap((card) => (replaced.has(card.id) ? replaced.get(card.id) || [] : card)),
    graph.links.map((link) => ({ ...link, from: end(link.from), to: end(link.to) }))
  );
}

/**
 * Leaves out the backdrop in one band. The subjects that were inside it stand on their own.
 * @param {Graph} graph
 * @param {number} band
 */
export function withoutBackdrop({ cards, links }, band) {
  const gone = new Set();
  for (const card of cards) if (card.isBackdrop && (card.parent ? gone.has(card.parent) : bandOf(card) === band)) gone.add(card.id);
  const kept = cards.filter(({ id }) => !gone.has(id));
  return makeGraph(kept.map((card) => (gone.has(card.parent) ? { ...card, parent: "", tier: undefined } : { ...card })), links);
}

/**
 * Keeps the cards nearest to the subject or the cause, and counts the rest of each holder in a note.
 * @param {Graph} graph
 * @param {number} count
 */
export function foldTo(graph, count) {
  if (graph.cards.length <= count) return graph;
  const cards = byID(graph.cards);
  const traveled = new Set(graph.links.flatMap((link) => (link.count ? [link.from, link.to] : [])));
  const essential = new Set();
  const keep = (/** @type {GraphCard | undefined} */ card) => {
    for (let it = card; it && !essential.has(it); it = cards.get(it.parent)) essential.add(it);
  };
  graph.cards.filter(({ isMarked, isNamed, cause }) => isMarked || isNamed || cause).forEach(keep);
  graph.cards.filter(({ health = "ok", isBackdrop }) => health !== "ok" && !isBackdrop).slice(0, MOST_UNHEALTHY).forEach(keep);
  graph.cards.filter(({ isCreated }) => isCreated).slice(-MOST_CREATED).forEach(keep);
  // Without its blocked request, a result would read as a success.
  const requests = graph.links.filter(({ kind, count }) => kind === "blocked" || count);
  const last = requests.find(({ kind }) => kind === "blocked") || requests[requests.length - 1];
  const first = requests.find(({ hop }) => !hop) || last;
  if (last) [first.from, first.to, last.from, last.to].forEach((id) => keep(cards.get(id)));
  const families = groupBy(graph.cards, ({ parent }) => parent);
  /** @type {[GraphCard, number][]} */
  const ranks = [];
  /** @type {(id: string, base: number) => void} */
  const rank = (id, base) => {
    const siblings = families.get(id) || [];
    const center = Math.max(0, siblings.findIndex((card) => essential.has(card)));
    siblings.forEach((card, index) => {
      const isNotable = (card.mark && card.mark !== "removed") || (card.health || "ok") !== "ok";
      const own = essential.has(card) ? 0 : base + (traveled.has(card.id) ? 0.1 : isNotable ? 0.5 : 1 + Number(card.isBackdrop === true) + 0.3 * Math.abs(index - center));
      ranks.push([card, own]);
      rank(card.id, own);
    });
  };
  rank("", 0);
  const kept = byID(ranks.sort((a, b) => a[1] - b[1]).slice(0, Math.max(count, essential.size)).map(([card]) => card));
  const shown = graph.cards.filter(({ id }) => kept.has(id));
  for (const [home, family] of families) {
    const rest = family.filter(({ id }) => !kept.has(id));
    if (rest.length === 0 || (home && !kept.has(home))) continue;
    const [id, { parent, tier }] = [`more\n${home}`, rest[rest.length - 1]];
    const name = tr(`+ ${rest.length} more`, `另有 ${rest.length} 项`);
    shown.push({ id, icon: "More", name, facts: [], parent, tier, unfolds: true });
  }
  return makeGraph(shown, graph.links);
}
