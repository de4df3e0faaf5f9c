import { el, fillElement, setText, svg, tr } from "../base.js";
import { tutorButton } from "./base.js";

/** @typedef {import("./prompt.js").TutorPrompt} TutorPrompt */

const TEXT_CONTROLS = ".is-command, .is-link, .prose-copy, .prose-run";

/** @type {(code: Element) => boolean} True for code that its author marked with `{{exec}}`. */
const runs = (code) => code.matches('[data-action]:not([data-action="copy"])');

/** Capitals that a command means literally. */
const LITERAL_WORDS =
  /^(ACCEPT|DROP|REJECT|INPUT|OUTPUT|FORWARD|(PRE|POST)ROUTING|MASQUERADE|[DS]NAT|NODEPORTS|KUBE-.*|GET|PUT|POST|DELETE|TCP|UDP|EOF)$/;

/**
 * Finds the first placeholder of a template at or after a position, such as NAME, <name> or 名称.
 * @param {string} template
 * @param {number} from
 * @returns {[start: number, end: number] | null}
 */
export function findPlaceholder(template, from) {
  const pattern = /(^|[^\w$-])([A-Za-z]*[\u4e00-\u9fff]+|[A-Z]+(?:-[A-Z]+)*(?!-?\w)|<[a-z-]+>|…)/g;
  for (let match; (match = pattern.exec(template)); ) {
    const start = match.index + match[1].length;
    if (start >= from && !LITERAL_WORDS.test(match[2])) return [start, start + match[2].length];
  }
  return null;
}

/**
 * Inserts the commands of the text at the prompt, and copies code blocks. All of them are one Tab
 * stop, and the arrow keys move between them.
 */
export class TutorCommands {
  /**
   * @param {HTMLElement} root
   * @param {TutorPrompt} prompt
   * @param {(line: string, interrupts: boolean) => void} run
   */
  constructor(root, prompt, run) {
    this.run = run;
    this.root = root;
    this.prompt = prompt;
    /** The last command that was inserted. */
    this.inserted = "";
    /** @type {string[]} The placeholders that Tab has yet to select. */
    this.placeholders = [];
    root.addEventListener("click", ({ target }) => {
      const command = target instanceof Element && target.closest(".is-command");
      // Dragging over a command selects its text.
      if (command instanceof HTMLElement && String(getSelection()).trim() === "") this.activate(command);
    });
    root.addEventListener("keydown", (event) => this.handleKey(event), true);
    prompt.element.addEventListener("keydown", (event) => this.nextPlaceholder(event), true);
  }

  controls() {
    return /** @type {HTMLElement[]} */ ([...this.root.querySelectorAll(TEXT_CONTROLS)]);
  }

  /** Prepares new text, and moves the Tab stop to the latest turn that has a command. */
  update() {
    for (const block of this.root.querySelectorAll(":is(pre.prose-command, pre.prose-code):not(.has-copy)")) {
      const text = block.textContent || "";
      block.classList.add("has-copy");
      if (block.matches(".prose-command")) block.replaceChildren(this.offer(el("span", { class: "prose-source" }, text)));
      block.append(copyButton(text));
      if (!(block instanceof HTMLElement) || !runs(block)) continue;
      const run = tutorButton(tr("Run", "运行"), () => this.activate(block), { class: "prose-run", tabindex: -1 });
      block.append(run);
    }
    for (const code of this.root.querySelectorAll(".prose :is([data-command], code[data-action]):not([data-is-seen])")) {
      code.toggleAttribute("data-is-seen", true);
      // Inside an option or a checkbox's label, a click has another meaning.
      const isFree = !code.closest("button, summary, label, a, .tutor-checklist, .task-text [data-letter]");
      if (isFree) this.offer(code);
    }
    const shown = this.controls().filter((control) => control.closest(".tutor-turn") && !control.closest(".is-folded"));
    const turn = shown.length > 0 && shown[shown.length - 1].closest(".tutor-turn");
    this.moveStop(shown.find((control) => turn && turn.contains(control)));
  }

