"""The lesson `ship-your-app`, its `serves` check, and `save` for folders."""

import json
from pathlib import Path

import pytest
from project_lesson import take
from support import KUBESTEP, grade, repeats, run, write

FILES = "mkdir -p app/deploy && echo FROM scratch > app/Dockerfile && echo a: 1 > app/deploy/a.yaml"
SERVER = 'setTimeout(() => require("http").createServer((_, r) => r.end("hats")).listen(80), 5000)'
PROBE = [{"op": "add", "path": "/spec/template/spec/containers/0/readinessProbe", "value": {"tcpSocket": {"port": 80}}}]
ADD_PROBE = f"kubectl patch deployment web --type=json -p '{json.dumps(PROBE)}'"
RECREATE = """kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"""
SCALE = "kubectl scale deployment web --replicas=2"


@pytest.mark.slow
@pytest.mark.parametrize("way", repeats("chart", "commands", "manifests"))
def test_each_way_solves_the_tasks_with_its_own_names_and_saves_its_folder(way):
    output = take(KUBESTEP, way, Path.cwd())
    assert output.count("\nSolved.\n") == 6 and output.count("\nPostmortem") == 2
    assert "has been restored" not in output
    assert "VERSION = 2" in Path("shop/server.js").read_text()
    assert Path("shop/Dockerfile").exists() and any(Path("shop/deploy").iterdir())
    assert grade("lesson.cast")[0]["score"] == 23


@pytest.mark.parametrize(
    ("despite", "lines", "expected"),
    [
        ("rollout", [], "s into another rollout"),
        ("rollout", [ADD_PROBE, RECREATE], "s into another rollout"),
        ("rollout", [ADD_PROBE], "Solved."),
        ("node-loss", [], "is lost"),
        ("node-loss", [SCALE], "Solved."),
    ],
)
def test_serves_repeats_a_disruption_on_a_copy(despite, lines, expected):
    commands = [
        f"kubectl create deployment web --image=node:22 -- node -e '{SERVER}'",
        "kubectl expose deployment web --port=80 --type=LoadBalancer",
        "sleep 20",
    ]
    check = {"serves": "http://203.0.113.10", "contains": "hats", "despite": despite}
    task = {"id": "keep", "kind": "task", "checks": [check, {"typed": "sleep 61"}], "solution": "true"}
    lesson = {"format": 1, "id": "up", "version": 1, "title": "Up", "minutes": 1, "steps": [task]}
    write("up/lesson.yaml", json.dumps({**lesson, "world": {"nodes": 2, "cloud": True, "commands": commands}}))
    write("up/en.md", "# Up\n\n## keep: Keep it up\n\n? Keep it up.\n\n### solved\n\nGood.\n")
    output = run("learn", "up", lines=[*lines, "sleep 61", "done", "kubectl get nodes"]).stdout
    assert expected in " ".join(output.split()) and "NotReady" not in output


def test_save_copies_a_folder_which_is_then_read_from_the_disk():
    result = run("sandbox", "--record", "a.cast", lines=[FILES, "cd app/deploy", "save ~/app", "cat a.yaml"])
    assert result.stdout.endswith("  Dockerfile\n  deploy/a.yaml\na: 1\n")
    assert Path("app/Dockerfile").read_text() == "FROM scratch\n" and Path("app/deploy/a.yaml").read_text() == "a: 1\n"
    assert grade("a.cast")[0]["status"] == "verified"


@pytest.mark.parametrize(("target", "message"), [("mine", "already exists"), ("no/such", "cannot be written")])
def test_save_adds_nothing_to_an_existing_folder_and_creates_no_parent(target, message):
    write("mine/notes", "kept")
    result = run("sandbox", lines=[FILES, f"save app {target}", "cat app/Dockerfile"])
    assert message in result.stderr and result.stdout == "FROM scratch\n"
    assert [path.name for path in Path("mine").iterdir()] == ["notes"] and not Path("no").exists()


def test_save_refuses_a_folder_with_too_many_files():
    result = run("sandbox", lines=["mkdir many; for n in $(seq 101); do echo > many/$n; done", "save many"])
    assert "at most 100" in result.stderr and not Path("many").exists()
