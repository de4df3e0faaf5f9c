"use strict";

/** The entry point of `kubestep web`: a session if the address names one, and else the course page. */
function startTutor() {
  const root = document.documentElement;
  /** @type {TutorSettings} */
  const settings = pageData();
  Object.assign(COMMAND_NAMES, settings.commands);
  const [tab, browser] = [new TutorStorage("sessionStorage", ""), new TutorStorage("localStorage", "")];
  const preferred = navigator.language.startsWith("zh") ? "zh-Hans" : "en";
  setLanguage(
    tab.get("language") || (settings.isLanguageChosen ? pageLanguage() : browser.get("language") || preferred)
  );
  onLanguage(() => [tab, browser].forEach((storage) => storage.set("language", pageLanguage())));
  if (browser.get("theme")) root.dataset.theme = browser.get("theme");
  new MutationObserver(() => browser.set("theme", root.dataset.theme)).observe(root, {
    attributeFilter: ["data-theme"],
  });
  const key = new URLSearchParams(location.search).get("open");
  const client = new TutorClient(settings);
  return key ? new SessionPage(client, key) : new CoursePage(client);
}

/** @param {string} key A session, or "" for the course page. */
function tutorAddress(key) {
  return key ? `?open=${encodeURIComponent(key).replace(/%2F/g, "/")}` : "./";
}

/**
 * @param {TutorSettings} settings
 * @param {...Child} children
 */
function tutorHeader(settings, ...children) {
  return el("header", { class: "tutor-header" }, children, headerEnd(settings));
}

/** @param {TutorSettings} settings */
function headerEnd(settings) {
  return [settings.learner && el("span", { class: "tutor-learner" }, settings.learner), pageSwitches()];
}

/** @param {number} milliseconds */
function tutorPause(milliseconds) {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

/** True on a tablet, where focusing a field opens a keyboard over the page. */
function isTouchScreen() {
  return matchMedia("(pointer: coarse)").matches;
}

/**
 * Ignores the second click of a double click, which would reach the next step's button.
 * @param {() => void} action
 */
function singleClick(action) {
  return (/** @type {MouseEvent} */ event) => event.detail < 2 && action();
}

/**
 * @param {Child} label
 * @param {() => void} action
 * @param {Attributes} [attributes]
 */
function tutorButton(label, action, attributes) {
  return el("button", { type: "button", onclick: singleClick(action), ...attributes }, label);
}

/** JSON values in web storage, which a browser may refuse. The page works without them. */
class TutorStorage {
  /**
   * @param {"localStorage" | "sessionStorage"} kind
   * @param {string} scope
   */
  constructor(kind, scope) {
    this.kind = kind;
    this.prefix = `kubestep:${scope}:`;
  }

  /** @param {string} name */
  get(name) {
    try {
      return JSON.parse(window[this.kind].getItem(this.prefix + name) || "null");
    } catch (error) {
      return null;
    }
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  set(name, value) {
    try {
      window[this.kind].setItem(this.prefix + name, JSON.stringify(value || null));
    } catch (error) {
      // The value then lasts until the page is reloaded.
    }
  }
}
