"""Every task and question names the step that teaches it, reports lead there, and practice waits for it."""

import json
import re
import shutil
from pathlib import Path

import pytest
from support import (
    KUBESTEP,
    MINE,
    SOLUTION,
    author,
    copy_course,
    edit_yaml,
    grade,
    read,
    run,
    start_pod,
    terminal,
    verdict,
    write,
)
from web_client import Refused, Web

LEARNER = [*MINE, "--learner", "a"]
NOT_TAUGHT = "no lesson teaches"


def steps(report):
    return re.findall(r"kubestep learn \S+ --step (\S+)", report.split("By domain")[0])


def mark(pod, **link):
    return {"words": f"{pod} exists", "when": [{"object": f"pod/{pod}"}], **link}


def follow_up(**link):
    return {"ask": "Which one?", "right": "kubelet", "wrong": ["scheduler"], **link}


@pytest.fixture
def course():
    """The lesson's steps are intro, one, ask, two and summary."""
    author()
    work = {
        "step": "intro",
        "ask": "Start three pods.",
        "world": {"nodes": 1},
        "marks": [mark("x"), mark("y", step="two"), mark("z", study=False)],
        "solution": [start_pod(pod) for pod in "xyz"],
    }
    number = {"form": "number", "ask": "How many?", "answer": {"known": 1}}
    questions = [
        {"id": "early", "step": "intro", **number},
        {"id": "middle", "step": "one", **number},
        {"id": "moved", "step": "intro", "study": {"step": "two"}, **number},
        {"id": "hands-on", **work},
    ]
    talk = {
        "id": "talk",
        "lesson": "demo",
        "step": "intro",
        "ask": "Explain.",
        "answer": "Alpha.",
        "points": ["Alpha"],
        "next": {"ask": "And then?", "answer": "Beta."},
        "followUps": [follow_up(step="two"), follow_up(step="one")],
    }
    for name, data in {
        "practice": {"tasks": ["tasks.yaml"], "interview": ["interview.yaml"]},
        "tasks": {"lesson": "demo", "tasks": [{"id": "pods", "title": "Pods", "weight": 3, **work}]},
        "demo/questions": {"lesson": "demo", "questions": questions},
        "interview": {"questions": [talk]},
    }.items():
        write(f"mine/{name}.yaml", json.dumps({"format": 1, **data}))


def drawn(*words):
    """The questions of a quiz on a terminal."""
    Path("quiz.cast").unlink(missing_ok=True)
    child = terminal("quiz", "--count", 100, "--record", "quiz.cast", *words)
    child.expect_exact("quiz 1/")
    child.sendline("quit")
    child.read()
    return sorted(read("quiz.cast").start["setup"]["chosen"])


def interview(answers, *words):
    """Claims every key point, gives the answers to the follow-ups, and returns the summary."""
    child = terminal("interview", *LEARNER, *words)
    replies = [iter(["alpha", "submit"]), iter(["all"]), iter(answers), iter([""])]
    while (prompt := child.expect_exact(["1/1 you: ", "1/1 covered: ", "1/1 answer? ", "1/1 > ", "Finished."])) < 4:
        child.sendline(next(replies[prompt]))
        child.expect_exact("\n")
    return re.sub(r"\x1b\[[\d;]*m", "", child.read())


@pytest.mark.usefixtures("course")
@pytest.mark.parametrize(("pods", "expected"), [("", ["intro", "two"]), ("xz", ["two"]), ("yz", ["intro"]), ("xy", [])])
def test_results_link_only_the_missed_marks(pods, expected):
    lines = [start_pod(pod) for pod in pods]
    exam = run("exam", *LEARNER, "--record", "a.cast", lines=[*lines, "submit"]).stdout
    quiz = run("quiz", "hands-on", *MINE, lines=[*lines, "skip"]).stdout
    for report in (exam, quiz):
        assert (steps(report), NOT_TAUGHT in report) == (expected, "z" not in pods)
    assert steps(run("progress", *LEARNER).stdout) == expected
    [task] = json.loads(run("exam", *MINE, "--json", lines=lines).stdout)["tasks"]
    [missed] = json.loads(run("progress", *LEARNER, "--json").stdout)["missed"]
    for row in (task, missed):
        assert (row["step"], row["study"]) == ("intro", [{"lesson": "demo", "step": step} for step in expected])
    assert grade("a.cast", *MINE)[0]["status"] == "verified"


