import { el, setLanguage, setText, tr } from "../base.js";
import { GraphScene } from "../graph/scene.js";
import { PacketScene } from "../packet/packet.js";
import { sceneCards, sceneThings } from "../scene/folding.js";
import { SceneSubject, asksForPicture, isNewScreen } from "../scene/subject.js";
import { CardActions } from "./actions.js";
import { keepOneTabStop, selectableElements } from "./controls.js";
import { ViewerInspector } from "./inspector.js";
import { SelectorBox } from "./search.js";
import { SceneTabs } from "./tabs.js";

/** Draws one frame at a time: four scenes, a selector box and an inspector. */
export class ViewerStage {
  /**
   * @param {Source} source
   * @param {ViewerSession | undefined} session
   * @param {(text: string) => void} announce
   * @param {() => void} onTab Runs when the user has chosen a scene.
   */
  constructor(source, session, announce, onTab) {
    this.session = session;
    this.announce = announce;
    /** @type {Frame | null} The frame on display. */
    this.frame = null;
    /** @type {Frame | null} The frame before it. */
    this.previous = null;
    /** @type {Frame | null} The last frame that had a say in the choice of scene. */
    this.chooser = null;
    /** @type {string | null} */
    this.selection = null;
    /** True while the tab is the user's choice, which only `map`, `trace` and `picture` override. */
    this.isTabChosen = false;
    /** @type {Map<SceneName, Scene>} */
    this.scenes = new Map();
    this.tabs = new SceneTabs(() => {
      this.openTab(this.tabs.current);
      onTab();
    });
    this.selectorBox = new SelectorBox(() => this.drawScene());
    this.selectorBox.element.hidden = true;
    this.actions = session && new CardActions(session);
    this.inspector = new ViewerInspector(source, () => this.closeInspector(), this.actions && this.actions.element);
    this.blank = el("p", { class: "viewer-blank", hidden: true });
    this.toolbar = el("div", { class: "viewer-toolbar" }, this.tabs.element, this.selectorBox.element);
    this.element = el(
      "div",
      { class: "viewer-stage" },
      el("div", { class: "viewer-scenes" }, this.tabs.entries.map(({ panel }) => panel)),
      this.blank,
      this.inspector.element
    );
  }

  /**
   * @param {Frame} frame
   * @param {Frame | null} previous
   * @param {boolean} followsSubject
   */
  show(frame, previous, followsSubject) {
    const before = this.frame;
    this.frame = frame;
    this.previous = previous;
    if (frame.opening && before && before.n < frame.n) this.resetScenes();
    this.chooseScene(frame, followsSubject);
    if (!before || before.language !== frame.language) setLanguage(frame.language);
    this.drawScene();
  }

  /**
   * The user's choice of scene holds until they ask for another.
   * @param {Frame} frame
   * @param {boolean} followsSubject False while pictures follow quickly, when switching would flicker.
   */
  chooseScene(frame, followsSubject) {
    const before = this.chooser;
    this.chooser = frame;
    const isNewInput = !before || before.n !== frame.n;
    const hasNewPicture = before !== null && isNewInput && (isNewScreen(before, frame) || asksForPicture(frame));
    if (isNewInput && frame.choosesView) this.isTabChosen = false;
    if (!this.isTabChosen && (!before || before.scene !== frame.scene || hasNewPicture)) this.tabs.choose(frame.scene);
    if (!this.isTabChosen && (followsSubject || (isNewInput && frame.changeIndex === undefined))) {
      this.tabs.choose(this.sceneOfChange(frame));
    }
    this.offerTools(frame);
  }

  /**
   * Reveals the tabs and the selector box that have something to show. They then stay.
   * @param {Frame} frame
   */
  offerTools(frame) {
    const own = [...frame.cluster.cards, ...frame.objects.cards].filter((thing) => !thing.isSystem);
    const hasObjects = frame.objects.cards.some((thing) => !thing.isSystem);
    const hasWorkloads = own.some(({ icon }) => icon === "Pod" || icon === "Container");
    // A lesson opens with only the picture that its text is about.
    const isOpening = frame.step !== null && frame.step.number === 1 && !frame.input;
    if (frame.isBlank || isOpening) return;
    this.tabs.offer({
      focus: frame.picture.length > 0,
      cluster: true,
      objects: hasObjects,
      packet: frame.packet !== null && hasWorkloads,
    });
    if (own.some(({ kind, labels = {} }) => kind !== "Node" && Object.keys(labels).length > 0)) {
      this.selectorBox.element.hidden = false;
    }
  }

  /** @param {SceneName} name */
  openTab(name) {
    this.isTabChosen = true;
    this.tabs.choose(name);
    this.tabs.offer({});
    this.drawScene();
  }

