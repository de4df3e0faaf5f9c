import { el, svg } from "./base.js";

/** The product's logo and name. `icon.svg` has the same shapes. */
export function brand() {
  const logo = svg(
    "svg",
    { viewBox: "0 0 32 32", "aria-hidden": true },
    svg("path", { d: "M16 2.5 27.7 9.25v13.5L16 29.5 4.3 22.75V9.25z" }),
    svg("path", { d: "M8.5 21.5h5v-5h5v-5h5" })
  );
  return el("span", { class: "brand", lang: "en", translate: "no" }, logo, el("span", null, "kube", el("b", null, "step")));
}
