import { pageSwitches, setLanguage } from "../base.js";

/** Starts the index page of `make site`, whose markup holds both languages. */
function startGallery() {
  if (navigator.language.startsWith("zh")) setLanguage("zh-Hans");
  const header = document.querySelector("header");
  if (header) header.append(pageSwitches());
}

startGallery();
