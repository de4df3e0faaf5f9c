import { svg } from "./base.js";

/** @type {(x: number, y: number, r: number) => string} */
const ring = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const PAGE = "M3.5 1.5h6l3 3v10h-9z";
const SHIELD = "M8 1.5l5.5 2v4c0 3.5-2.5 5.8-5.5 7-3-1.2-5.5-3.5-5.5-7v-4z";
const DISK = "M2.5 4c0-3 11-3 11 0s-11 3-11 0v8c0 3 11 3 11 0V4";

/** Outlines in a 16 by 16 box, by the kinds that share them. */
const OUTLINES = {
  Pod: "M8 1.5l5.7 3.2v6.6L8 14.5l-5.7-3.2V4.7zM2.5 4.9L8 8l5.5-3.1M8 8v6.3",
  "Container Sidecar Init": "M1.5 4h13v8.5h-13zM5 6.5V10M8 6.5V10M11 6.5V10",
  Deployment: "M13.8 9.5a6 6 0 1 1-1-5.1M13.5 1.5v3.3h-3.3M6.3 6.3h3.4v3.4H6.3z",
  "ReplicaSet ReplicationController": "M1.5 6.5h8v8h-8zM4 4h8v8M6.5 1.5h8v8",
  StatefulSet: "M1.5 14V10h4.3v4V6.5h4.4V14V3h4.3v11z",
  DaemonSet: "M2 5h4.5v4.5H2zM9.5 5H14v4.5H9.5zM1.5 12.5h5M9.5 12.5h5",
  Job: "M3.5 14.5V2H13l-2.2 3.3L13 8.5H3.5",
  CronJob: "M2 3.5h12V14H2zM5 1.5v3M11 1.5v3M8 6.5v3h2.5",
  HorizontalPodAutoscaler: "M6.5 4h3v8h-3zM3.7 5.5L1.2 8l2.5 2.5M12.3 5.5L14.8 8l-2.5 2.5",
  Service: `${ring(8, 3.8, 2.3)}M8 6.2V14M2.5 14V9.5h11V14`,
  "EndpointSlice Endpoints Rules": "M2 4h1M6 4h8M2 8h1M6 8h8M2 12h1M6 12h8",
  "Ingress IngressClass": "M8 2h5.5v12H8M1.5 8H10M7 5l3 3-3 3",
  "Gateway GatewayClass": "M2 14V8a6 6 0 0 1 12 0v6h-3.5V8.5a2.5 2.5 0 0 0-5 0V14z",
  HTTPRoute: "M7 1.5v2M7 9v5.5M2.5 3.5h9L14 6.2 11.5 9h-9z",
  "LoadBalancer Balancer": "M1.5 8H6l7-5M6 8l7 5M9.8 2.3l3.5.4-.7 3.4M9.8 13.7l3.5-.4-.7-3.4",
  NetworkPolicy: "M1.5 3h13v10h-13zM1.5 6.3h13M1.5 9.7h13M8 3v3.3M5 6.3v3.4M11 6.3v3.4M8 9.7V13",
  PodDisruptionBudget: "M1.5 8a6.5 6.3 0 0 1 13 0zM8 8v5c0 2-3 2-3 0",
  "Network Address Internet DNS": `${ring(8, 8, 6.3)}M2 8h12M8 1.7c-3.6 3.3-3.6 9.3 0 12.6 3.6-3.3 3.6-9.3 0-12.6`,
  "Interface Bridge Hop Listener": "M2 4h12v6.5h-3V13H5v-2.5H2zM5.5 4v2.5M8 4v2.5M10.5 4v2.5",
  Node: "M2 2.5h12V7H2zM2 9h12v4.5H2zM4.5 4.8H5M4.5 11.3H5",
  "Host Machine": "M1.5 2.5h13V11h-13zM8 11v3M5 14h6",
  ControlPlane: "M3.5 2v12M8 2v12M12.5 2v12M1.8 10.5h3.4M6.3 5h3.4M10.8 9h3.4",
  "Component Watcher": "M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",
  "Client User Customer": `${ring(8, 4.7, 2.9)}M2.5 14.3c0-6 11-6 11 0z`,
  Group: `${ring(6, 5, 2.5)}M1.5 13.5c0-5 9-5 9 0zM11 2.8c2.3.8 2.3 3.6 0 4.4M12.5 10c1.3.6 2 1.8 2 3.5`,
  Program: "M5 4.5L1.5 8 5 11.5M11 4.5L14.5 8 11 11.5M9 3L7 13",
  "Terminal Command": "M1.5 2.5h13v11h-13zM4.3 6l2.2 2-2.2 2M8.5 10.5h3",
  ServiceAccount: `M1.5 3h13v10h-13z${ring(5.5, 8, 1.6)}M9.8 6.5H12M9.8 9.5H12`,
  "Role ClusterRole": SHIELD,
  "RoleBinding ClusterRoleBinding": "M6.5 4.5H5a3.5 3.5 0 0 0 0 7h1.5M9.5 4.5H11a3.5 3.5 0 0 1 0 7H9.5M5.5 8h5",
  "CertificateSigningRequest Certificate": `${ring(8, 5.8, 4.2)}M5.3 9.3v5.2L8 13l2.7 1.5V9.3`,
  "ConfigMap File": `${PAGE}M6 8h4M6 11h4`,
  Secret: "M3 7h10v7.5H3zM5 7V4.5a3 3 0 0 1 6 0V7M8 10v1.5",
  "PersistentVolume Volume": DISK,
  PersistentVolumeClaim: "M1.5 3.5h13v3c-2 0-2 3 0 3v3h-13v-3c2 0 2-3 0-3zM6.5 6.5h3M6.5 9.5h3",
  StorageClass: "M2.5 2h11v12h-11zM2.5 8h11M6.5 5h3M6.5 11h3",
  "Etcd Store": `${DISK}M2.5 8c0 3 11 3 11 0`,
  "Key Lease": `${ring(5, 11, 3.2)}M7.3 8.7L14 2M11.5 4.5l2 2`,
  "Image Build": "M8 1.8L14.5 5 8 8.2 1.5 5zM1.5 8.2L8 11.4l6.5-3.2M1.5 11.3L8 14.5l6.5-3.2",
  Layer: "M8 4.5L14.5 8 8 11.5 1.5 8z",
  "Release Revision Registry": "M1.5 2.5h13V6h-13zM2.7 6v8h10.6V6M6.5 9h3",
  Selector: "M1.8 2.5h12.4L9.5 8.5V14l-3-1.5v-4z",
  Sandbox: "M2 5V2h3M11 2h3v3M14 11v3h-3M5 14H2v-3M6.5 6v4M9.5 6v4",
  "Namespace Project": "M1.5 3h5L8 5h6.5v8.5h-13z",
  "ResourceQuota LimitRange": "M2.8 13a6.5 6.5 0 1 1 10.4 0zM8 9.5L10.8 6",
  PriorityClass: "M3.5 7.5L8 3l4.5 4.5M3.5 13L8 8.5l4.5 4.5",
  Unscheduled: "M4 2h8c0 6-8 6-8 12h8C12 8 4 8 4 2z",
};
const CUSTOM = "M8 1.5L14.5 8 8 14.5 1.5 8zM7.8 8h.4";
const BY_KIND = new Map(
  Object.entries(OUTLINES).flatMap(([kinds, path]) => kinds.split(" ").map((kind) => [kind.toLowerCase(), path]))
);
/** Neighbors in this list are far apart, and none is the red of a failure. */
const HUES = [218, 24, 300, 172, 78, 265, 195, 130];
/** @type {Map<string, number>} Apps take the hues in the order in which the page first draws them. */
const APP_HUES = new Map();

