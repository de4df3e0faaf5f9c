import { sceneThings } from "../scene/folding.js";
import { SceneSubject, asksForPicture } from "../scene/subject.js";
import { byID, isImage, makeGraph } from "./model.js";
import { viewGraph } from "./views.js";

/** When more than this is gone, a step has replaced the world, and the old one would only be clutter. */
const MOST_REMOVED = 24;

/**
 * A view of a frame, with the subject of its change and the differences from the picture before.
 * @param {Frame} frame
 * @param {Frame | null} previous
 * @param {GraphView} view
 */
export function markedGraph(frame, previous, view) {
  let graph = viewGraph(frame, view);
  // Any difference after an empty line that continues no walk comes from a step's setup.
  const isSetup = frame.input === "" && !frame.changeCount && !frame.pause;
  // After a rewind, the frame before shows a later time, so a deleted pod would look new.
  const isRewind = /^\s*rewind\b/.test(frame.input);
  const before = isSetup || isRewind || asksForPicture(frame) ? null : previous;
  if (before) {
    const things = (/** @type {Frame} */ it) => (view === "focus" ? sceneThings(it) : byID(it[view].cards));
    graph = compare(graph, viewGraph(before, view), things(frame), things(before), new Set(frame.created));
  }
  if (view === "focus") return graph;
  const finder = new SceneSubject(graph.cards.flatMap(({ thing }) => thing || []));
  const subjects = new Set(finder.find(frame.change));
  // An overview has too few details to show every edit.
  const edits = (before && frame.changeIndex === undefined && frame.changes) || [];
  const edited = new Set(
    edits.filter(({ kind, subject }) => subject.length === 1 && kind !== "rejected").flatMap((it) => finder.find(it))
  );
  for (const card of graph.cards) {
    card.isMarked = subjects.has(card.id);
    if (!card.mark && edited.has(card.id)) card.mark = "changed";
  }
  return graph;
}

/**
 * A card is new only if the model created its thing. One that another framing has dropped is not removed.
 * @param {Graph} graph
 * @param {Graph} before
 * @param {Map<string, Thing>} exists
 * @param {Map<string, Thing>} existed
 * @param {Set<string>} created By the whole input, of which the graph may show a part.
 */
function compare(graph, before, exists, existed, created) {
  const [now, then] = [byID(graph.cards), byID(before.cards)];
  const isGone = (/** @type {string} */ id) => {
    // A load balancer is in no overview, and goes with its Service.
    const thing = now.has(id) ? id : id.replace(/^Balancer /, "Service ");
    const old = existed.get(thing);
    // An overview also has a card for an object that is referred to, but was never created.
    return old !== undefined && !exists.has(thing) && !(old.namespace && old.health === "down" && !old.created);
  };
  for (const card of graph.cards) {
    const { id, icon } = card;
    const [old, thing, oldThing] = [then.get(id), exists.get(id), existed.get(id)];
    if (isGone(id)) card.mark = "removed";
    else if (created.has(id) && (thing ? !oldThing || thing.created !== oldThing.created : !old)) {
      card.mark = "new";
    } else if (old && old.icon === icon) markValues(card, old);
    else if (thing && oldThing && thing.state !== oldThing.state && card.state === thing.state) {
      Object.assign(card, { mark: "changed", oldState: oldThing.state });
    }
  }
  // The subject of a deletion has no holder any more, but it is drawn where it was.
  const isStray = (/** @type {string} */ id) => {
    const [card, old] = [now.get(id), then.get(id)];
    return card && old && card.isMarked && !card.cause && (!old.parent || now.has(old.parent));
  };
  const gone = before.cards.filter(({ id }) => isGone(id) && (!now.has(id) || isStray(id)));
  const isReplaced = gone.length > MOST_REMOVED || gone.some(({ icon }) => icon === "Node");
  const isSameScene = before.cards.some(({ id }) => now.has(id));
  const cards = [...graph.cards];
  for (const old of isReplaced || !isSameScene ? [] : gone) {
    const { id, icon, kind, name, parent, tier, thing } = old;
    if (now.has(id)) cards.splice(cards.findIndex((it) => it.id === id), 1);
    const ahead = before.cards[before.cards.indexOf(old) - 1];
    const index = cards.findIndex((it) => ahead && it.id === ahead.id) + 1 || (ahead ? cards.length : 0);
    cards.splice(index, 0, { id, icon, kind, name, parent, tier, thing, facts: [], mark: "removed", isMarked: now.has(id) });
  }
  return makeGraph(cards, graph.links.filter(({ to, count }) => count || !isGone(to)));
}

