/**
 * Sets attributes and appends children. A function under the name `onEVENT` becomes a listener.
 * Null, undefined and false are left out, except that `aria-*` attributes spell out booleans.
 * @template {Element} T
 * @param {T} element
 * @param {Attributes | null | undefined} attributes
 * @param {Child[]} children
 * @returns {T}
 */
export function fillElement(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes || {})) {
    if (typeof value === "function") element.addEventListener(name.slice(2), value);
    else if (value === null || value === undefined) continue;
    else if (typeof value !== "boolean" || name.startsWith("aria-")) {
      element.setAttribute(name, String(value));
    } else if (value) element.setAttribute(name, "");
  }
  for (const child of children) {
    if (Array.isArray(child)) fillElement(element, null, child);
    else if (child instanceof Node) element.append(child);
    else if (child !== null && child !== undefined && child !== false) element.append(String(child));
  }
  return element;
}

/**
 * Creates an HTML element. Strings among the children are always text.
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Attributes | null} [attributes]
 * @param {...Child} children
 * @returns {HTMLElementTagNameMap[K]}
 */
export function el(tag, attributes, ...children) {
  return fillElement(document.createElement(tag), attributes, children);
}

/**
 * Creates an SVG element.
 * @template {keyof SVGElementTagNameMap} K
 * @param {K} tag
 * @param {Attributes | null} [attributes]
 * @param {...Child} children
 * @returns {SVGElementTagNameMap[K]}
 */
export function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  return fillElement(element, attributes, children);
}

/** @returns {PageLanguage} */
export function pageLanguage() {
  return document.documentElement.lang === "zh-Hans" ? "zh-Hans" : "en";
}

/**
 * Returns the text for the page's current language.
 * @param {string} english
 * @param {string} chinese
 */
export function tr(english, chinese) {
  return pageLanguage() === "en" ? english : chinese;
}

/** @param {PageLanguage} language */
export function setLanguage(language) {
  if (language === pageLanguage()) return;
  document.documentElement.lang = language;
  document.dispatchEvent(new Event("pagelanguage"));
}

/** @param {() => void} listener Runs after each change of the page's language. */
export function onLanguage(listener) {
  document.addEventListener("pagelanguage", listener);
}

export function reducedMotion() {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}

/** @returns {any} The data that `WebPage` embedded, or null. */
export function pageData() {
  const element = document.getElementById("page-data");
  return JSON.parse((element && element.textContent) || "null");
}

/** Creates the buttons that switch the language and the theme. */
export function pageSwitches() {
  const root = document.documentElement;
  const system = matchMedia("(prefers-color-scheme: dark)");
  const isDark = () => (root.dataset.theme ? root.dataset.theme === "dark" : system.matches);
  const language = el("button", {
    type: "button",
    class: "quiet language-switch",
    onclick: () => setLanguage(pageLanguage() === "en" ? "zh-Hans" : "en"),
  });
  const theme = el(
    "button",
    { type: "button", class: "quiet theme-switch" },
    svg(
      "svg",
      { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true },
      svg("circle", { cx: 8, cy: 8, r: 6 }),
      svg("path", { d: "M8 2a6 6 0 0 0 0 12z", fill: "currentColor" })
    )
  );
  const label = () => {
    language.textContent = tr("中文", "English");
    language.lang = tr("zh-Hans", "en");
    theme.title = tr("Dark theme", "深色主题");
    theme.setAttribute("aria-label", theme.title);
    theme.setAttribute("aria-pressed", String(isDark()));
  };
  theme.addEventListener("click", () => {
    // Switching back to the system's theme follows the system again.
    if (isDark() !== system.matches) delete root.dataset.theme;
    else root.dataset.theme = isDark() ? "light" : "dark";
    label();
  });
  system.addEventListener("change", label);
  onLanguage(label);
  label();
  return el("div", { class: "page-switches" }, language, theme);
}

/**
 * Sets an element's text only if it differs, which keeps the user's selection and keeps a live
 * region from repeating itself.
 * @param {Element} element
 * @param {string} text
 */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
