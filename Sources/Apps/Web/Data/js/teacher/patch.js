import { fillElement } from "../base.js";

/**
 * Gives an element new children, but keeps every node that has a counterpart among them, so that
 * an update leaves the focus, the selection, typed text and scroll positions alone.
 *
 * Counterparts are siblings with the same tag and `data-key`, in order. A kept element keeps its
 * listeners, so an element with a listener needs a key, and the listener must read current state.
 * @param {Element} parent
 * @param {...Child} children
 */
export function patchChildren(parent, ...children) {
  const focused = document.activeElement;
  patchNode(parent, fillElement(/** @type {Element} */ (parent.cloneNode()), null, children));
  // Moving a row takes the focus from it.
  if (focused instanceof HTMLElement && focused !== document.activeElement) focused.focus({ preventScroll: true });
}

/**
 * @param {Node} node
 * @param {Node} model A node of the same kind, which gives up the children that `node` lacks.
 */
function patchNode(node, model) {
  if (node.nodeValue !== model.nodeValue) node.nodeValue = model.nodeValue;
  if (!(node instanceof HTMLElement && model instanceof HTMLElement)) return;
  for (const name of node.getAttributeNames()) if (!model.hasAttribute(name)) node.removeAttribute(name);
  for (const { name, value } of model.attributes) {
    if (node.getAttribute(name) === value) continue;
    // The content security policy forbids setting the attribute itself.
    if (name === "style") node.style.cssText = value;
    else node.setAttribute(name, value);
  }
  if (node instanceof HTMLInputElement) node.checked = model.hasAttribute("checked");

  /** @type {(child: Node) => string} */
  const keyOf = (child) => child.nodeName + (child instanceof HTMLElement ? ` ${child.dataset.key}` : "");
  /** @type {Map<string, ChildNode[]>} */
  const unused = new Map();
  for (const child of [...node.childNodes].reverse()) {
    const matches = unused.get(keyOf(child)) || [];
    matches.push(child);
    unused.set(keyOf(child), matches);
  }
  const children = [...model.childNodes].map((child) => {
    const kept = unused.get(keyOf(child))?.pop();
    if (kept) patchNode(kept, child);
    return kept || child;
  });
  for (const child of [...unused.values()].flat()) child.remove();
  /** @type {ChildNode | null} */
  let next = node.firstChild;
  for (const child of children) {
    if (child === next) next = child.nextSibling;
    else node.insertBefore(child, next);
  }
}
