interface FrameSummary {
  /** True for a session's first frame in the live view. The frame before it is of another world. */
  opening?: boolean;
}
