"""Hints that appear unasked describe the learner's mistake, and no other."""

from pathlib import Path

from support import MINE, author, edit_yaml, run, start_pod


def test_a_hint_that_still_holds_hides_later_ones_about_the_state():
    author("one summary")
    conditions = {"named": {"object": "pod/on"}, "any": {"count": "pods", "atLeast": 3}, "get": {"typed": "* get *"}}
    hints = [{"id": name, "prompt": True, "when": [check]} for name, check in conditions.items()]
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][0].update(hints=hints))
    page = Path("mine/demo/en.md")
    parts = "".join(f"### hint {name}\nHINT {name}\n" for name in conditions)
    page.write_text(page.read_text().replace("## summary", parts + "## summary"))

    def shown(*lines):
        output = run("learn", "demo", *MINE, lines=lines).stdout
        return [line.split()[1] for line in output.splitlines() if line.startswith("HINT")]

    assert shown(start_pod("on"), "echo waiting") == ["named"]
    assert shown(start_pod("on"), start_pod("other"), "kubectl delete pod on") == ["named", "any"]
    assert shown(start_pod("on"), "kubectl get pods") == ["named", "get"]
