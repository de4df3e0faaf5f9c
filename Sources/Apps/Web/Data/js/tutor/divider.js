import { el, onLanguage, tr } from "../base.js";
import { TutorStorage } from "./base.js";

/** The least and the greatest share of the text, in percent. */
const [NARROWEST_TEXT, WIDEST_TEXT] = [25, 75];
/** The pixels for four cards or two machines side by side, and the least share that the text keeps for their sake. */
const [PICTURE_WIDTH, LEAST_USUAL_TEXT] = [720, 42];

/** The handle between the text and the side pane. The browser remembers its place for each layout. */
export class PaneDivider {
  /** @param {HTMLElement} panes */
  constructor(panes) {
    this.panes = panes;
    this.storage = new TutorStorage("localStorage", "");
    /** On a tablet, the text is below the side pane. This is the query of tutor-session.css. */
    this.stacked = matchMedia("(max-width: 58em)");
    this.share = 0;
    const range = { "aria-valuemin": NARROWEST_TEXT, "aria-valuemax": WIDEST_TEXT };
    const element = el("div", { class: "tutor-divider", role: "separator", tabindex: 0, ...range });
    this.element = element;
    element.addEventListener("pointerdown", (event) => event.button === 0 && element.setPointerCapture(event.pointerId));
    // A drag neither selects text nor takes the focus from the prompt.
    element.addEventListener("mousedown", (event) => event.preventDefault());
    element.addEventListener("pointermove", (event) => element.hasPointerCapture(event.pointerId) && this.drag(event));
    element.addEventListener("dblclick", () => this.move(null));
    element.addEventListener("keydown", (event) => this.handleKey(event));
    addEventListener("resize", () => this.restore());
    onLanguage(() => this.restore());
    this.restore();
  }

  storageName() {
    return this.stacked.matches ? "textHeight" : "textWidth";
  }

  restore() {
    this.element.setAttribute("aria-orientation", this.stacked.matches ? "horizontal" : "vertical");
    this.element.setAttribute("aria-label", tr("Size of the text pane", "正文区域的大小"));
    this.element.title = tr("Drag to resize. Double-click to reset.", "拖动可调整大小，双击可复原。");
    this.move(Number(this.storage.get(this.storageName())) || null);
  }

  /** @param {number | null} share Null is the default. */
  move(share) {
    const rest = 100 - (100 * PICTURE_WIDTH) / innerWidth;
    const usual = this.stacked.matches ? 58 : Math.min(50, Math.max(LEAST_USUAL_TEXT, rest));
    this.share = Math.min(Math.max(share === null ? usual : share, NARROWEST_TEXT), WIDEST_TEXT);
    this.storage.set(this.storageName(), share !== null && this.share);
    this.panes.style.setProperty("--text-share", String(this.share));
    this.element.setAttribute("aria-valuenow", String(Math.round(this.share)));
  }

  /** @param {PointerEvent} event */
  drag({ clientX, clientY }) {
    const { left, bottom, width, height } = this.panes.getBoundingClientRect();
    this.move(100 * (this.stacked.matches ? (bottom - clientY) / height : (clientX - left) / width));
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    const [less, more] = this.stacked.matches ? ["ArrowDown", "ArrowUp"] : ["ArrowLeft", "ArrowRight"];
    const shares = { [less]: this.share - 5, [more]: this.share + 5, Home: NARROWEST_TEXT, End: WIDEST_TEXT, Enter: null };
    if (!(event.key in shares) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    this.move(shares[event.key]);
  }
}
