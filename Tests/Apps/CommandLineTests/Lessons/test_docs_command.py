"""`docs`: its pages, assignments that close it, replays, and what `check` proves about it."""

import json
from pathlib import Path

import pytest
import yaml
from support import MINE, SOLUTION, author, edit_yaml, grade, learn, run, verdict, write
from web_client import Web

EXAMPLE = """= -|Write a pod|编写 Pod
@ pod po https://example.org/pods
& single
  apiVersion: v1
  kind: Pod
  metadata: {name: one}
  spec:
    containers: [{name: web, image: nginx}]
$ kubectl get pod one
"""
EXAMPLES = "mine/search/examples/tutor.txt"


def sandbox(*lines, language="en"):
    return [json.loads(row) for row in run("sandbox", "--json", "--lang", language, lines=lines).stdout.splitlines()]


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_a_page_is_a_manifest_with_the_official_address(language):
    page, applied = sandbox("docs netpol", "docs netpol > a.yaml; kubectl apply -f a.yaml", language=language)
    assert next(yaml.safe_load_all(page["out"]))["kind"] == "NetworkPolicy"
    assert "\n# https://kubernetes.io/docs/" in page["out"] and "notes" not in page
    assert page["out"].isascii() == (language == "en")
    assert applied["exit"] == 0 and "created" in applied["out"]


def test_a_topic_has_many_spellings_and_works_on_a_node():
    rows = sandbox("docs netpol", "docs NetworkPolicy", "docs network policies", "ssh node-1 docs netpol | cat")
    assert {(row["exit"], row["out"]) for row in rows} == {(0, rows[0]["out"])}


def test_an_unknown_topic_leads_to_the_list():
    unknown, misspelled, listing = sandbox("docs ../../bread", "docs netwrokpolicy", "docs")
    assert "Nearest topics: networkpolicy" in misspelled["err"]
    assert (unknown["exit"], unknown["out"]) == (1, "") and "docs alone lists them" in unknown["err"]
    assert "networkpolicy," in listing["out"]


def test_a_script_named_docs_still_runs():
    script = "echo 'echo mine' > /usr/local/bin/docs; chmod +x /usr/local/bin/docs"
    assert sandbox("ssh node-1", script, "docs")[-1]["out"] == "mine\n"


def test_the_browser_has_docs():
    with Web() as web:
        assert "kind: NetworkPolicy" in web.output("sandbox", "docs network policy")


def test_a_practice_exam_is_open_book():
    screen = run("exam", "--topic", "liveness", lines=["docs netpol"]).stdout
    assert "docs TOPIC" in " ".join(screen.split()) and "kind: NetworkPolicy" in screen


@pytest.mark.parametrize(("field", "is_open"), [("", False), ("docs: false", False), ("docs: true", True)])
def test_an_assignment_is_closed_book_unless_it_says_otherwise(field, is_open):
    write("a.yaml", f"format: 1\nid: a\nexam: {{topics: [liveness], tasks: 1}}\n{field}\n")
    result = run("start", "a.yaml", "--learner", "ana", "--record", "a.cast", lines=["sh -c 'docs netpol'", "submit"])
    screen = " ".join((result.stdout + result.stderr).split())
    assert ("kind: NetworkPolicy" in screen, "docs TOPIC" in screen) == (is_open, is_open)
    assert ("closed for this assignment" in screen) != is_open
    assert "//docs" not in screen
    assert grade("--assignment", "a.yaml", "a.cast")[0]["status"] == "verified"


def test_a_replay_uses_the_recorded_page():
    author()
    write(EXAMPLES, EXAMPLE)
    learn(["", "docs pod | kubectl apply -f -", *SOLUTION[2:]])
    Path(EXAMPLES).unlink()
    assert verdict(grade(*MINE, "a.cast")[0]) == ("verified", 10, 10, True)


def write_exam(solution="kubectl run one --image=nginx", example=EXAMPLE):
    author()
    write(EXAMPLES, example)
    task = {"id": "t", "title": "T", "ask": "Run one.", "weight": 1, "world": "single", "solution": solution}
    task["marks"] = [{"words": "It exists", "when": [{"object": "pod/one"}]}]
    write("mine/tasks.yaml", json.dumps({"format": 1, "lesson": "demo", "tasks": [task]}))
    competencies = [{"name": name, "steps": ["demo/one"], "tasks": ["t"], "unsimulated": "Some"} for name in "AB"]
    exam = {"id": "final", "domains": [{"id": "all", "name": "All", "weight": 100, "competencies": competencies}]}
    write("mine/practice.yaml", json.dumps({"format": 1, "tasks": ["tasks.yaml"], "exams": [exam]}))


def failure():
    result = run("check", "--quick", "docs", *MINE)
    assert result.returncode == 1, result.stdout + result.stderr
    return result.stdout


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("image:", "imag:", "kubectl apply -f pod.yaml exits with 1"),
        ("get pod one", "get pod two", "kubectl get pod two exits with 1"),
        (" https://example.org/pods", "", "the line must end with"),
        ("& single", "& nowhere", "unknown world nowhere"),
    ],
)
def test_check_applies_every_example(old, new, message):
    write_exam(example=EXAMPLE.replace(old, new))
    assert f"tutor.txt:2: pod: {message}" in failure()


@pytest.mark.parametrize(
    ("solution", "names"),
    [
        ("kubectl apply -f - <<EOF\nkind: ConfigMap\ndata: {color: red}\nEOF", "ConfigMap, data"),
        ("""kubectl patch pod one -p '{"spec":{"hostname":"a"}}'""", "hostname"),
        ("""kubectl patch pod one --type=json -p '[{"op":"remove","path":"/spec/containers/0/env"}]'""", "env"),
    ],
)
def test_check_finds_what_a_candidate_cannot_look_up(solution, names):
    write_exam(solution)
    assert f"the solution uses {names}, which" in failure()


@pytest.mark.parametrize(
    ("change", "message"),
    [({"steps": []}, "list the steps"), ({"tasks": []}, "list the tasks"), ({"steps": ["demo/x"]}, "unknown step")],
)
def test_every_competency_needs_a_step_and_a_task(change, message):
    write_exam()
    assert "1 examples, 2 competencies" in run("check", "docs", *MINE).stdout
    edit_yaml("mine/practice.yaml", lambda data: data["exams"][0]["domains"][0]["competencies"][1].update(change))
    assert f"final: B: {message}" in failure()
