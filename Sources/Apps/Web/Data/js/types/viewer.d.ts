interface ViewerOptions {
  /** The prompt beside the picture. */
  session?: ViewerSession;
  /** A recording has an end instead of a present. */
  isRecording?: boolean;
  /** How many milliseconds Play stays at a stop. */
  pace?: (stop: ViewerStop) => number;
  /** Runs when the position, the playback or the picture changes. */
  onChange?: () => void;
}

interface ViewerSession {
  /** Types the line that takes the prompt to a stop. False if there is none. */
  moveTo(stop: ViewerStop): Promise<boolean>;
  /** Lets time run until the next change. */
  advance(): void;
  commands(id: string): Promise<ThingCommands | null>;
  /** Those of the session's latest frame. */
  controls(): PictureControls | undefined;
  /** Runs a control's line or, in scored work, only inserts it at the prompt. */
  operate(line: string): void;
  insertLine(line: string): void;
  insertName(name: string): void;
  /** The switch for a stream of requests to a thing; null if it can have none. */
  stream(id: string): { isOn: boolean; toggle(): unknown } | null;
}

/** A tick on the timeline: a frame, one of its `changes` (-1 is the state before them), or a hop of its trace. */
interface ViewerStop {
  n: number;
  index?: number;
  hop?: number;
  role?: PacketHop["role"] | "tunnel";
  /** Its place in the session's track. */
  number?: number;
  /** The frame to show instead, because the prompt is here. */
  standIn?: number;
}

interface ViewerTrack {
  stops: ViewerStop[];
  /** The stops of the prompt and of the present. They differ after `rewind`. */
  prompt: number;
  now: number;
  canMove?: boolean;
  canAdvance?: boolean;
}

/** FrameTrack.swift produces it. */
interface SessionTrack {
  /** The last one is the present. */
  stops: { n: number; index?: number }[];
  /** The stop that the prompt is at, or -1 if it is before the first. */
  prompt: number;
  /** True if the prompt can go to another stop. */
  canMove: boolean;
  /** True if time can run on without passing a question. */
  canAdvance: boolean;
  /** True while the prompt follows a packet. */
  isTracing: boolean;
  /** The last hop that a lesson's walk has shown. */
  lastHop?: number;
}

/** The response to `scenes/N/…`: the pool indices of `ChangeScenes`. */
interface SceneSequence {
  pool: ValuePool;
  scenes: number[];
}

/** The response to `commands/N/ID`, quoted for the shell. */
interface ThingCommands {
  name: string;
  describe?: string;
  logs?: string;
  why?: string;
}

/** A button on a card. */
interface CardControl {
  action: "delete" | "scaleDown" | "scaleUp" | "unplug" | "plug" | "stop" | "start" | "unlabel";
  line: string;
  /** The label that it removes, as `KEY=VALUE`. */
  label?: string;
}

interface PictureControls {
  /** By the ID of a card. */
  cards: Record<string, CardControl[]>;
  /** The line that lets time run. */
  sleep: string;
  /** True if a command could cost points. */
  onlyInserts: boolean;
}

interface SceneContext {
  controls?(id: string): CardControl[];
  operate?(line: string): void;
}

interface FrameSummary {
  /** The length of the frame's `changes`. Only the live view's recent summaries have it. */
  ticks?: number;
}

interface LabelRequirement {
  key: string;
  /** The value is null if the label is absent. */
  test: (value: string | null) => boolean;
}

interface Frame {
  /** The last simulated command, whether the learner or the lesson typed it. */
  command?: string;
  /** A recording has none. */
  track?: SessionTrack;
}

interface TutorTurn {
  /** The part of the output that the page draws itself, or the empty string. */
  picture?: string;
}
