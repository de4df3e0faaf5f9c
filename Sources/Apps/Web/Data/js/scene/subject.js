/** Finds the things that visible changes are about. */
export class SceneSubject {
  /** @param {Thing[]} things */
  constructor(things) {
    /** @type {Map<string, string[]>} The IDs of the things that go by each name. */
    this.ids = new Map();
    for (const thing of things) {
      const names = [thing.id];
      if (thing.icon === "Component" || thing.icon === "Container") names.push(`${thing.icon} ${thing.name}`);
      for (const name of new Set(names)) this.ids.set(name, [...(this.ids.get(name) || []), thing.id]);
    }
  }

  /**
   * @param {VisibleChange | undefined} change
   * @returns {string[]} The IDs of the things with the first of the subject's names that any has.
   */
  find(change) {
    const names = change ? change.subject : [];
    return names.map((name) => this.ids.get(name)).find(Boolean) || [];
  }
}

/**
 * Identifies a frame, or the picture at one of its changes.
 * @param {Frame} frame
 */
export function sceneFrameKey(frame) {
  return `${frame.n} ${frame.changeIndex}`;
}

/**
 * Whether a frame is at another step or pause than the one before.
 * @param {Frame} before
 * @param {Frame} frame
 */
export function isNewScreen(before, frame) {
  return before.pause !== frame.pause || (before.step && before.step.id) !== (frame.step && frame.step.id);
}

/**
 * Whether a frame's input only chooses another picture.
 * @param {Frame} frame
 */
export function asksForPicture({ input, scene }) {
  return scene === "focus" && /^\s*(picture|why)\b/.test(input);
}