  /** @param {Element} element */
  offer(element) {
    element.classList.add("is-command");
    const title = runs(element) ? tr("Run", "运行") : tr("Insert at the prompt", "填入命令行");
    return fillElement(element, { role: "button", tabindex: -1, title }, []);
  }

  /** @param {Element | null | undefined} control */
  moveStop(control) {
    for (const old of this.root.querySelectorAll(`:is(${TEXT_CONTROLS})[tabindex="0"]`)) {
      old.setAttribute("tabindex", "-1");
    }
    if (control) control.setAttribute("tabindex", "0");
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    const { target } = event;
    if (!(target instanceof HTMLElement) || !target.matches(TEXT_CONTROLS)) return;
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const controls = this.controls().filter((control) => control.getClientRects().length > 0);
    const step = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    if (step) {
      const next = controls[controls.indexOf(target) + step] || target;
      this.moveStop(next);
      next.focus();
    } else if (event.key === "Escape") {
      this.prompt.field.focus();
    } else if (event.key !== "Enter" && event.key !== " ") {
      return this.prompt.adopt(event);
    } else {
      target.click();
    }
    event.preventDefault();
    event.stopPropagation();
  }

  /** @param {HTMLElement} code */
  activate(code) {
    const { action, line = "" } = code.dataset;
    if (action === "copy") copyText(line);
    if (runs(code)) this.run(line, action === "interruptAndRun");
    else this.insert(code);
  }

  /** @param {Element} command */
  insert(command) {
    const { prompt } = this;
    if (prompt.element.hidden) return;
    // Up brings back what the learner was typing.
    if (prompt.field.value !== this.inserted) prompt.remember(prompt.field.value);
    const text = (this.inserted = command.textContent || "");
    prompt.setValue(text);
    prompt.field.focus();
    // A command block has been run as it is.
    const found = command.matches("code") ? findPlaceholder(text, 0) : null;
    this.placeholders = [];
    if (!found) return;
    prompt.field.setSelectionRange(...found);
    for (let next = findPlaceholder(text, found[1]); next; next = findPlaceholder(text, next[1])) {
      this.placeholders.push(text.slice(...next));
    }
  }

  /** @param {KeyboardEvent} event */
  nextPlaceholder(event) {
    if (event.key === "Enter" || event.key === "Escape") this.placeholders = [];
    if (event.key !== "Tab" || event.shiftKey || this.placeholders.length === 0) return;
    const { field } = this.prompt;
    const found = findPlaceholder(field.value, field.selectionEnd);
    if (!found || field.value.slice(...found) !== this.placeholders.shift()) return;
    field.setSelectionRange(...found);
    event.preventDefault();
    event.stopPropagation();
  }
}

/** @param {string} text */
function copyButton(text) {
  const label = tr("Copy", "复制");
  const status = el("span", { class: "copy-status", role: "status" });
  const icon = svg(
    "svg",
    { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true },
    svg("rect", { x: 5.5, y: 5.5, width: 8, height: 8, rx: 1.5 }),
    svg("path", { d: "M10.5 2.5H4A1.5 1.5 0 0 0 2.5 4v6.5" })
  );
  const copy = async () => {
    const isCopied = await copyText(text);
    setText(status, isCopied ? tr("Copied", "已复制") : tr("Could not copy", "无法复制"));
    setTimeout(() => setText(status, ""), 1500);
  };
  const attributes = { class: "quiet prose-copy", tabindex: -1, "aria-label": label, title: label };
  return el("span", { class: "prose-tools" }, status, tutorButton(icon, copy, attributes));
}

/** @param {string} text */
async function copyText(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text).then(() => true, () => false);
  // A page on another computer's plain HTTP has no Clipboard API.
  const fill = (/** @type {ClipboardEvent} */ event) => {
    if (event.clipboardData) event.clipboardData.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", fill);
  const isCopied = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  return isCopied;
}
