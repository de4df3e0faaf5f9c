import { tr } from "../base.js";
import { sceneCauses, sceneThings } from "../scene/folding.js";
import { bandOf } from "./bands.js";
import { byID, makeGraph } from "./model.js";

/** With more nodes than this, their components are drawn only when they are down. */
const DETAILED_NODES = 12;

/**
 * What a view has of a frame, before anything is marked or folded.
 * @param {Frame} frame
 * @param {GraphView} view
 * @returns {Graph}
 */
export function viewGraph(frame, view) {
  if (view === "focus") return focusGraph(frame);
  const { cards: things, links = [] } = frame[view];
  const known = byID(things);
  const causes = new Map(sceneCauses(frame.picture, known));
  // A new thing comes last, where it displaces nothing.
  const age = (/** @type {Thing} */ { created }) => created || 0;
  const cards = [...things]
    .sort((a, b) => age(a) - age(b))
    .map((thing) => ({ ...graphCard(thing, thing.parent), thing, cause: causes.get(thing.id) }));
  return makeGraph(view === "cluster" ? nest(cards, known) : cards, links);
}

/**
 * @param {Card} card
 * @param {string} [parent]
 * @returns {GraphCard}
 */
function graphCard(card, parent = "") {
  const { id, facts = [], icon = id.split(" ")[0] } = card;
  return { ...card, icon, facts, kind: card.kind || placeKind(icon), parent };
}

/** @param {Frame} frame */
function focusGraph(frame) {
  const things = sceneThings(frame);
  const created = new Set(frame.created);
  /** @type {(cards: Card[], holder: Card | null) => GraphCard[]} */
  const flatten = (cards, holder) => {
    const containers = holder && holder.icon === "Pod" ? cards.filter(({ icon }) => icon === "Container") : [];
    return cards.flatMap((card) => {
      const { id, parts = [] } = card;
      const own = {
        ...graphCard(card, holder?.id),
        thing: things.get(id),
        isCreated: created.has(id),
        number: containers.length > 1 ? containers.indexOf(card) + 1 : 0,
      };
      return [{ ...own, tier: holder ? tierOf(own, holder) : undefined }, ...flatten(parts, card)];
    });
  };
  const cards = withAllPods(flatten(frame.picture || [], null), frame);
  const backdrop = byID(cards.filter(({ isBackdrop }) => isBackdrop));
  const isFaint = (/** @type {Link} */ { from, to, count }) => !count && (backdrop.has(from) || backdrop.has(to));
  return makeGraph(cards, (frame.links || []).map((link) => (isFaint(link) ? { ...link, label: "" } : link)));
}

/**
 * A part's band in its holder. A namespace repeats the bands of the stage.
 * @param {GraphCard} card
 * @param {Card} holder
 */
function tierOf(card, holder) {
  if (holder.icon === "Namespace") return bandOf({ ...card, parent: "" });
  if (card.icon === "Component") return /apiserver/.test(card.id) ? -1 : -2;
  // Containers stand above the images and volumes that they use.
  return ["Image", "Volume"].includes(card.icon) ? 1 : undefined;
}

/**
 * A picture only counts the pods of a crowded node. The Cluster scene has them all, so that they can be grouped.
 * @param {GraphCard[]} cards
 * @param {Frame} frame
 */
function withAllPods(cards, { cluster, links }) {
  const known = byID(cards);
  const isOnNode = (/** @type {GraphCard | undefined} */ card) => card !== undefined && card.parent.startsWith("Node ");
  if (cluster.omitted && cluster.omitted.Pod) return cards;
  return cards.flatMap((card) => {
    if (card.icon !== "More") return card;
    // An owner or a Service need not count the pods that the nodes show.
    const source = links.find(({ to, count }) => to === card.id && !count);
    if (source && links.some(({ from, to }) => from === source.from && isOnNode(known.get(to)))) return [];
    const { parent, isBackdrop } = card;
    const rest = cluster.cards.filter((it) => it.icon === "Pod" && it.parent === parent && !it.isSystem && !known.has(it.id));
    return isOnNode(card) ? rest.map((thing) => ({ ...graphCard(thing, parent), thing, isBackdrop })) : card;
  });
}

/** @param {string} kind */
function placeKind(kind) {
  return new Map([["Node", tr("Node", "节点")], ["Host", tr("Host", "主机")], ["Network", tr("Network", "网络")]]).get(kind);
}

/**
 * Puts each card inside what it runs on. The API server lies between the rest of the control plane and the nodes.
 * @param {(GraphCard & {thing: Thing})[]} cards
 * @param {Map<string, Thing>} things
 * @returns {GraphCard[]}
 */
function nest(cards, things) {
  const nodes = cards.filter(({ icon }) => icon === "Node");
  const masters = nodes.filter(({ thing }) => thing.parent);
  for (const card of cards) {
    const { icon: kind, name, parent = "" } = card.thing;
    const holder = things.get(parent);
    card.parent = holder && kind !== "Node" ? parent : kind === "Pod" ? "Unscheduled" : "";
    card.tier = ["Node", "Pod", "Container", "Network", "Host"].indexOf(kind) + 1;
    if (kind === "ControlPlane" && masters.length === 1 && !card.state) {
      card.state = tr(`on ${masters[0].name}`, `位于 ${masters[0].name}`);
    }
    if (kind !== "Component" || !holder) continue;
    if (holder.parent && masters.length === 1 && /apiserver|etcd|scheduler|manager/.test(name)) card.parent = holder.parent;
    if (name.includes("apiserver") && masters.length < 2) card.tier = 1;
  }
  const crowded = byID(nodes.length > DETAILED_NODES ? nodes : []);
  const name = tr("Unscheduled pods", "未调度的 Pod");
  return [
    ...cards.filter(({ icon, parent, health }) => icon !== "Component" || health === "down" || !crowded.has(parent)),
    { id: "Unscheduled", icon: "Unscheduled", name, facts: [], parent: "", tier: 2 },
  ];
}