  focusSelector() {
    this.selectorBox.element.hidden = false;
    this.selectorBox.input.focus();
    this.selectorBox.input.select();
  }

  /**
   * The scene that has the subject of a frame's change: if possible the one on display.
   * @param {Frame} frame
   * @returns {SceneName}
   */
  sceneOfChange(frame) {
    // The stage always has the subject.
    if (!frame.change || frame.scene === "focus" || (frame.packet && frame.packet.trace)) return frame.scene;
    const isMarked = sceneCards(frame.picture).some((card) => card.isMarked);
    /** @type {SceneName[]} */
    const names = [this.tabs.current, frame.scene, "cluster", "objects", "focus"];
    const hasSubject = (/** @type {SceneName} */ name) => {
      if (name === "focus") return isMarked;
      const things = [frame, this.previous].flatMap((it) => {
        if (!it) return [];
        if (name !== "packet") return it[name].cards;
        // The packet scene draws machines and what has an address on them.
        return it.packet ? it.cluster.cards.filter(({ icon }) => icon !== "Component") : [];
      });
      return new SceneSubject(things).find(frame.change).length > 0;
    };
    return names.find(hasSubject) || this.tabs.current;
  }

  /** Discards the layouts and the selection, which belong to the previous session's world. */
  resetScenes() {
    this.scenes.clear();
    for (const { panel } of this.tabs.entries) panel.replaceChildren();
    this.selection = null;
  }

  drawScene() {
    if (!this.frame) return;
    this.blank.hidden = !this.frame.isBlank;
    this.element.classList.toggle("is-blank", !this.blank.hidden);
    setText(this.blank, tr("This question has no picture.", "这道题没有图示。"));
    const name = this.tabs.current;
    const scene = this.scenes.get(name) || this.createScene(name);
    this.scenes.set(name, scene);
    scene.update(this.frame, this.previous);
    keepOneTabStop(this.tabs.panel);
    const omitted = (name !== "packet" && name !== "focus" && this.frame[name].omitted) || {};
    this.selectorBox.count(this.things(name), Object.keys(omitted).length > 0);
  }

  /**
   * @param {SceneName} name
   * @returns {Scene}
   */
  createScene(name) {
    /** @type {SceneContext} */
    const context = {
      select: (id) => this.select(id),
      selected: () => this.selection,
      matches: (thing) => this.selectorBox.matches(thing),
      controls: (id) => this.session?.controls()?.cards[id] || [],
      operate: (line) => this.session?.operate(line),
    };
    if (name !== "packet") return new GraphScene(this.tabs.panel, context, name);
    return new PacketScene(this.tabs.panel, context);
  }

  /**
   * @param {SceneName} name
   * @returns {Thing[]}
   */
  things(name) {
    if (!this.frame) return [];
    if (name === "focus") {
      const ids = new Set(sceneCards(this.frame.picture).map(({ id }) => id));
      return [...sceneThings(this.frame)].filter(([id]) => ids.has(id)).map(([, thing]) => thing);
    }
    if (name !== "packet") return this.frame[name].cards;
    return this.frame.packet ? this.frame.packet.network.things : [];
  }

  /** @param {string | null} id */
  select(id) {
    this.selection = id;
    this.inspect();
    this.drawScene();
    if (id === null) return;
    const element = this.selectedElement();
    if (element) element.scrollIntoView({ block: "nearest", inline: "nearest" });
    this.announce(tr(`The inspector shows ${id}`, `详情面板正在显示 ${id}`));
  }

  selectedElement() {
    return selectableElements(this.tabs.panel).find(({ dataset }) => dataset.id === this.selection);
  }

  inspect() {
    if (!this.frame) return;
    this.element.classList.toggle("inspecting", this.selection !== null);
    const thing = [this.tabs.current, ...this.tabs.entries.map(({ name }) => name)]
      .flatMap((name) => this.things(name))
      .find(({ id }) => id === this.selection);
    const card = sceneCards(this.frame.picture).find(({ id }) => id === this.selection);
    this.inspector.show(this.frame.n, this.selection, thing || (card && { icon: "", name: "", ...card }), this.frame.changeIndex);
    if (this.actions) this.actions.show(this.selection);
  }

  closeInspector() {
    if (this.inspector.element.contains(document.activeElement)) {
      (this.selectedElement() || selectableElements(this.tabs.panel)[0] || this.selectorBox.input).focus();
    }
    this.select(null);
  }

  translate() {
    this.tabs.translate();
    this.selectorBox.translate();
    this.inspector.render();
    if (this.actions) this.actions.render();
    this.drawScene();
  }
}
