import { el } from "../base.js";
import { APP_KINDS } from "../graph/faces.js";
import { groupBy } from "../graph/model.js";
import { appHue, kindIcon, splitHash } from "../icons.js";

/**
 * Gives names in a turn the icon and the color of their card, where no other reading is likely.
 * @param {Element} turn
 * @param {Thing[]} things
 */
export function markNames(turn, things) {
  const named = groupBy(things.filter(({ icon }) => icon === "Node" || APP_KINDS.test(icon)), ({ name }) => name);
  for (const passage of turn.querySelectorAll(":is(.prose-change, .prose-paragraph) > span:last-child, .why-text")) {
    // In the model's sentences, a word after a kind is a name. In a lesson's, it may be a verb.
    const isGenerated = !passage.closest(".prose-paragraph");
    for (const node of [...passage.childNodes]) {
      if (node instanceof Text) markWords(node, named, isGenerated);
      else if (node instanceof Element) markCode(node.querySelector("code") || node, node, named);
    }
  }
}

/**
 * @param {Text} node
 * @param {Map<string, Thing[]>} named
 * @param {boolean} isGenerated
 */
function markWords(node, named, isGenerated) {
  const pieces = node.data.split(/([\w-]+(?:[./@:=]+[\w-]+)*)/);
  const marked = pieces.map((word, index) => {
    const things = named.get(word) || [];
    const kind = isGenerated && pieces[index - 1] === " " ? pieces[index - 2] || "" : "";
    const thing = identify(things, [kind]);
    return thing ? decorate(el("span", null, word), thing, true) : word;
  });
  if (marked.every((piece) => typeof piece === "string")) return;
  const fragment = new DocumentFragment();
  fragment.append(...marked);
  fragment.normalize();
  node.replaceWith(fragment);
}

/**
 * Without its kind, a name gets only the color: `web` may be a Service that has yet to be created.
 * @param {Element} code
 * @param {Element} place The code, or what holds it together with its punctuation.
 * @param {Map<string, Thing[]>} named
 */
function markCode(code, place, named) {
  const things = named.get(code.textContent || "");
  if (!things || !(code instanceof HTMLElement) || !code.matches("code:not([data-command], .prose-name)")) return;
  const [before, after] = [place.previousSibling, code.nextSibling].map((node) => (node && node.textContent) || "");
  const kinds = [/(\w+) $/.exec(before.slice(-30)), /^ (\w+)/.exec(after)].flatMap((match) => (match ? match[1] : []));
  const thing = identify(things, kinds);
  decorate(code, thing || things[0], thing !== undefined);
}

/**
 * The thing of a kind that the text names, or the only one with a name that is no ordinary word.
 * @param {Thing[]} things All have the same name.
 * @param {string[]} kinds
 */
function identify(things, kinds) {
  const isUnique = (/** @type {Thing} */ { name }) => things.length === 1 && (splitHash(name)[1] !== "" || /-\d+$/.test(name));
  return things.find(({ icon }) => kinds.some((word) => word.toLowerCase() === icon.toLowerCase())) || things.find(isUnique);
}

/**
 * @param {HTMLElement} element
 * @param {Thing} thing
 * @param {boolean} hasIcon
 */
function decorate(element, { icon, name }, hasIcon) {
  element.classList.add("prose-name");
  if (APP_KINDS.test(icon)) element.style.setProperty("--hue", String(appHue(name)));
  if (hasIcon) element.prepend(kindIcon(icon));
  return element;
}
