/** The magnifications that a stage tries, on top of the pane's own. None is below 1, so text never shrinks below its 12 px. */
const STEPS = [1.6, 1.35, 1.15, 1];
/** In a larger pane, every picture is magnified, up to `most` times. */
const PANE = { w: 720, h: 530, most: 1.3 };
/** The narrowest layout that has two columns. */
const LEAST_WIDTH = 400;
/** A stage is centered again once it is off by this share of the pane. */
const TOLERANCE = 0.12;
/** The room that the outermost cards need for their rings and badges. */
const MARGIN = 12;

/**
 * Magnifies and centers a picture. Another magnification is another layout, so within a part of a lesson
 * it changes only when the stage has outgrown the pane.
 */
export class Camera {
  constructor() {
    this.step = 0;
    this.scale = 1;
    /** @type {number[] | null} In the layout's pixels. */
    this.offset = null;
  }

  reset() {
    this.step = 0;
    this.offset = null;
  }

  /**
   * Chooses the scale, and returns the pane's size in the layout's pixels.
   * @param {GraphSize} size
   * @param {number} textZoom The picture grows with the page's text.
   * @param {(pane: GraphSize) => boolean} fits
   */
  zoom({ w, h }, textZoom, fits) {
    const base = Math.max(textZoom, Math.min(PANE.most, w / PANE.w, h / PANE.h));
    for (;;) {
      this.scale = base * STEPS[this.step];
      const pane = { w: Math.floor(w / this.scale), h: Math.floor(h / this.scale) };
      if (this.step === STEPS.length - 1 || (pane.w >= LEAST_WIDTH && fits(pane))) return pane;
      this.step += 1;
      this.offset = null;
    }
  }

  /**
   * @param {GraphRect[]} boxes Empty to leave the picture in the corner.
   * @param {GraphSize} pane
   * @returns {string} A CSS transform.
   */
  center(boxes, pane) {
    const spans = [
      { length: pane.w, starts: boxes.map(({ x }) => x), ends: boxes.map(({ x, w }) => x + w) },
      { length: pane.h, starts: boxes.map(({ y }) => y), ends: boxes.map(({ y, h }) => y + h) },
    ];
    const offset = spans.map(({ length, starts, ends }, axis) => {
      if (boxes.length === 0) return 0;
      const start = Math.min(...starts);
      const end = Math.max(...ends);
      const centered = Math.round((length - start - end) / 2);
      const old = this.offset ? this.offset[axis] : Infinity;
      const isInView = start + old >= MARGIN && end + old <= length - MARGIN;
      return isInView && Math.abs(old - centered) <= TOLERANCE * length ? old : centered;
    });
    this.offset = boxes.length > 0 ? offset : null;
    return `scale(${this.scale}) translate(${offset[0]}px, ${offset[1]}px)`;
  }
}