@pytest.mark.usefixtures("course")
def test_an_interview_links_only_the_missed_follow_up():
    assert steps(interview(["kubelet", "scheduler"], "talk")) == ["one"]


@pytest.mark.usefixtures("course")
def test_study_changes_the_link_and_keeps_the_topic():
    assert steps(run("quiz", "moved", *MINE, lines=["skip"]).stdout) == ["two"]
    assert drawn("intro", *MINE) == ["early", "hands-on", "moved"]


@pytest.mark.slow
@pytest.mark.usefixtures("course")
def test_a_quiz_grows_with_the_steps_done():
    run("learn", "demo", *LEARNER, lines=["progress"])
    assert "no questions yet" in terminal("quiz", *LEARNER).read()
    run("learn", "demo", *LEARNER, lines=[""])
    assert drawn(*LEARNER) == ["early"]
    assert len(drawn("demo", *LEARNER)) == len(drawn("--all", *LEARNER)) == 4
    run("learn", "demo", "--step", "two", *LEARNER, lines=[start_pod("two"), "", ""])
    assert drawn(*LEARNER) == ["early", "moved"]
    run("learn", "demo", *LEARNER, lines=SOLUTION[:-1])
    assert len(drawn(*LEARNER)) == 4


@pytest.mark.usefixtures("course")
def test_an_assigned_lesson_counts():
    write("work.yaml", json.dumps({"format": 1, "id": "work", "lesson": "demo"}))
    run("start", "work.yaml", *LEARNER, lines=SOLUTION[:2])
    assert drawn(*LEARNER) == ["early", "middle"]


@pytest.mark.usefixtures("course")
def test_an_interview_leaves_out_follow_ups_that_are_taught_later():
    run("learn", "demo", *LEARNER, lines=SOLUTION[:2])
    assert "1 of 1 correct" in interview(["kubelet"], "--record", "a.cast")
    row = grade("a.cast", *MINE, "--detail")[0]
    assert verdict(row) == ("verified", 1, 1, True)
    assert [step["id"] for step in row["steps"] if step["kind"] == "follow-up"] == ["talk/2"]


@pytest.mark.usefixtures("course")
def test_practice_inside_a_lesson_waits_for_its_steps():
    child = terminal("learn", "demo", *LEARNER)
    for mode in ("quiz", "interview"):
        child.expect_exact("demo 1/5")
        child.sendline(mode)
        child.expect_exact("no questions yet")
    child.close()
    with Web(*MINE) as web:
        assert "no questions yet" in web.output("lesson/demo", "interview")
        with pytest.raises(Refused, match=r"409.*no questions yet"):
            web.post("start", session="quiz")
        assert web.type("lesson/demo", *SOLUTION[:2], "interview")["go"] == "interview"
        assert web.post("open", session="quiz")["prompt"].startswith("quiz 1/2")


@pytest.mark.usefixtures("course")
@pytest.mark.parametrize(
    ("link", "message"),
    [
        ({"step": "nowhere"}, "demo has no step nowhere"),
        ({"lesson": "nowhere"}, "unknown lesson nowhere"),
        ({"study": "two"}, "expected false, or a mapping with step"),
    ],
)
def test_check_reads_the_links_of_marks_and_follow_ups(link, message):
    edit_yaml("mine/tasks.yaml", lambda data: data["tasks"][0]["marks"][0].update(link))
    edit_yaml("mine/interview.yaml", lambda data: data["questions"][0]["followUps"][0].update(link))
    result = run("check", "mine")
    assert result.returncode != 0
    for file in ("tasks", "interview"):
        assert re.search(rf"{file}\.yaml:1.*{message}", result.stdout + result.stderr)


def test_the_start_of_selectors_is_not_asked_about_its_end():
    run("learn", "selectors", "--learner", "a", lines=["", "3"])
    assert drawn("--learner", "a") == ["not-equal"]


@pytest.mark.slow
def test_built_in_links_lead_to_the_point():
    assert steps(run("exam", "--topic", "cluster-upgrade").stdout) == ["apply", "kubelet"]
    storage = steps(run("exam", "--topic", "storage-for-a-statefulset").stdout)
    assert storage == ["write-class", "access-modes", "released"]
    [question] = json.loads(run("interview", "arriving", "--list", "--json").stdout)["questions"]
    assert question["followUps"][0]["study"] == [{"lesson": "flannel", "step": "kernel"}]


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
