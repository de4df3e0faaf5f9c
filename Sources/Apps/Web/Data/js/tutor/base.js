import { el, onLanguage, pageLanguage, setLanguage } from "../base.js";

/**
 * Restores the language and the theme, and stores their changes.
 * @param {TutorSettings} settings
 */
export function keepPreferences(settings) {
  const root = document.documentElement;
  const [tab, browser] = [new TutorStorage("sessionStorage", ""), new TutorStorage("localStorage", "")];
  const preferred = navigator.language.startsWith("zh") ? "zh-Hans" : "en";
  setLanguage(
    tab.get("language") || (settings.isLanguageChosen ? pageLanguage() : browser.get("language") || preferred)
  );
  onLanguage(() => [tab, browser].forEach((storage) => storage.set("language", pageLanguage())));
  // Each start of `kubestep web` has another port, and so other storage, but the same cookies.
  const theme = (/\bkubestep-theme=(\w*)/.exec(document.cookie) || ["", browser.get("theme")])[1];
  if (theme) root.dataset.theme = theme;
  new MutationObserver(() => {
    document.cookie = `kubestep-theme=${root.dataset.theme || ""}; path=/; max-age=31536000; samesite=strict`;
  }).observe(root, { attributeFilter: ["data-theme"] });
}

/**
 * A countdown such as 0:29:05.
 * @param {number} seconds
 */
export function clockText(seconds) {
  const pad = (/** @type {number} */ n) => String(Math.floor(n) % 60).padStart(2, "0");
  return `${Math.floor(seconds / 3600)}:${pad(seconds / 60)}:${pad(seconds)}`;
}

/** @param {File} file */
export async function base64Of(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/**
 * Offers a file as a download.
 * @param {string} name
 * @param {string} base64
 */
export function saveBase64(name, base64) {
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  el("a", { href, download: name.split("/").pop() }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}

/** @param {number} milliseconds */
export function tutorPause(milliseconds) {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

/** True on a tablet, where focusing a field opens a keyboard over the page. */
export function isTouchScreen() {
  return matchMedia("(pointer: coarse)").matches;
}

/**
 * Ignores the second click of a double click, which would reach the next step's button.
 * @param {() => void} action
 */
export function singleClick(action) {
  return (/** @type {MouseEvent} */ event) => event.detail < 2 && action();
}

/**
 * @param {Child} label
 * @param {() => void} action
 * @param {Attributes} [attributes]
 */
export function tutorButton(label, action, attributes) {
  return el("button", { type: "button", onclick: singleClick(action), ...attributes }, label);
}

/** JSON values in web storage, which a browser may refuse. The page works without them. */
export class TutorStorage {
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
