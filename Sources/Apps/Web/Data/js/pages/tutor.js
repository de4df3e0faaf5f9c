import { pageData } from "../base.js";
import { keepPreferences } from "../tutor/base.js";
import { TutorClient } from "../tutor/client.js";
import { CoursePage } from "../tutor/course.js";
import { PreviewPanel } from "../tutor/preview.js";
import { SessionPage } from "../tutor/session.js";

/** The entry point of `kubestep web`: a session if the address names one, and else the course page. */
function startTutor() {
  /** @type {TutorSettings} */
  const settings = pageData();
  keepPreferences(settings);
  const key = new URLSearchParams(location.search).get("open") || settings.preview;
  const client = new TutorClient(settings);
  if (!key) return new CoursePage(client);
  const page = new SessionPage(client, key);
  return settings.preview && key.startsWith("lesson/") ? new PreviewPanel(page) : page;
}

startTutor();
