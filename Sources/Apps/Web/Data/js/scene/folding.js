import { SceneSubject } from "./subject.js";

/** @param {Thing} thing A Docker container's card has its name and its host. */
export function sceneCardID({ id, kind, name, parent = "" }) {
  return kind === "Container" ? `Container ${name}@${parent.replace(/^.*[ @]/, "")}` : id;
}

/** @param {Thing[]} things Returns them by the IDs of their cards. */
export function sceneByCard(things) {
  return new Map(things.map((thing) => [sceneCardID(thing), thing]));
}

/**
 * The things of a frame's cluster and objects scenes, by the IDs of their cards.
 * @param {Frame} frame
 */
export function sceneThings({ cluster, objects }) {
  return sceneByCard([...cluster.things, ...objects.things]);
}

/**
 * Cards and all below them.
 * @param {Card[]} [cards]
 * @returns {Card[]}
 */
export function sceneCards(cards = []) {
  return cards.flatMap((card) => [card, ...sceneCards(card.parts)]);
}

/**
 * The causes that a picture marks, each on the nearest card that a scene has.
 * @param {Card[] | undefined} cards
 * @param {Map<string, Thing>} things
 * @param {string} [holder]
 * @returns {[string, string][]} Pairs of an ID and a cause.
 */
export function sceneCauses(cards, things, holder = "") {
  return (cards || []).flatMap(({ id, cause, parts }) => {
    const own = (things.get(id) || { id: holder }).id;
    const below = sceneCauses(parts, things, own);
    return cause && own ? [[own, cause], ...below] : below;
  });
}

/** Chooses what an overview scene leaves out, because the frame is not about it. */
export class SceneFolding {
  /** @param {"cluster" | "objects"} name */
  constructor(name) {
    this.name = name;
    /** Whether the last changes were Docker's. It holds through frames without changes. */
    this.isAboutDocker = false;
  }

  /**
   * @param {Frame} frame
   * @returns {Set<string>} The IDs to fold.
   */
  choose(frame) {
    const { things, ties = [] } = frame[this.name];
    const byID = new Map(things.map((thing) => [thing.id, thing]));
    const lineage = (/** @type {string} */ id) => {
      const ids = [];
      for (let it = byID.get(id); it && ids.length < 8; it = byID.get(it.parent || "")) ids.push(it.id);
      return ids;
    };
    const finder = new SceneSubject(things);
    const changes = frame.change ? [frame.change] : frame.changes || [];
    const changed = changes.flatMap((change) => finder.find(change));
    const isCrowded = this.name === "objects" && frame.change && things.filter(({ system }) => !system).length > 16;
    const framed = new Set(frame.isFramed || isCrowded ? sceneCards(frame.picture).map(({ id }) => id) : []);
    const named = [...sceneByCard(things)].filter(([id]) => framed.has(id)).map(([, { id }]) => id);
    const selected = ties.filter(({ kind, from }) => kind === "selects" && framed.has(from)).map(({ to }) => to);
    const kept = new Set([...named, ...selected, ...changed].flatMap(lineage));

    const hosts = new Set(things.filter(({ name }) => name === "dockerd").map(({ parent }) => parent));
    const isDocker = (/** @type {string} */ id) => lineage(id).some((it) => hosts.has(it));
    const sides = new Set([...kept].map(isDocker));
    // Docker's subjects fall back to dockerd, so one that the scene lacks is a Kubernetes object.
    if (changes.some((change) => finder.find(change).length === 0)) sides.add(false);
    if (sides.size === 1) this.isAboutDocker = sides.has(true);
    const hasBoth = hosts.size > 0 && things.some(({ kind }) => kind === "Node");
    const isOtherSide = (/** @type {Thing} */ { id }) =>
      hasBoth && sides.size < 2 && isDocker(id) !== this.isAboutDocker;
    // The control plane, the nodes and the components are the background of what is framed.
    const isOutside = (/** @type {Thing} */ { id, kind, parent = "" }) =>
      named.length > 0 &&
      (kind === "Component"
        ? isDocker(id) && !kept.has(parent)
        : !["Client", "ControlPlane", "Node"].includes(kind));
    const folded = things.filter((thing) => !kept.has(thing.id) && (isOtherSide(thing) || isOutside(thing)));
    return new Set(folded.map(({ id }) => id));
  }
}
