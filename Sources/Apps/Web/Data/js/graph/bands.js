import { groupBy } from "./model.js";

/** The kinds in each band of a stage, from the top: clients, routes and workloads, Services, and machines. */
const BANDS = [
  "Client Terminal Command User ServiceAccount LoadBalancer Gateway HorizontalPodAutoscaler ControlPlane Component " +
    "CustomResourceDefinition Namespace Release Address",
  "",
  "Service EndpointSlice ReplicaSet ReplicationController StatefulSet DaemonSet Job Selector NetworkPolicy " +
    "PodDisruptionBudget ConfigMap Secret PersistentVolumeClaim Role ClusterRole Image Registry Volume Rules DNS Unscheduled",
  "Node Host Network Pod Container More",
].map((kinds) => kinds.split(" "));
export const BAND_COUNT = BANDS.length;

/** @param {GraphCard} card Any other kind is in the second band. The API server lies between the control plane and the nodes. */
export function bandOf({ icon, role, name = "", health, tier, parent }) {
  if (parent || tier !== undefined) return tier || 0;
  // A machine that is drawn for its own sake has a health.
  if (role && !(health && ["Node", "Host"].includes(icon))) return role === "client" ? 0 : 1;
  if (icon === "Component" && name.startsWith("kube-apiserver")) return 2;
  const band = BANDS.findIndex((kinds) => kinds.includes(icon));
  return band < 0 ? 1 : band;
}

/**
 * The Objects view repeats the bands on shelves, each with as many families of linked cards as fit side by side.
 * @param {Graph} graph
 * @param {number} columns
 * @returns {Map<string, number>} The shelf of each card.
 */
export function shelves({ cards, links }, columns) {
  const ends = groupBy(links.flatMap(({ from, to }) => [[from, to], [to, from]]), ([id]) => id);
  const found = new Map();
  let [shelf, used] = [0, 0];
  for (const { id } of cards) {
    if (found.has(id)) continue;
    const family = new Set([id]);
    for (const member of family) for (const [, other] of ends.get(member) || []) family.add(other);
    const bands = groupBy(cards.filter((card) => family.has(card.id)), bandOf);
    const width = Math.max(...[...bands.values()].map(({ length }) => length));
    if (used > 0 && used + width > columns) [shelf, used] = [shelf + 1, 0];
    used += width;
    for (const member of family) found.set(member, shelf);
  }
  return found;
}
