"""Every task and question names the step that teaches it, and reports lead there."""

import json
import re
import shutil
from pathlib import Path

import pytest
from support import KUBESTEP, copy_course, edit_yaml, run


def test_every_task_names_a_step():
    tasks = {task["id"]: task for task in json.loads(run("exam", "--list", "--json").stdout)["tasks"]}
    assert [name for name, task in tasks.items() if not task["step"]] == []
    assert tasks["overlays-for-two-environments"]["lesson"] == "helm-and-kustomize"
    assert tasks["cluster-upgrade"]["lesson"] == "cluster-maintenance"
    assert tasks["custom-dns-names"]["lesson"] == "dns-and-network-policy"


def test_a_report_gives_the_command_that_opens_the_step():
    report = run("exam", "--topic", "kustomize-overlay", lines=["submit"]).stdout
    title, command = re.search(r"Study: .* › (.*)\n +kubestep (learn .*)", report).groups()
    assert re.match(rf"(Part .*\n)?── helm-and-kustomize .* {re.escape(title)}", run(*command.split()).stdout)


def test_a_report_lists_every_domain():
    report = run("exam", "--topic", "cka", lines=["submit"]).stdout.split("By domain")[1]
    assert len(re.findall(r": 0% \(0 of \d+ points\)", report)) == 5


@pytest.mark.parametrize(
    ("link", "message"),
    [
        ({"lesson": "workloads", "step": "nowhere"}, "workloads has no step nowhere"),
        ({"lesson": "workloads", "step": "rolling-update"}, "workloads/rolling-update shares few terms with it"),
        ({"step": None}, "missing field step; the best matches are helm-and-kustomize/"),
    ],
)
def test_check_refuses_a_wrong_link(link, message, monkeypatch):
    # The course next to the program is the built-in one.
    course = copy_course()
    monkeypatch.delenv("KUBESTEP_LESSONS")
    monkeypatch.setattr("support.KUBESTEP", shutil.copy(KUBESTEP, Path("kubestep").absolute()))
    [file] = [path for path in course.rglob("*.yaml") if "- id: kustomize-overlay\n" in path.read_text()]
    edit_yaml(file, lambda data: [task.update(link) for task in data["tasks"] if task["id"] == "kustomize-overlay"])
    result = run("check", "kustomize-overlay")
    assert result.returncode == 1 and f"kustomize-overlay: {message}" in result.stdout
