import { el, onLanguage, setText, tr } from "../base.js";
import { tutorButton } from "./base.js";
import { SANDBOX_RECIPES, SHOP } from "./recipe-list.js";

/** @typedef {import("./session.js").SessionPage} SessionPage */
/** @typedef {import("./base.js").TutorStorage} TutorStorage */

/** The sandbox's suggestions. A click on a command inserts it at the prompt. */
export class TutorRecipes {
  /**
   * @param {SessionPage} page
   * @param {TutorStorage} storage
   */
  constructor(page, storage) {
    this.page = page;
    this.storage = storage;
    /** @type {Set<string>} The inputs of this sandbox. */
    this.entered = new Set();
    /** @type {string[] | null} */
    this.machines = null;
    this.hasFolded = false;
    this.summary = el("summary");
    this.names = el("div", { class: "recipe-names", role: "group" });
    this.about = el("p");
    this.commands = el("ol");
    this.shop = tutorButton("", () => this.openShop(), { class: "primary recipe-shop" });
    this.element = el(
      "details",
      { class: "tutor-recipes", open: true, hidden: true },
      this.summary,
      this.shop,
      this.names,
      this.about,
      this.commands
    );
    onLanguage(() => this.draw());
  }

  /** @param {TutorState} state */
  async update({ turns, outcome }) {
    if (this.page.key !== "sandbox") return;
    for (const { input } of turns) this.entered.add((input || "").trim());
    this.shop.hidden = [...this.entered].some(Boolean);
    // The panel makes room once for a learner who has ideas of their own.
    const isOwn = (/** @type {TutorTurn} */ { input }) =>
      input && !SANDBOX_RECIPES.some(({ commands }) => commands.includes(input.trim()));
    if (!this.hasFolded && turns.some(isOwn)) {
      this.hasFolded = true;
      if (!SANDBOX_RECIPES.some(({ commands }) => this.entered.has(commands[0]))) this.element.open = false;
    }
    if (this.machines) return this.markEntered();
    // The server completes nothing while a command runs, and a queued input is about to.
    if (outcome === "running" || this.page.queue.inputs.length > 0) return;
    this.machines = [];
    const words = await this.page.prompt.owner.complete("ssh ");
    this.machines = words.map(({ text }) => text);
    this.element.hidden = false;
    this.draw();
  }

  openShop() {
    const { page } = this;
    if (page.queue.inputs.length > 0) return;
    page.source.service = SHOP.service;
    this.element.open = false;
    for (const line of SHOP.commands) page.send(line, "text");
  }

  draw() {
    setText(this.shop, tr("Deploy a shop with customers", "部署一家有顾客的网店"));
    const recipes = SANDBOX_RECIPES.filter(({ needs }) => !needs || (this.machines || []).includes(needs));
    const chosen = recipes[this.storage.get("recipe")] || recipes[0];
    setText(this.summary, tr("Things to try", "可以试试"));
    this.names.setAttribute("aria-label", tr("Things to try", "可以试试"));
    const buttons = recipes.map((recipe, index) =>
      tutorButton(tr(...recipe.name), () => {
        this.storage.set("recipe", index);
        this.show(recipe, buttons, index);
      })
    );
    this.names.replaceChildren(...buttons);
    this.show(chosen, buttons, recipes.indexOf(chosen));
  }

  /**
   * @param {SandboxRecipe} recipe
   * @param {HTMLElement[]} buttons
   * @param {number} place
   */
  show({ about, commands }, buttons, place) {
    const { prompt } = this.page;
    buttons.forEach((button, index) => button.setAttribute("aria-pressed", String(index === place)));
    setText(this.about, tr(...about));
    const rows = commands.map((line) => {
      const insert = () => {
        prompt.setValue(line);
        prompt.field.focus();
      };
      const title = tr("Insert at the prompt", "插入到提示符");
      return el("li", null, tutorButton(el("code", null, line), insert, { title }));
    });
    this.commands.replaceChildren(...rows);
    this.markEntered();
  }

  markEntered() {
    for (const row of this.commands.children) row.classList.toggle("is-entered", this.entered.has(row.textContent || ""));
  }
}
