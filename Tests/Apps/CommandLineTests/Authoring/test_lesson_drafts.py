"""`new lesson --from`, and the findings that an author gets from `check`."""

from pathlib import Path

import pytest
import yaml
from support import edit_yaml, repeats, run, write

WEB = "kubectl create deployment web --image=nginx:1.27 --replicas=2"


def draft(*lines):
    run("sandbox", "--record", "a.cast", lines=lines)
    result = run("new", "lesson", "own", "--from", "a.cast")
    assert result.returncode == 0, result.stderr
    report = run("check", "own", "--warnings-as-errors")
    assert report.returncode == 0, report.stdout + Path("own/lesson.yaml").read_text()
    steps = yaml.safe_load(Path("own/lesson.yaml").read_text())["steps"]
    assert "walk" in [step["kind"] for step in steps]
    return next(step for step in steps if step["kind"] == "task")


def test_the_task_is_the_last_change_that_was_kept():
    scale = "kubectl scale deploy web --replicas=3"
    task = draft(WEB, "kubectl get podz", scale, "kubectl delete deploy web", "undo", "kubectl get pods", "changes")
    assert task["solution"] == [scale]
    assert task["checks"][0]["goal"] == "`deployment/web` has `replicas: 3`."
    assert task["checks"][0]["when"] == [{"object": "deployment/web", "matches": {"spec": {"replicas": 3}}}]


def test_a_file_from_the_disk_joins_the_world():
    write("web.yaml", run("sandbox", "-c", WEB + " --dry-run=client -o yaml").stdout)
    assert draft("kubectl apply -f web.yaml")["checks"][0]["when"][0]["object"] == "deployment/web"


def test_a_generated_name_becomes_a_selector():
    name = run("sandbox", lines=[WEB, "kubectl get pods -o name"]).stdout.split()[-1]
    assert "-l app=web" in draft(WEB, f"kubectl delete {name}")["solution"][0]


@pytest.mark.parametrize(
    "lines",
    repeats(
        ["docker run -d --name web nginx", "docker stop web"],
        [WEB, "unplug node-1", "sleep 400"],
        [WEB, "kubectl expose deploy web --port=80", "kubectl set image deploy/web nginx=nginx:1.25"],
        [WEB, "kubectl drain node-1"],
        [WEB, "kubectl rollout restart deploy web"],
        ["N=dev", "kubectl create ns $N", "kubectl -n $N run a --image=nginx", "kubectl -n $N label pod a run-"],
    ),
)
def test_a_draft_checks_state(lines):
    assert "typed" not in draft(*lines)["checks"][0]["when"][0]


def test_a_drafted_container_keeps_its_image_and_ports():
    checks = str(draft("docker run -d --name web -p 8080:80 -v site:/site nginx:1.27")["checks"])
    assert "web nginx:1.27" in checks and "8080->80" in checks and "web site" in checks


def test_runnable_code_is_checked():
    run("new", "lesson", "own")
    text = Path("own/en.md").read_text()
    write("own/en.md", text.replace("In this lesson", "`kubectl get podz`{{exec}}\n\nIn this lesson"))
    report = run("check", "own", "--quick", "--warnings-as-errors")
    assert report.returncode == 1 and "podz" in report.stdout


def test_a_session_without_changes_writes_nothing():
    run("sandbox", "--record", "a.cast", lines=["kubectl get pods"])
    assert run("new", "lesson", "own", "--from", "a.cast").returncode == 2
    assert not Path("own").exists()


@pytest.mark.parametrize(
    ("line", "name", "words"),
    [
        ("kubectl run db --imag=nginx", "db", ["unknown flag: --imag", "1 later failure in summary"]),
        ("kubectl run db --image=postgres:16", "db", ["POSTGRES_PASSWORD", "1 later failure in summary"]),
        ("kubectl run db --image=nginx", "db1", ["nearest changes are {change: ready, kind: pod, name: db}"]),
        ("kubectl run db --restart=Never --image=busybox -- sleep 200", "db", ['add "sleep 600"']),
    ],
)
def test_a_finding_names_its_cause(line, name, words):
    def change(lesson):
        walk, summary = lesson["steps"][3:]
        walk["run"] = line
        walk["pauses"][0]["event"] = {"change": "completed" if name == "db" else "ready", "name": name}
        summary["claims"] = [{"object": "pod/db", "path": ".status.containerStatuses[0].ready", "equals": True}]

    run("new", "lesson", "own")
    edit_yaml("own/lesson.yaml", change)
    [finding] = [row for row in run("check", "own", "--quick").stdout.splitlines() if row.startswith("FAIL")]
    for text in [*words, "kubestep learn own --step scale-down"]:
        assert text in finding


def test_a_solution_that_only_needs_time():
    check = {"object": "job/a", "path": ".status.succeeded", "equals": 1}
    task = {"checks": [check], "solution": "kubectl create job a --image=busybox -- sleep 200"}
    run("new", "lesson", "own")
    edit_yaml("own/lesson.yaml", lambda lesson: lesson["steps"][2].update(task))
    assert 'ends with "sleep 240"' in run("check", "own", "--quick").stdout


@pytest.mark.parametrize(
    ("old", "new", "advice"),
    [
        ("    form:", "   form:", "indentation"),
        ("title: ", "title: `web` ", "starts with a backtick"),
        ("- kubectl create", "- echo a: b; kubectl create", 'contains ": "'),
    ],
)
def test_advice_on_yaml(old, new, advice):
    run("new", "lesson", "own")
    write("own/lesson.yaml", Path("own/lesson.yaml").read_text().replace(old, new))
    assert advice in run("check", "own").stdout


def test_a_lesson_has_its_own_verify_script():
    run("new", "lesson", "own")
    for count, status in [(3, 0), (4, 1), (2, 1)]:
        task = {"checks": None, "verify": f"kubectl get deploy web | grep {count}/{count}"}
        edit_yaml("own/lesson.yaml", lambda lesson, task=task: lesson["steps"][2].update(task))
        assert run("check", "own", "--quick").returncode == status
