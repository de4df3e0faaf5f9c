"""What `check` says about an author's failing commands, counted headers and unused files, and its quick mode."""

import json
from pathlib import Path

import pytest
from support import pod_task, run, write

WORLD = {"nodes": 1, "age": 1, "lines": ["kubectl create deployment web --image=nginx:1.27 --replicas=2"]}
PODS = "kubectl get pods -o name"
TYPO = "kubectl get pods -o names"
FAILED_KEY = "the answer is computed from a failed command"
PAUSE = {"id": "p", "event": {"change": "created", "kind": "pod"}}
WALK = {"kind": "walk", "run": "kubectl run a --image=nginx", "pauses": [PAUSE]}


def save(name, **fields):
    write(f"demo/{name}.yaml", json.dumps({"format": 1, **fields}, indent=1))


def lesson(step=None, text="", **fields):
    steps = [{"id": "s", "kind": "text", **(step or {})}]
    save("lesson", id="demo", version=1, title="Demo", minutes=1, world=WORLD, steps=steps, **fields)
    write("demo/en.md", f"# Demo\n## s: Step\nText.\n\n{text}\n")


def quiz(**fields):
    lesson()
    save("questions", lesson="demo", questions=[{"id": "q", "world": WORLD, "form": "number", "ask": "?", **fields}])


def check(*words):
    """The worst label in the report, and the report."""
    result = run("check", *(words or ["demo", "--quick"]))
    worst = next(label for label in ("FAIL", "warn", "ok") if f"\n{label} " in "\n" + result.stdout)
    assert result.returncode == (worst == "FAIL"), result.stdout + result.stderr
    return worst, result.stdout


def count(command, **fields):
    return {"answer": {"count": command}, **fields}


def output(command, **fields):
    return {"form": "word", "answer": {"output": command}, **fields}


def when(command, text, **fields):
    holds = [{"output": command, "contains": text}]
    choices = [{"text": "Yes", "when": holds}, {"text": "No", "when": [{"not": holds}]}]
    return {"form": "choice", "choices": choices, **fields}


@pytest.mark.parametrize(
    ("question", "expected"),
    [
        (count(TYPO), "FAIL"),
        (count(TYPO + " 2>/dev/null | grep web"), "FAIL"),
        (count(TYPO + " 2>&1 | grep web"), "FAIL"),
        (count(TYPO, fails="kubectl delete *"), "FAIL"),
        (count(PODS + " | grpe web | sort"), "FAIL"),
        (count("grep web missing.txt"), "FAIL"),
        (count("kubectl get deployment wbe -o name"), "FAIL"),
        (count("inspect nothing | grep web"), "FAIL"),
        (count("kubectl exec deploy/web -- sh -c 'ls /missing | sort'"), "FAIL"),
        (output(TYPO + " | wc -l"), "FAIL"),
        (output(f"echo pods$({TYPO})"), "FAIL"),
        ({"form": "list", "answer": {"words": f"{TYPO}; echo web"}}, "FAIL"),
        (when("kubectl get podz", "Running"), "FAIL"),
        (when("kubectl get deployment wbe", "wbe"), "FAIL"),
        (when("kubectl get pods --as=jane", "Running"), "warn"),
        (when("curl -s -m 1 http://node-1:81", "Welcome"), "warn"),
        (count("kubectl get deployment web -o name", run="kubectl delete deployment web"), "warn"),
        (count("on node-1 sh -c 'for p in 81 82; do curl -s -m 1 localhost:$p | grep title; done'"), "warn"),
        (count("kubectl get pod db -o name", run="kubectl get pod db"), "warn"),
        (count(TYPO + " || true"), "warn"),
        (count(PODS + " | grep db"), "ok"),
        (count("kubectl exec deploy/web -- grep nothing /etc/hosts"), "ok"),
        (count("kubectl get pod <pod>", vars={"pod": ["a", "b"]}, fails="kubectl get pod <pod>"), "ok"),
        (output("kubectl get pod db; echo $?"), "ok"),
        (output("kubectl auth can-i get pods --as=jane"), "ok"),
        (when("kubectl get pod db", "NotFound"), "ok"),
    ],
)
def test_answers_from_failed_commands(question, expected):
    quiz(**question)
    worst, report = check("q", "--lessons", "demo", "--quick")
    assert (worst, FAILED_KEY in report) == (expected, expected != "ok"), report


@pytest.mark.parametrize(
    ("step", "text"),
    [
        ({"kind": "question", "form": "number", **count(TYPO)}, ""),
        ({**WALK, "pauses": [{**PAUSE, "predict": {"form": "number", **count(TYPO)}}]}, "### pause p\n? How many?\n"),
    ],
)
def test_answers_in_lessons(step, text):
    lesson(step, text + "### explain\nTwo.")
    worst, report = check()
    assert worst == "FAIL" and FAILED_KEY in report


def test_archive_refuses_a_wrong_key():
    quiz(**count(TYPO))
    result = run("archive", "demo", "--lang", "zh-Hans")
    assert result.returncode == 1 and "计算答案的命令执行失败" in result.stderr
    assert not Path("demo/revisions").exists()


