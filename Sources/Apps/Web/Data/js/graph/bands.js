import { APP_KINDS } from "./faces.js";
import { byID, formOf, groupBy } from "./model.js";

/** The bands of a picture, from the top. */
export const BANDS = { clients: 0, routes: 1, services: 2, workloads: 3, machines: 4 };
/** @type {[band: number, kinds: string][]} Any other kind is in the band of the routes. */
const KINDS = [
  [BANDS.clients, "Client Terminal Command User ServiceAccount LoadBalancer Gateway HorizontalPodAutoscaler ControlPlane"],
  [BANDS.clients, "Component CustomResourceDefinition Namespace Release Address"],
  [BANDS.services, "Service EndpointSlice Selector NetworkPolicy PodDisruptionBudget ConfigMap Secret PersistentVolumeClaim"],
  [BANDS.services, "Role ClusterRole Image Registry Volume Rules DNS Unscheduled"],
  [BANDS.workloads, "Deployment ReplicaSet ReplicationController StatefulSet DaemonSet Job CronJob Network Pod Container More"],
  [BANDS.machines, "Node Host"],
];
const BAND_OF_KIND = new Map(KINDS.flatMap(([band, kinds]) => kinds.split(" ").map((kind) => [kind, band])));

/** @param {GraphCard} card The API server lies between the control plane and the nodes. */
export function bandOf({ icon, role, name = "", health, tier, parent }) {
  if (parent || tier !== undefined) return tier || 0;
  // A machine that is drawn for its own sake has a health.
  if (role && !(health && ["Node", "Host"].includes(icon))) return role === "client" ? BANDS.clients : BANDS.routes;
  if (icon === "Component" && name.startsWith("kube-apiserver")) return BANDS.services;
  return BAND_OF_KIND.get(icon) ?? BANDS.routes;
}

/** @type {(a: string, b: string) => number} */
const compareNames = new Intl.Collator("en", { numeric: true }).compare;

/** @param {GraphCard} card Empty for the kinds whose order comes from the picture, such as commands. */
function sortName({ icon, name = "", members, parent }) {
  const isNamed = parent ? icon === "Pod" : APP_KINDS.test(icon) || icon === "Node" || icon === "Host";
  return isNamed && !members ? name : "";
}

/** Sorts a graph's cards into rows. The style sheet places the rows, and the cards in them. */
export class Bands {
  /** @param {Graph} graph */
  constructor({ cards, links }) {
    this.cards = byID(cards);
    this.links = links;
    this.targets = new Set(links.filter(({ from }) => !this.cards.get(from)?.parent).map(({ to }) => to));
    this.parts = groupBy(cards, ({ parent }) => (this.cards.has(parent) ? parent : ""));
    /** True if machines hold the pods or containers, which ties all other cards to them. */
    this.isByMachine = cards.some((card) => card.icon === "ControlPlane" || (formOf(card) === "machine" && this.parts.has(card.id)));
  }

  /** @param {GraphCard} holder True if its parts are stacked in a fixed order. */
  isList(holder) {
    return formOf(holder) === "pod" || (this.parts.get(holder.id) || []).some((it) => ["layer", "row"].includes(formOf(it)));
  }

  /**
   * The part of a holder that is or contains a card.
   * @param {string} id
   * @param {string} holder The empty string for the whole picture.
   */
  partOf(id, holder) {
    let card = this.cards.get(id);
    while (card && card.parent !== holder) card = this.cards.get(card.parent);
    return card;
  }

  /**
   * The outermost cards, in groups that no link joins. Pods without an owner share one, and so do the machines, which come last.
   * @returns {GraphCard[][]}
   */
  families() {
    const roots = this.parts.get("") || [];
    if (this.isByMachine) return [roots];
    const families = new Map(roots.map((card) => [card, [card]]));
    /** @type {(one?: GraphCard, other?: GraphCard) => void} */
    const join = (one, other) => {
      const [kept, moved] = [one && families.get(one), other && families.get(other)];
      if (!kept || !moved || kept === moved) return;
      kept.push(...moved);
      for (const card of moved) families.set(card, kept);
    };
    for (const { from, to } of this.links) join(this.partOf(from, ""), this.partOf(to, ""));
    const machines = roots.filter((card) => bandOf(card) === BANDS.machines);
    const loosePods = roots.filter((card) => card.icon === "Pod" && bandOf(card) === BANDS.workloads);
    for (const peers of [machines, loosePods]) for (const card of peers) join(peers[0], card);
    const sorted = [...groupBy(roots, (card) => families.get(card)).values()].map((family) => {
      const lowest = family.reduce((one, other) => (bandOf(other) > bandOf(one) ? other : one));
      return { family, hasMachines: bandOf(lowest) === BANDS.machines, name: sortName(lowest) };
    });
    return sorted.sort((a, b) => Number(a.hasMachines) - Number(b.hasMachines) || compareNames(a.name, b.name)).map(({ family }) => family);
  }

  /**
   * @param {GraphCard[]} cards A family, or the parts of a card.
   * @param {string} holder The empty string for a family.
   * @returns {GraphRow[]}
   */
  rows(cards, holder) {
    if (cards.length === 0) return [];
    const around = this.cards.get(holder);
    const isList = around !== undefined && this.isList(around);
    const rowOf = new Map(cards.map((card) => [card, isList ? 0 : this.rowOf(card)]));
    const ties = this.links.flatMap((link) => {
      const [from, to] = [link.from, link.to].map((id) => this.partOf(id, holder));
      const rows = [from, to].flatMap((card) => (card && rowOf.get(card)) ?? []);
      return from !== to && rows.length === 2 ? { rows, hasLabel: Boolean(link.label || (link.count && link.showsCount)) } : [];
    });
    return [...groupBy(cards, (card) => Number(rowOf.get(card)))].sort(([a], [b]) => a - b).map(([band, members]) => {
      const within = ties.filter(({ rows }) => rows.every((row) => row === band));
      const above = ties.filter(({ rows }) => Math.min(...rows) < band && band <= Math.max(...rows));
      const flags = [
        members.some((card) => formOf(card) === "machine" && (!card.role || card.health)) && "has-machines",
        within.length > 0 && "has-lines-within",
        within.some(({ hasLabel }) => hasLabel) && "has-labels-within",
        above.length > 0 && "has-lines-above",
        above.some(({ rows, hasLabel }) => hasLabel && rows.includes(band)) && "has-labels-above",
      ];
      return { band, cards: isList ? members : members.sort((a, b) => this.compare(a, b)), flags: flags.flatMap((flag) => flag || []) };
    });
  }

  /** @param {GraphCard} card A workload without its pods stays out of the way of the lines to the machines. */
  rowOf(card) {
    const band = bandOf(card);
    const isOwner = !card.parent && band === BANDS.workloads && card.tier === undefined && formOf(card) === "plain";
    return isOwner && this.isByMachine ? BANDS.services : band;
  }

  /**
   * Clients come first, and on a machine so do the cards that lines lead to. Otherwise a new part comes last, where it displaces nothing.
   * @param {GraphCard} a
   * @param {GraphCard} b
   */
  compare(a, b) {
    /** @param {GraphCard} card */
    const rank = ({ id, icon, parent }) => {
      const isReached = this.isByMachine && parent !== "" && icon !== "Component" && this.targets.has(id);
      return icon === "Client" || icon === "Terminal" || isReached ? 0 : icon === "More" ? 2 : 1;
    };
    const age = (/** @type {GraphCard} */ { parent, thing }) => (parent && thing && thing.created) || 0;
    return rank(a) - rank(b) || age(a) - age(b) || compareNames(sortName(a), sortName(b));
  }
}