/**
 * What a fact is a value of. Two facts with the same topic are the old and the new value of one field.
 * @param {CardFact} fact
 */
function topic(fact) {
  const { label = "", text = "", isTag } = fact;
  if (isImage(fact)) return `${label}\nimage`;
  if (isTag) return `${label}\ntag ${text.replace(/=.*| \d+$/, "")}`;
  return label || `\n${text.replace(/\d+/g, "0")}`;
}

/**
 * @param {GraphCard} card
 * @param {GraphCard} old
 */
function markValues(card, old) {
  const labels = (/** @type {GraphCard} */ { thing }) =>
    Object.entries((thing && thing.labels) || {}).map((pair) => pair.join("="));
  const place = (/** @type {GraphCard} */ { thing }) => thing && thing.node;
  const isKnown = Boolean(card.thing && old.thing);
  const hasMoved = isKnown && place(card) !== place(old);
  const added = labels(card).filter((text) => isKnown && !labels(old).includes(text));
  // A Service's address moves to the facts while its state names a problem.
  const isReworded = card.icon === "Service" && Boolean(card.health) !== Boolean(old.health);
  if (isReworded) card.mark = "changed";
  else if (card.state && old.state && card.state !== old.state) card.oldState = old.state;
  /** @type {(facts: CardFact[], others: CardFact[]) => CardFact[]} */
  const without = (facts, others) =>
    facts.filter((fact) => !others.some(({ label, text }) => label === fact.label && text === fact.text));
  const [lost, gained] = [without(old.facts, card.facts), without(card.facts, old.facts)];
  card.facts = card.facts.map((fact) => {
    // The backdrop has no details to compare with.
    if (!gained.includes(fact) || old.isBackdrop) return fact;
    // A stream's counts are a sample, and its old ones would only be noise.
    if (card.stream) return fact;
    const [olds, news] = [lost, gained].map((facts) => facts.filter((it) => topic(it) === topic(fact)));
    if (olds.length === 1 && news.length === 1) {
      // Of a meter's "used+asked/capacity", only the first belongs to the card.
      const [was, is] = [olds[0], fact].map(({ text = "" }) => (fact.meter ? text.split(/[+/]/)[0] : text));
      // A list that has grown still has its old value, and a sum is hard enough to read without one.
      const omitsOld = ` ${is} `.includes(` ${was} `) || (fact.meter || []).length > 1;
      return was === is ? fact : { ...fact, isFresh: true, old: omitsOld ? undefined : was };
    }
    if (card.icon === "ConfigMap" && fact.isTag && lost.length === 0) return { ...fact, isFresh: true };
    // Another framing can reveal taints that a node had all along.
    const isRevealed = card.icon === "Node" && !card.isMarked;
    const isListed = !isRevealed && Boolean(fact.label) && !fact.isTag && old.facts.some(({ label }) => label === fact.label);
    return { ...fact, isFresh: isListed || added.includes(fact.text || "") || (hasMoved && fact.text === place(card)) };
  });
  const isRelabeled = isKnown && String(labels(card)) !== String(labels(old));
  if (card.oldState || hasMoved || isRelabeled || card.facts.some(({ isFresh }) => isFresh)) card.mark = "changed";
}
