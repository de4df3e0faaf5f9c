import { pageData } from "../base.js";
import { AssignmentView } from "../teacher/assignment.js";
import { ClassView } from "../teacher/class.js";
import { TeacherClient } from "../teacher/client.js";
import { AssignmentForm } from "../teacher/form.js";
import { ReplayView } from "../teacher/replay.js";
import { ComparisonView } from "../teacher/similar.js";
import { keepPreferences } from "../tutor/base.js";

/** The entry point of the teacher's page. The address names the view. */
function startTeacher() {
  const data = pageData();
  /** @type {TutorSettings} */
  const settings = { ...data, learner: data.teacher };
  keepPreferences(settings);
  const client = new TeacherClient(settings);
  const query = new URLSearchParams(location.search);
  const [id, learner] = [query.get("assignment"), query.get("replay")];
  if (query.has("edit")) return new AssignmentForm(client, id, query.get("from")).start();
  if (id === null) return new ClassView(client).start();
  if (query.has("compare")) return new ComparisonView(client, id, query.getAll("compare")).start();
  if (learner === null) return new AssignmentView(client, id).start();
  return new ReplayView(client, { id, learner, attempt: Number(query.get("attempt")) || undefined }).start();
}

startTeacher();
