import { tr } from "../base.js";
import { sceneByCard, sceneCauses, sceneThings } from "../scene/folding.js";
import { bandOf } from "./bands.js";
import { byID, makeGraph } from "./model.js";
import { countName } from "./words.js";

/** With more nodes than this, their components are drawn only when they are down. */
const DETAILED_NODES = 12;
/** Labels that controllers add, which say no more than the name does. */
const GENERATED = /^(pod-template-|controller-(uid|revision-hash)=|(batch|statefulset|apps)\.kubernetes\.io\/)/;
/** @type {Record<Tie["kind"], GraphLink["kind"]>} */
const TIE_KINDS = { selects: "selects", leads: "sends", cable: "joins", uses: "uses", scales: "scales" };

/**
 * What a view has of a frame, before anything is marked or folded.
 * @param {Frame} frame
 * @param {GraphView} view
 * @returns {Graph}
 */
export function viewGraph(frame, view) {
  if (view === "focus") return focusGraph(frame);
  const { things, ties = [], omitted = {} } = frame[view];
  const causes = new Map(sceneCauses(frame.picture, sceneByCard(things)));
  // A new thing comes last, where it displaces nothing.
  const age = (/** @type {Thing} */ { kind, created }) => (kind === "Node" ? 0 : created || 0);
  const cards = [...things].sort((a, b) => age(a) - age(b)).map((thing) => {
    const card = thingCard(thing, view);
    if (omitted.Pod && thing.pods) card.facts.push({ text: countName(thing.pods, "Pod") });
    return Object.assign(card, { cause: causes.get(thing.id) });
  });
  const known = byID(things);
  /** @type {GraphLink[]} */
  const links = ties.map(({ kind, from, to }) => {
    const isClaim = kind === "uses" && (known.get(to) || { kind }).kind === "PersistentVolumeClaim";
    const isRule = kind === "leads" && (known.get(to) || { kind }).kind === "Service";
    return { from, to, kind: isRule ? "routes" : isClaim ? "mounts" : TIE_KINDS[kind] };
  });
  if (view === "cluster") return makeGraph(nest(cards, known), links);
  for (const card of cards) {
    const { id, kind, parent } = card.thing;
    if (!parent) continue;
    // A Gateway does not own the routes that attach to it.
    if (kind === "HTTPRoute") links.push({ from: parent, to: id, kind: "routes" });
    else card.parent = parent;
  }
  return makeGraph(cards, links);
}

/** @param {Frame} frame */
function focusGraph(frame) {
  const things = sceneThings(frame);
  const created = new Set(frame.created);
  /** @type {(cards: Card[], holder: Card | null) => GraphCard[]} */
  const flatten = (cards, holder) => {
    const containers = holder && holder.icon === "Pod" ? cards.filter(({ icon }) => icon === "Container") : [];
    return cards.flatMap((card) => {
      const { id, parts = [], facts = [], icon = id.split(" ")[0] } = card;
      const fields = {
        icon,
        facts,
        kind: card.kind || placeKind(icon),
        parent: holder ? holder.id : "",
        thing: things.get(id),
        isCreated: created.has(id),
        number: containers.length > 1 ? containers.indexOf(card) + 1 : 0,
      };
      const own = { ...card, ...fields };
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
    const rest = cluster.things.filter((it) => it.kind === "Pod" && it.parent === parent && !it.system && !known.has(it.id));
    return isOnNode(card) ? rest.map((thing) => ({ ...thingCard(thing, "focus"), parent, isBackdrop })) : card;
  });
}

/** @param {string} kind */
function placeKind(kind) {
  return new Map([["Node", tr("Node", "节点")], ["Host", tr("Host", "主机")], ["Network", tr("Network", "网络")]]).get(kind);
}

/**
 * @param {Thing} thing
 * @param {GraphView} view
 * @returns {GraphCard & {thing: Thing}}
 */
function thingCard(thing, view) {
  const { id, kind, name, state, namespace = "default", labels = "" } = thing;
  /** @type {GraphFact[]} */
  const facts = namespace && namespace !== "default" ? [{ label: "ns", text: namespace }] : [];
  if (view === "objects" && thing.place) facts.push({ text: thing.place });
  if (view === "objects" || kind === "Container") {
    const texts = labels.split(kind === "Container" ? " " : /,(?![^(]*\))/).filter((text) => text && !GENERATED.test(text));
    facts.push(...texts.map((text) => ({ text, isTag: true })));
  }
  return {
    id,
    icon: kind === "Client" ? "Terminal" : kind,
    kind: ["Client", "ControlPlane", "Component"].includes(kind) ? "" : placeKind(kind) || kind,
    name: kind === "ControlPlane" ? tr("Control plane", "控制平面") : name,
    state,
    health: thing.health,
    facts,
    parent: "",
    thing,
  };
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
    const { kind, name, parent = "" } = card.thing;
    const holder = things.get(parent);
    card.parent = holder && kind !== "Node" ? parent : kind === "Pod" ? "Unscheduled" : "";
    card.tier = ["Node", "Pod", "Container", "Network", "Host"].indexOf(kind) + 1;
    if (kind === "ControlPlane" && masters.length === 1 && !card.state) {
      card.state = tr(`on ${masters[0].name}`, `位于 ${masters[0].name}`);
    }
    if (kind !== "Component" || !holder) continue;
    if (holder.parent && /apiserver|etcd|scheduler|manager/.test(name)) {
      if (masters.length === 1) card.parent = holder.parent;
    } else if (holder.kind !== "ControlPlane" && card.health === "ok") card.state = "";
    if (name.includes("apiserver") && masters.length < 2) card.tier = 1;
  }
  const crowded = byID(nodes.length > DETAILED_NODES ? nodes : []);
  const name = tr("Unscheduled pods", "未调度的 Pod");
  return [
    ...cards.filter(({ icon, parent, health }) => icon !== "Component" || health === "down" || !crowded.has(parent)),
    { id: "Unscheduled", icon: "Unscheduled", name, facts: [], parent: "", tier: 2 },
  ];
}
