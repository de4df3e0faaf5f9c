interface Frame {
  /** Null where the world has no network, or is too large to build one only for the picture. */
  packet: PacketSceneData | null;
}

/** All frames of one trace have the same `network` and `trace`. */
interface PacketSceneData {
  network: PacketNetwork;
  trace: PacketTrace | null;
  /** Without a trace, the last ping of the input or of a task's goal. */
  ping?: PacketTrace;
  /** The index of the terminal's hop. */
  position: number;
}

/**
 * Machines (no parent), pods, containers and named namespaces (parent: a machine) and devices (id: `HOST/DEVICE`;
 * parent: a namespace, or a bridge for its ports; they have `addresses`, `isDown` and `isLoose`).
 */
interface PacketNetwork {
  things: Thing[];
  links: Link[];
  /** The machines that are drawn as the wire between the others. */
  switches: string[];
  /** How many pods and containers are not shown. */
  omitted: { machine: string; count: number }[];
  omittedMachines: number;
  /** True while the learner must find a fault. No device is then marked as down, and `routing` is empty. */
  hidesState: boolean;
  /** The added routes and the NAT rules of machines and named namespaces. */
  routing: { host: string; rules: string[] }[];
}

interface Thing {
  /** With their prefix lengths. */
  addresses?: string[];
  isDown?: boolean;
  /** True for a hand-made veth end without a bridge, an address or a route. */
  isLoose?: boolean;
}

interface PacketTrace {
  title: string;
  hops: PacketHop[];
  /** The number of hops in the terminal; `hops` has at most the first 300. */
  count: number;
  /** `hop` is the index of the last hop before the drop. */
  drops: { hop: number; host: string; reason: string }[];
  answered: boolean;
  result: string;
  /** True for a ping while a task is unsolved, so that a reply is no success. */
  hasOpenTask?: boolean;
}

interface PacketHop {
  host: string;
  device: string;
  direction: "in" | "out";
  role: "request" | "reply" | "error" | "arp";
  /** The same for all hops of one packet, through tunnels and address translation. */
  flow: number;
  bytes: number;
  /** Outermost first. */
  headers: PacketHeader[];
  /** The names of the headers that the packet has lost since its previous hop. */
  removed: string[];
  /** Sentences in the session's language. */
  decisions: string[];
}

interface PacketHeader {
  name: string;
  bytes: number;
  /** `was` is the value at the packet's previous hop, if it differed. */
  fields: { name: string; value: string; was?: string }[];
  /** True for a tunnel's headers. */
  outer?: boolean;
  /** True if the packet did not have this header at its previous hop. */
  added?: boolean;
}

type PacketPoint = [number, number];

interface PacketBox {
  id: string;
  kind: string;
  name: string;
  detail: string;
  isDown?: boolean;
  isLoose?: boolean;
  x: number;
  y: number;
  width: number;
  height: number;
}

interface PacketLink {
  from: string;
  to: string;
  points: PacketPoint[];
  cost: number;
}

/** A machine's namespaces and devices, in the order in which they are drawn. */
interface PacketMachine {
  thing: Thing;
  /** One for each veth pair, empty bridge and unconnected namespace, and for each other device of a named namespace. */
  columns: { bridge?: Thing; veth?: Thing; guest?: Thing; device?: Thing }[];
  /** Tunnels and other devices that are attached only to the IP stack. */
  others: Thing[];
  uplink: Thing | undefined;
  width: number;
}
