"""What a task's cluster offers, what its checks read, and how the report explains the result."""


import pytest
import yaml
from support import FIXTURES, run, write

ATTEMPTS = yaml.safe_load((FIXTURES / "attempts.yaml").read_text())
LOOKUP = "kubectl run t --rm -i --restart=Never --image=busybox:1.36 -- wget -qO- shop"


def exam(marks, lines, defaults="", dns=""):
    world = f"{{nodes: 1, age: 5, {dns} lines: kubectl run shop --image=nginx:1.27 --port=80 --expose}}"
    task = f"{{id: t, title: T, weight: 1, ask: A, world: {world}, solution: touch done, marks: [{marks}]}}"
    head = "format: 1\nid: demo\nversion: 1\ntitle: Demo\nminutes: 1\n"
    write("demo/lesson.yaml", head + "world: single\nsteps: [{id: a, kind: text}]\n")
    write("demo/en.md", "# Demo\n## a: Step\nText.\n")
    write("demo/t.yaml", f"format: 1\nlesson: demo\ntasks:\n  - {task}\n")
    write("demo/practice.yaml", f"format: 1\ntasks: [t.yaml]\n{defaults}\n")
    result = run("exam", "--lessons", "demo", "--seed", "1", lines=[*lines, "submit", "yes"])
    return result.stdout + result.stderr


@pytest.mark.parametrize(
    ("defaults", "dns", "expected"),
    [
        ("", "", "Welcome to nginx"),
        ("", "dns: false,", "This cluster has no DNS"),
        ("hostedDNS: false", "", "This cluster has no DNS"),
    ],
)
def test_a_service_name_resolves_or_gets_a_note(defaults, dns, expected):
    assert expected in exam("{words: W, when: [{object: cm/x}]}", [LOOKUP], defaults, dns)


def test_checks_leave_out_warnings_but_not_errors():
    checks = [
        """{output: "echo '# Warning: old' >&2; echo 5", equals: 5}""",
        """{output: "echo 'Defaulted container a' >&2; echo 5", atLeast: 5}""",
        """{output: "echo 'W0101 00:00:00 old' >&2", equals: ""}""",
        """{output: "echo progress >&2; echo [1]", matches: [1]}""",
        """{output: "echo 'Warning: old' >&2", contains: old}""",
        """{not: [{output: "echo 5; cat missing", equals: 5}]}""",
    ]
    marks = ", ".join(f"{{words: W, when: [{check}]}}" for check in checks)
    assert "Passed: 100%" in exam(marks, ["true"])


def test_the_report_explains_a_forfeit():
    marks = "{words: Made, when: [{object: cm/x}]}, {guard: true, words: Shop stays, when: [{object: svc/shop}]}"
    report = exam(marks, ["kubectl create cm x", "kubectl delete service shop"])
    assert "0 of 1" in report
    assert "this had to remain true:\n  - Shop stays" in report


@pytest.mark.parametrize("attempt", ATTEMPTS, ids=[attempt["task"] for attempt in ATTEMPTS])
def test_an_attempt_at_the_course_gets_its_verdict(attempt):
    name, _, step = attempt["task"].partition("/")
    words = ["learn", name, "--step", step] if step else ["exam", "--seed", 7, "--topic", name]
    output = run(*words, lines=[attempt["lines"].strip(), "done" if step else "submit"]).stdout
    assert ("[ ]" if "mistake" in attempt else "Solved.") in output