@pytest.mark.parametrize(
    ("step", "text"),
    [
        ({}, f"```console\n$ {TYPO}\n```"),
        ({}, "{{" + TYPO + " | wc -l}}"),
        ({"before": TYPO + " | sort"}, ""),
        ({"claims": [{"lines": TYPO, "equals": 0}]}, ""),
        (
            {"kind": "predict", "form": "number", "experiment": TYPO, "result": "pods", **count(PODS)},
            "### explain\nTwo.",
        ),
        ({**WALK, "run": [TYPO, WALK["run"]], "autostart": True}, "### pause p\nLook."),
        ({**WALK, "then": TYPO}, "### pause p\nLook."),
        (WALK, f"### pause p\n```console\n$ {TYPO}\n```"),
        ({**pod_task("a"), "solution": [TYPO, WALK["run"]]}, "### solved\nDone."),
        (pod_task("a"), f"### solved\n```console\n$ {TYPO}\n```"),
    ],
)
def test_other_failures_in_a_lesson_warn_unless_declared(step, text):
    lesson(step, text)
    worst, report = check()
    assert worst == "warn" and TYPO in report and "exits with 1" in report, report
    lesson({**step, "fails": TYPO + "*"}, text)
    assert check()[0] == "ok"


@pytest.mark.parametrize("declared", [{}, {"fails": [TYPO]}])
def test_other_failures_in_practice_warn_unless_declared(declared):
    quiz(**count(PODS), run=TYPO, **declared)
    task = {"id": "t", "title": "T", "ask": "?", "weight": 1, "world": WORLD, "solution": [TYPO, WALK["run"]]}
    task["marks"] = [{"words": "A", "when": [{"object": "pod/a"}]}]
    save("tasks", lesson="demo", tasks=[{**task, **declared}])
    talk = {"ask": "Why?", "answer": "Because."}
    show = {"world": WORLD, "words": "Look.", "run": TYPO, **declared}
    save("interview", questions=[{"id": "i", **talk, "points": ["One"], "next": talk, "show": show}])
    save("practice", tasks=["tasks.yaml"], interview=["interview.yaml"])
    worst, report = check()
    assert worst == ("ok" if declared else "warn")
    assert [f" {item}: `{TYPO}` exits" in report for item in "qti"] == [not declared] * 3


def test_a_failed_inspection_is_not_a_failure_of_the_walk():
    inspect = {"command": "kubectl get pod db", "shows": "NotFound"}
    lesson({**WALK, "pauses": [{"id": "p", "event": {"change": "bound"}, "inspect": inspect}]}, "### pause p\nLook.")
    assert check()[0] == "ok"


def test_showing_an_unknown_program_is_an_error():
    lesson(text="```console\n$ kubetcl get pods\n```")
    worst, report = check()
    assert worst == "FAIL" and "en.md:" in report and "exits with 127" in report


@pytest.mark.parametrize(
    ("question", "warns"),
    [
        (count("kubectl get pods"), True),
        (count("kubectl get pods | grep -v Pending"), True),
        (count("kubectl get pods -o custom-columns=Pod:.metadata.name"), True),
        (output("kubectl get pods | wc -l"), True),
        (count("kubectl get pods | tail -n +2"), False),
        (count("kubectl get pods", countsHeader=True), False),
    ],
)
def test_counted_headers(question, warns):
    quiz(**question)
    worst, report = check("q", "--lessons", "demo", "--quick")
    assert (worst, "counts the header" in report) == ("warn" if warns else "ok", warns)


def test_unused_files():
    quiz(**count(PODS), vars={"app": ["one"]}, world={**WORLD, "files": ["app/<app>.txt"]})
    for name in ["tasks.yaml", "app/old.yaml", "app/one.txt", "README.md", ".gitignore", "a.cast"]:
        write(f"demo/{name}", "a: b\n")
    save("week", id="week", lesson="./")
    warned = [line.split(": ")[1] for line in check()[1].splitlines() if line.startswith("warn")]
    assert warned == ["demo/app/old.yaml", "demo/tasks.yaml"]
    lesson(unusedFiles=["tasks.yaml", "app/*"])
    assert check()[0] == "ok"


def test_answers_are_listed_on_request():
    quiz(**count(PODS))
    lesson({"kind": "question", "form": "number", **count("kubectl get nodes -o name")}, "### explain\nOne.")
    keys = [line for line in check("demo", "--answers")[1].splitlines() if line.startswith("key ")]
    assert [line.split(": ", 2)[2] for line in keys] == ["s: 1", "q (seed 1): 2"]
    assert "key " not in check()[1]


def test_a_quick_check_plays_solutions_and_claims_without_detours():
    lesson({**pod_task("a"), "others": ["kubectl run b --image=nginx"]}, "### solved\nDone.")
    worst, report = check()
    assert worst == "ok" and "detours" not in report
    assert check("demo")[0] == "FAIL"
    for mistake in [{"solution": "sleep 1"}, {"proves": [{"object": "pod/b"}]}, {"before": TYPO}]:
        lesson({**pod_task("a"), **mistake}, "### solved\nDone.")
        assert check()[0] == "FAIL"
