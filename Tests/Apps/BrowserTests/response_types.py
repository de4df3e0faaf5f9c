"""Type-checks the responses that pages receive during the tests against the front end's declarations."""

import json
import re
import subprocess

from modules import DATA

RECORD = """(() => {
  const send = window.fetch;
  window.fetch = async (path, options = {}) => {
    const response = await send(path, options);
    const record = ([request, body]) => console.debug(JSON.stringify([response.url, request.path, body]));
    const bodies = () => [new Response(options.body || "{}").json(), response.clone().json()];
    // A test's mock response lacks the header, and a navigation can cut a body short.
    if (response.ok && response.headers.has("X-Content-Type-Options")) Promise.all(bodies()).then(record, () => {});
    return response;
  };
  document.addEventListener("DOMContentLoaded", () => {
    const data = document.getElementById("page-data");
    if (data) console.debug(`["page", null, ${data.textContent}]`);
  });
})()"""
# The first pattern that matches the end of a path gives the type.
TYPES = {
    r"^page": "TutorSettings | TeacherSettings | Recording | ReportData | ReaderScript | SiteFailures | null",
    r"/teacher/api/(\w+)": r'TeacherActions["\1"][1]',
    r"/frames/\d+": "Frame",
    r"/scenes/\d+/.+": "SceneSequence",
    r"/commands/\d+/.+": "ThingCommands | null",
    r"/(stop|hop)/\d+/\d+": "string | null",
    r"/(frames|changes)/\d+/.+": "Details | null",
    r"/api/(\w+)": r'TutorResponses["\1"]',
}
ENUM_CASE = re.compile(r"[a-z][A-Za-z-]{0,19}")


class Responses:
    def __init__(self):
        self.shapes = set()
        self.statements = []

    def add(self, url, view, body):
        path = "/".join([url, *view]) if isinstance(view, list) else url
        matches = (found.expand(name) for pattern, name in TYPES.items() if (found := re.search(pattern + "$", path)))
        name = next(matches, f"never /* no type for {path} */")
        for value in self.new_items([body], name):
            self.statements.append(f"const response{len(self.statements)}: {name} = {json.dumps(value)};")

    def new_items(self, items, path):
        """Drops each item whose shapes have all been seen, which keeps the check fast."""
        kept = []
        for item in items:
            count = len(self.shapes)
            value = self.thinned(item, path)
            if len(self.shapes) > count:
                kept.append(value)
        return kept

    def thinned(self, value, path):
        is_case = isinstance(value, str) and ENUM_CASE.fullmatch(value)
        self.shapes.add((path, frozenset(value) if isinstance(value, dict) else value if is_case else type(value)))
        if isinstance(value, dict):
            return {key: self.thinned(item, f"{path}.{key}") for key, item in value.items()}
        if not isinstance(value, list):
            return value
        # A short list of anything but objects may be a tuple.
        if len(value) > 8 or all(isinstance(item, dict) for item in value):
            return self.new_items(value, path + "[]")
        return [self.thinned(item, f"{path}[{index}]") for index, item in enumerate(value)]

    def errors(self, folder):
        """What tsc reports: missing, undeclared and mistyped fields."""
        if not self.statements:
            return ""
        (folder / "responses.ts").write_text("\n".join(self.statements))
        project = {
            "extends": str(DATA.parents[3] / "scripts/tsconfig.json"),
            "compilerOptions": {"checkJs": False},
            "include": ["responses.ts", str(DATA / "js/types")],
        }
        (folder / "tsconfig.json").write_text(json.dumps(project))
        result = subprocess.run(["/usr/bin/tsc", "--project", folder], capture_output=True, text=True, check=False)
        return f"tsc failed:\n{result.stdout}{result.stderr}" if result.returncode else ""
