import { onLanguage, pageData, pageLanguage, pageSwitches, setLanguage } from "../base.js";
import { CourseReplay } from "../tutor/course-replay.js";

/** Starts the index page of `make site`, whose markup holds both languages. */
function startGallery() {
  if (navigator.language.startsWith("zh")) setLanguage("zh-Hans");
  document.querySelector("header")?.append(pageSwitches());
  /** @type {SiteFailures} */
  const failures = pageData();
  const replay = new CourseReplay(async (node = "node-2") => failures[pageLanguage()][node]);
  document.getElementById("demonstration")?.append(replay.element);
  onLanguage(() => replay.refresh());
  replay.refresh();
}

startGallery();
