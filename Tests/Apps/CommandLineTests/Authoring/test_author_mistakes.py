"""What an author would naturally write works, and `check` reports everything else in one run."""

import json
import re
from pathlib import Path

import pytest
from support import run, write

HEAD = "format: 1\nid: demo\nversion: 1\ntitle: Demo\nminutes: 1\n"
WEB = "kubectl create deployment web --image=nginx:1.27"


def lesson(steps, world="{nodes: 1, age: 1}", text="Text."):
    """Writes a lesson whose steps start at line 8, one per line."""
    write("demo/lesson.yaml", f"{HEAD}world: {world}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))
    ids = [re.match(r"{id: (\w+)", step)[1] for step in steps]
    write("demo/en.md", "# Demo\n" + "".join(f"## {name}: Step\n{text}\n" for name in ids))


def failures():
    """The exit code, and each failure by its file and line."""
    result = run("check", "demo")
    found = {}
    for place, message in re.findall(r"(?m)^FAIL  [\w-]+: demo/(\S+?:\d*):? (.*)", result.stdout):
        found[place] = found.get(place, "") + message + "\n"
    assert bool(found) == bool(result.returncode), result.stdout + result.stderr
    return result.returncode, found


def expect(status, wanted):
    code, found = failures()
    assert (code, sorted(found)) == (status, sorted(wanted)), found
    for place, words in wanted.items():
        assert words in found[place], found


def test_one_run_reports_every_problem():
    lesson(
        [
            "{id: a, kind: text, colour: red}",
            "{id: b, kind: question, form: word, answer: Yes}",
            "{id: c, kind: question, form: word, answer: 1.20}",
            "{id: d, kind: task, checks: [{object: cm/x, path: data}], solution: kubectl create cm x}",
            "{id: e, kind: task, checks: [{count: cm, selector: a=b, equals: 1}], solution: kubectl create cm y}",
            "{id: f, kind: task, checks: [{object: cm/z}], solution: kubectl create cm}",
            "{id: g, kind: tusk}",
        ]
    )
    write("demo/lesson.yaml", Path("demo/lesson.yaml").read_text().replace("minutes: 1", "minutes: five"))
    write("demo/en.md", Path("demo/en.md").read_text().replace("Text.", "`Text.", 2))
    questions = [
        "{id: p, form: choice, ask: A, choices: [{text: Yes, right: true}, {text: No}]}",
        "{id: q, form: number, ask: <many>, answer: 1}",
        "{id: r, form: number, ask: A, answer: 1, wrong: [1]}",
        "{id: s, vars: {n: [1, 2]}, form: number, ask: <n>, answer: 1}",
    ]
    write("demo/questions.yaml", "format: 1\nlesson: demo\nquestions:\n" + "".join(f"  - {q}\n" for q in questions))
    wanted = {
        "lesson.yaml:5": "minutes: expected an integer",
        "lesson.yaml:8": "colour: unknown field",
        "lesson.yaml:9": '"Yes"',
        "lesson.yaml:10": '"1.20"',
        "lesson.yaml:11": "must start with a dot",
        "lesson.yaml:12": "expected 1, found 0",
        "lesson.yaml:13": "kubectl create cm exits with 1",
        "lesson.yaml:14": "unsupported value tusk",
        "en.md:3": "unclosed `",
        "en.md:5": "unclosed `",
        "questions.yaml:4": '"No"',
        "questions.yaml:5": "undefined variable <many>",
        "questions.yaml:6": "it is correct",
        "questions.yaml:7": 'write "n"',
    }
    expect(3, wanted)


EVIDENCE = {
    "{object: deploy/web, path: .spec.replicas, equals: 5}": "expected 5, found 2",
    "{object: deploy/wab}": "expected it to exist, found only web",
    "{count: pods, atLeast: 3}": "expected at least 3, found 2",
    "{output: echo hi, equals: ho}": "expected ho, found hi",
    "{lines: echo hi, equals: 2}": "expected 2, found 1",
    "{not: [{object: deploy/web}]}": "found deploy/web",
    "{any: [{count: pods, equals: 7}, {count: nodes, equals: 8}]}": "expected 7, found 2; expected 8, found 1",
    "{container: deploy/web, matches: {image: redis}}": '.image: expected redis, found "nginx:1.27"',
    "{objects: pods, matches: {$count: 1}}": "expected a count of 1, found 2",
    "{backends: svc/web, matches: []}": "expected it to exist, found only kubernetes",
    "{quota: default, matches: {pods: 1}}": ".pods: expected 1, found no such field",
    '{request: "http://web.dev", from: deploy/web}': 'add "dns: true"',
    "{object: deploy/web, unchanged: true}": ".spec.replicas: expected 1, found 2",
    "{rolledOut: deploy/web, replicas: 3}": "expected 3 pods updated and ready, found 2 of 2 ready",
    "{gone: deployments}": "to be deleted, found web",
    "{happened: [{deleted: deploy/web}]}": "found no such write",
    "{permissions: user/u, atLeast: [get pods]}": "expected at least [get pods], found []",
}


@pytest.mark.parametrize("place", ["lesson", "exam"])
def test_a_failing_check_shows_expected_and_actual_values(place):
    world, solution = f"{{nodes: 1, age: 1, dns: false, lines: {WEB}}}", "kubectl scale deploy web --replicas=2"
    checks = "[\n" + "".join(f"      {check},\n" for check in EVIDENCE) + "      ]"
    if place == "lesson":
        lesson([f"{{id: a, kind: task, solution: {solution}, checks: {checks}}}"], world)
        file, first = "lesson.yaml", 9
    else:
        lesson(["{id: a, kind: text}"])
        task = f"id: t, title: T, weight: 1, ask: A, world: {world}, solution: {solution}"
        write("demo/t.yaml", f"format: 1\nlesson: demo\ntasks:\n  - {{{task}, marks: [{{words: W, when: {checks}}}]}}")
        write("demo/practice.yaml", "format: 1\ntasks: [t.yaml]\n")
        file, first = "t.yaml", 5
    expect(1, {f"{file}:{line}": words for line, words in enumerate(EVIDENCE.values(), first)})


@pytest.mark.parametrize(
    ("dns", "check", "status"),
    [
        ("", '{request: "http://web", from: deploy/web}', 0),
        ("dns: false,", '{request: "http://web", from: deploy/web}', 1),
        ("dns: true,", "{output: kubectl exec deploy/web -- curl -s web, contains: nginx}", 0),
        ("", "{object: svc/web}, {count: pods, namespace: kube-system, equals: 0}", 0),
    ],
)
def test_cluster_dns(dns, check, status):
    task = f"{{id: a, kind: task, checks: [{check}], solution: kubectl expose deploy web --port=80}}"
    lesson([task], f"{{nodes: 1, age: 5, {dns} lines: {WEB}}}")
    assert failures()[0] == status


def test_natural_spellings():
    envs = ["{A: x}", "{A: {value: x}}", "{A: {$like: x*}}", "[{name: A, value: x}]", "{A: {$not: z}}"]
    checks = [f"{{container: deploy/web, matches: {{env: {env}}}}}" for env in envs]
    checks.append("{not: [{container: deploy/web, matches: {env: {A: z}}}]}")
    steps = [
        "{id: a, kind: question, form: number, answer: 80}",
        f"{{id: b, kind: task, checks: [{', '.join(checks)}], solution: kubectl set env deploy/web A=x}}",
    ]
    lesson(steps, f"{{nodes: 1, age: 1, lines: {WEB}}}", text="Try `-o go-template={{.kind}}`.")
    question = {"id": "q", "form": "number", "ask": "Run `kubectl get pod <pod>`.", "answer": 1}
    write("demo/questions.yaml", json.dumps({"format": 1, "lesson": "demo", "questions": [question]}))
    write("demo/practice.yaml", "format: 1\ntopics: [{id: a, name: A}]\n")
    expect(0, {})
    assert "kubectl get pod <pod>" in run("quiz", "--lessons", "demo", lines=["1"]).stdout


def test_tables(monkeypatch):
    table = "Intro:\n| Key | Pods |\n|---|--:|\n| `a|b` | {{points}} |\n| 节点 \\| x |\n\nEnd."
    lesson(["{id: a, kind: text}"], text=table)
    shown = "Intro:\n\n  Key       Pods\n  ────────  ────\n  a|b          0\n  节点 | x\n\nEnd.\n"
    assert shown in run("learn", "demo").stdout
    monkeypatch.setenv("ACCESSIBLE", "1")
    assert "- Key: a|b; Pods: 0\n" in run("learn", "demo").stdout


def test_a_wide_table_wraps():
    lesson(["{id: a, kind: text}"], text=f"| A | B |\n|---|---|\n| one | {'word ' * 40}|")
    lines = [line for line in run("learn", "demo").stdout.splitlines() if "word" in line]
    assert [line.index("word") for line in lines] == [7, 7, 7] and max(map(len, lines)) <= 80


def test_archive_refuses_what_check_rejects():
    lesson(["{id: a, kind: text}"])
    write("demo/questions.yaml", "format: 1\nlesson: demo\nquestions: [{id: q, form: number, ask: <x>, answer: 1}]")
    result = run("archive", "demo")
    assert result.returncode == 1 and "undefined variable <x>" in result.stderr
    assert not Path("demo/revisions").exists()
    assert run("archive", "demo", "--force").returncode == 0 and Path("demo/revisions/quiz.1.json").exists()