/**
 * A decorative icon in the color of the text.
 * @param {string} kind The full English kind. Unknown kinds share one icon.
 * @returns {SVGElement}
 */
export function kindIcon(kind) {
  const outline = svg("path", { d: BY_KIND.get(kind.toLowerCase()) || CUSTOM, "stroke-width": 1.4 });
  return svg("svg", { class: "icon kind-icon", viewBox: "0 0 16 16", "aria-hidden": true }, outline);
}

/**
 * Splits a name into what someone chose and the hashes that controllers added.
 * @param {string} name
 * @returns {[string, string]}
 */
export function splitHash(name) {
  // Generated suffixes have no vowels.
  const end = name.search(/(-[bcdf4-9]{5,10})?(-(?!http[sd])[bcdfghj-np-tv-xz24-9]{5})?$/);
  return end > 0 ? [name.slice(0, end), name.slice(end)] : [name, ""];
}

/**
 * The HSL hue of an app, which is the same for a workload, its pods and a Service of that name.
 * @param {string} name
 */
export function appHue(name) {
  const app = splitHash(name)[0].replace(/^.*\/|-\d+$/g, "");
  if (!APP_HUES.has(app)) APP_HUES.set(app, HUES[APP_HUES.size % HUES.length]);
  return Number(APP_HUES.get(app));
}
