/** One moment of `NodeFailureReplay`. The first is before the failure, and has only a picture. */
interface ReplayStop {
  picture: Card[];
  links: Link[];
  /** A `VisibleChange.Kind`. */
  kind?: "fault" | "not-ready" | "evicted" | "bound" | "ready";
  /** The name of the node or the pod that changed. */
  subject?: string;
  /** The time since the failure. */
  time?: string;
}

/** What applies where a learner or an assignment chooses nothing. Pass marks are in percent. */
interface WorkDefaults {
  questions: number;
  tasks: number;
  minutesPerTask: number;
  pass: number;
  examPass: number;
}
