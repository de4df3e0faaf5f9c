// The fields of a frame that types/base.d.ts leaves out. ViewFrame.swift produces them.
//
// The cluster scene:
//   "Client kubectl" and "ControlPlane" are absent where there is no cluster.
//   The ControlPlane holds Components (hidden or managed), Nodes (static pods), or both.
//   A Node holds Components and Pods. A Pod without a parent is unscheduled.
//   A Host holds Components, Networks and Containers, or Pods in the flannel laboratory.
//   A Network holds Containers; a "joins" link leads from a Container to each further Network.
// The objects scene:
//   A Service "sends" to a Pod that is a ready endpoint, and "selects" any other that it matches.
//   Both ends of a link are always listed; an object that does not exist has the health "down".

/** A selection of cards. Overview.swift produces it. */
interface Overview {
  cards: Thing[];
  links: Link[];
  /** By kind, the number of cards that are counted and not listed. */
  omitted?: Record<string, number>;
}

/** A card as an overview lists it, without parts. */
interface Thing extends Card {
  name: string;
  icon: string;
  /** What contains it in the cluster scene, and what owns it in the objects scene. */
  parent?: string;
  namespace?: string;
  labels?: Record<string, string>;
  /** Unix milliseconds. */
  created?: number;
  /** True in a namespace of Kubernetes itself or of an add-on. */
  isSystem?: boolean;
  /** The node that a pod runs on. */
  node?: string;
  /** The workload or Compose project that it is grouped under. */
  group?: string;
}

interface Frame {
  /** The number of events so far. */
  event: number;
  /** Model time, such as "62.0031s". */
  time: string;
}

/** FrameChanges.swift produces these. */
interface VisibleChange {
  /** From 1. A long list leaves out some numbers. */
  number: number;
  kind: string;
  /** Plain text, in the session's language. */
  text: string;
  language: PageLanguage;
  /** Since its command or its walk began, such as "+5m55s". */
  time: string;
  /** The names that its subject may have in a scene, the best first. */
  subject: string[];
}

/** A transcript page has the packet scene only if it is the frame's `scene`. */
type ChangeScenes = Pick<Frame, "cluster" | "objects" | "requests" | "picture" | "links"> & Partial<Pick<Frame, "packet">>;

interface Frame {
  /** The input's changes, without the one that the terminal stopped at. */
  changes?: VisibleChange[];
  /** Includes the one that the terminal stopped at, and those that are left out. */
  changeCount?: number;
  /** The indices of the changes that play. */
  beats?: number[];
  /** What the changes led to, unless the terminal stopped at one. */
  outcome?: string;
  /** The IDs of the cards whose things the input created. */
  created?: string[];
  /** The change that the terminal stopped at, or the one at `changeIndex`. */
  change?: VisibleChange;
  /** False if the previous frame stopped at the same change. */
  isChangeNew?: boolean;
  /** The viewer sets this in a copy of a frame that has the scenes at one of its `changes`. */
  changeIndex?: number;
  /** True in such a copy if the source has no scenes for the change. */
  lacksScenes?: boolean;
  /** The same for the packet scene alone. */
  lacksPacket?: boolean;
}

/** One thing in a scene. Card.swift produces it and leaves out empty fields. */
interface Card {
  /** The same in every scene. Unique in a scene, including parts. */
  id: string;
  kind?: string;
  name?: string;
  state?: string;
  health?: "ok" | "pending" | "down";
  facts?: CardFact[];
  /** What is inside it, in order: a pod's containers, the pods of a node or an owner, an image's layers. */
  parts?: Card[];
  /** Its kind in English, such as "Pod", "Container", "Client" or "LoadBalancer". A note has none. */
  icon?: string;
  /** True for the subject of the current change. */
  isMarked?: boolean;
  /** True for the outline of something that a task has yet to create. */
  isGoal?: boolean;
  /** True for a pod that the picture names, which keeps its details. */
  isNamed?: boolean;
  /** True if it is only on the stage, and the step is about something else. */
  isBackdrop?: boolean;
  /** True for a component whose state says no more than its health. */
  hasRoutineState?: boolean;
  role?: "client" | "proxy";
  /** A sample of this client's requests, which the page sends again and again. */
  stream?: Journey[];
  /** The root cause that `why` found. */
  cause?: string;
}

interface Journey {
  /** The IDs of the cards that a request passes, from its client on. */
  cards: string[];
  isServed: boolean;
}

/** CardGraph.swift produces it. Either end may be a part. */
interface Link {
  from: string;
  to: string;
  kind: "selects" | "mounts" | "uses" | "routes" | "sends" | "blocked" | "scales" | "joins";
  label?: string;
  /** The number of real requests that took the link, or were stopped on it. */
  count?: number;
  /** Its place on their path, from 0. */
  hop?: number;
}

interface CardFact {
  label?: string;
  text?: string;
  tone?: "match" | "mismatch";
  /** A short token, such as a label or an image. */
  isTag?: boolean;
  /** True for what a customer reads on the response. */
  isHeading?: boolean;
  /** True if only the subject shows it. */
  isRoutine?: boolean;
  /** Percent of a capacity: the used share, and perhaps the share that is asked for on top of it. */
  meter?: number[];
}

interface Frame {
  /** In reading order. */
  picture: Card[];
  links: Link[];
  /** True if a lesson or a command names the picture's subjects. */
  isFramed: boolean;
  /** True if the input asked for its scene. */
  choosesView?: boolean;
  /** True at a question without a subject. */
  isBlank?: boolean;
  /** True if the world has nothing to do with the previous frame's. */
  isNewWorld?: boolean;
  /** The index of the first step in the lesson's part. */
  part?: number;
  /** Absent without a prompt, in an exam, and while a cause is withheld. */
  controls?: PictureControls;
  /** The ID of the walk's pause. */
  pause?: string;
}
