/** The magnifications that a stage tries, on top of the pane's own. None is below 1, so text never shrinks below its 12 px. */
const STEPS = [1.6, 1.35, 1.15, 1];
/** In a larger pane, every picture is magnified, up to `most` times. */
const PANE = { w: 720, h: 530, most: 1.3 };
/** The narrowest layout that has two columns. */
const LEAST_WIDTH = 400;

/**
 * Magnifies a picture. Another magnification is another layout, so within a part of a lesson
 * it changes only when the stage has outgrown the pane.
 */
export class Camera {
  constructor() {
    this.step = 0;
    this.scale = 1;
  }

  reset() {
    this.step = 0;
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
    }
  }
}
