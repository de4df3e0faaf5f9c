import { byID } from "../graph/model.js";
import { SceneSubject } from "./subject.js";

/**
 * The cards of a frame's cluster and objects scenes, by ID.
 * @param {Frame} frame
 */
export function sceneThings({ cluster, objects }) {
  return byID([...cluster.cards, ...objects.cards]);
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
    const { cards: things, links = [] } = frame[this.name];
    const known = byID(things);
    const lineage = (/** @type {string} */ id) => {
      const ids = [];
      for (let it = known.get(id); it && ids.length < 8; it = known.get(it.parent || "")) ids.push(it.id);
      return ids;
    };
    const finder = new SceneSubject(things);
    const changes = frame.change ? [frame.change] : frame.changes || [];
    const changed = changes.flatMap((change) => finder.find(change));
    const isCrowded = this.name === "objects" && frame.change && things.filter(({ isSystem }) => !isSystem).length > 16;
    const framed = new Set(frame.isFramed || isCrowded ? sceneCards(frame.picture).map(({ id }) => id) : []);
    const named = [...known.keys()].filter((id) => framed.has(id));
    const selected = links.filter(({ kind, from }) => kind === "selects" && framed.has(from)).map(({ to }) => to);
    const kept = new Set([...named, ...selected, ...changed].flatMap(lineage));

    const hosts = new Set(things.filter(({ name }) => name === "dockerd").map(({ parent }) => parent));
    const isDocker = (/** @type {string} */ id) => lineage(id).some((it) => hosts.has(it));
    const sides = new Set([...kept].map(isDocker));
    // Docker's subjects fall back to dockerd, so one that the scene lacks is a Kubernetes object.
    if (changes.some((change) => finder.find(change).length === 0)) sides.add(false);
    if (sides.size === 1) this.isAboutDocker = sides.has(true);
    const hasBoth = hosts.size > 0 && things.some(({ icon }) => icon === "Node");
    const isOtherSide = (/** @type {Thing} */ { id }) =>
      hasBoth && sides.size < 2 && isDocker(id) !== this.isAboutDocker;
    // The control plane, the nodes and the components are the background of what is framed.
    const isOutside = (/** @type {Thing} */ { id, icon, parent = "" }) =>
      named.length > 0 &&
      (icon === "Component"
        ? isDocker(id) && !kept.has(parent)
        : !["Terminal", "ControlPlane", "Node"].includes(icon));
    const folded = things.filter((thing) => !kept.has(thing.id) && (isOtherSide(thing) || isOutside(thing)));
    return new Set(folded.map(({ id }) => id));
  }
}
