import { el } from "../base.js";
import { kindIcon } from "../icons.js";
import { wrappedLines } from "./lines.js";
import { proseParts } from "./prose.js";

/** @type {WeakMap<Element, string[]>} The IDs that each link's card may have, for a page that selects it. */
export const WHY_THINGS = new WeakMap();

/**
 * An answer of `why`. Consecutive links form a chain.
 * @param {WhyRow[]} rows
 */
export function proseWhy(rows) {
  const element = el("div", { class: "prose prose-why" });
  /** @type {HTMLElement | null} */
  let chain = null;
  for (const row of rows) {
    if (row.role === "reason" || row.role === "effect") {
      chain = chain || element.appendChild(el("ol", { class: "why-chain" }));
      chain.append(el("li", null, whyRow(row, true)));
    } else {
      chain = null;
      element.append(whyRow(row, row.things.length > 0));
    }
  }
  return element;
}

/**
 * @param {WhyRow} row
 * @param {boolean} hasNode
 */
function whyRow({ role, label, parts, detail, things }, hasNode) {
  if (role === "preformatted") {
    return el("pre", { class: "prose prose-screen" }, wrappedLines([["", parts[0][1]]], new Set()));
  }
  const element = el(
    "div",
    { class: `why-row why-${role}` },
    hasNode && el("span", { class: "why-node" }, things.length > 0 && kindIcon(things[0].split(" ")[0])),
    el("span", { class: "why-text" }, label && el("strong", null, label), proseParts(parts), detail && el("small", null, " ", detail))
  );
  if (things.length > 0) WHY_THINGS.set(element, things);
  return element;
}
