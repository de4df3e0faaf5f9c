type GraphView = "focus" | "cluster" | "objects";
type GraphMark = "new" | "changed" | "removed";

interface GraphFact extends CardFact {
  isFresh?: boolean;
  /** The text that it has replaced. */
  old?: string;
}

/** A card of any view, with what changed since the picture before. */
interface GraphCard extends Omit<Card, "parts"> {
  icon: string;
  facts: GraphFact[];
  /** The ID of the card that it is inside of, or the empty string. */
  parent: string;
  /** The same card as an overview lists it. */
  thing?: Thing;
  /** Its band inside its holder, or in the Cluster view. */
  tier?: number;
  /** A container's place in its pod. */
  number?: number;
  mark?: GraphMark;
  /** True if the frame's input created its thing. */
  isCreated?: boolean;
  oldState?: string;
  /** The cards that a group stands for. */
  members?: GraphCard[];
  /** True for the note that stands for folded cards. */
  unfolds?: boolean;
}

interface GraphLink extends Omit<Link, "kind"> {
  kind: Link["kind"] | "calls";
  /** False if no link of the picture has more than one request. */
  showsCount?: boolean;
}

interface Graph {
  /** In reading order. A card comes before those inside it. */
  cards: GraphCard[];
  links: GraphLink[];
}

/** Pixels, before the picture is scaled. */
interface GraphSize {
  w: number;
  h: number;
}

interface GraphRect extends GraphSize {
  x: number;
  y: number;
}

/** The cards of one band, in a family or inside a card. */
interface GraphRow {
  band: number;
  cards: GraphCard[];
  /** Class names that tell the style sheet how much room the lines need. */
  flags: string[];
}

/** A card's rectangle, and the height of its own text above its parts. */
interface GraphBox extends GraphRect {
  head: number;
  /** The width of that text. A line to a part may pass beside it. */
  title: number;
}

interface GraphRoute {
  link: GraphLink;
  /** The four points of a cubic Bézier curve, and evenly spaced samples of it. */
  curve: number[][];
  points: number[][];
  /** True if it is drawn faintly, because the step is about something else. */
  isBackdrop: boolean;
  label?: GraphRect;
}

/** Where a curve meets a card, the direction in which it leaves, and how far it goes that way at least. */
interface GraphPort {
  point: number[];
  normal: number[];
  reach: number;
}
