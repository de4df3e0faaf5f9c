type Attributes = Record<string, string | number | boolean | null | undefined | ((event: any) => void)>;
type Child = Node | string | number | false | null | undefined | Child[];
type PageLanguage = "en" | "zh-Hans";
type SceneName = "focus" | "cluster" | "objects" | "packet";

interface FrameSummary {
  /** The frame's number. Frame 0 is the opening, and each input line adds one. */
  n: number;
  input: string;
  step: { id: string; title: string; number: number; count: number } | null;
  /** The scene that suits this frame. */
  scene: SceneName;
}

/** Other type files add fields to these interfaces by declaring them again. */
interface Frame extends FrameSummary {
  prompt: string;
  language: PageLanguage;
  cluster: Overview;
  objects: Overview;
  /** The API requests of this frame's input, in order. The last one is current. */
  requests: {
    from: string;
    to: string;
    label: string;
    /** For "work", `from` and `to` are the same. */
    kind: "request" | "response" | "watch" | "work";
    /** A whole sentence, for the caption and for screen readers. */
    text: string;
    /** The id of etcd, if the event wrote to it. */
    store?: string;
  }[];
}

/** Plain text. */
interface Details {
  yaml: string;
  changes: string;
  why: string;
  /** For a text that was computed in an earlier frame and may have changed since, that frame. */
  asOf?: { yaml?: number; why?: number };
}

type SourceStatus = "live" | "ended" | "disconnected";

interface Source {
  /** The frames that are available, in ascending order. */
  summaries(): FrameSummary[];
  frame(n: number): Promise<Frame>;
  /** The scenes at the first few of these changes, or at all; null for each that the source does not have. */
  changeScenes(n: number, indices: number[], withPacket: boolean): Promise<(ChangeScenes | null)[]>;
  /** With an index, the details at one of the frame's changes. */
  details(n: number, id: string, index?: number): Promise<Details | null>;
  /** A recording has no status. */
  status?(): SourceStatus;
}

interface SceneContext {
  select(id: string | null): void;
  selected(): string | null;
  /** Null while no valid selector is typed. */
  matches(thing: Thing): boolean | null;
}

interface Scene {
  /**
   * Also runs with the same frame when the selection, the selector or the language changes.
   * `previous` is frame n - 1 or the picture at the previous change, whatever was shown before.
   */
  update(frame: Frame, previous: Frame | null): void;
}
