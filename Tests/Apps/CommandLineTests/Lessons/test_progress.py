"""`kubestep progress`, the prompt's `progress`, the course page's data, and tracks."""

import json
import re
import shutil
import unicodedata
from pathlib import Path

import pytest
import yaml
from support import MINE, RELEASES, ROOT, SOLUTION, author, edit_yaml, grade, repeats, run, start_pod, terminal, write
from web_client import Web

ANN = [*MINE, "--learner", "ann"]
FOLDER = Path("state/kubestep/progress/ann")


def text(english):
    return {"en": english, "zh-Hans": english}


def course():
    """Lessons `demo`, `second` and `third`, and an exam `cert` whose tasks `x` and `y` are taught by the last two."""
    author()
    for name in ["second", "third"]:
        shutil.copytree("mine/demo", f"mine/{name}")
        edit_yaml(f"mine/{name}/lesson.yaml", lambda lesson, name=name: lesson.update(id=name, needs=["demo"]))
    names = ["demo", "second", "third"]
    lessons = [{"id": n, "folder": n, "title": text(n), "present": True, "core": n != "third"} for n in names]
    tracks = [
        {"id": "beginner", "title": text("Beginner track")},
        {"id": "cert", "title": text("Cert track"), "goal": "exam", "lessons": ["demo", "third"]},
    ]
    edit_yaml("mine/course.yaml", lambda data: data.update(lessons=lessons, tracks=tracks))
    tasks = [
        {
            "id": name,
            "lesson": lesson,
            "step": "two",
            "title": text(f"Start {name}"),
            "weight": weight,
            "world": {"nodes": 1, "age": 1},
            "ask": text("Start it."),
            "marks": [{"words": text("It exists"), "when": [{"object": f"pod/{name}"}]}],
            "solution": [start_pod(name)],
        }
        for name, lesson, weight in [("x", "second", 1), ("y", "third", 3)]
    ]
    write("mine/tasks.yaml", json.dumps({"format": 1, "lesson": "demo", "tasks": tasks}))
    domains = [
        {"id": name, "name": text(f"Domain {name}"), "weight": 50, "competencies": [{"name": name, "tasks": [name]}]}
        for name in "xy"
    ]
    practice = {"format": 1, "tasks": ["tasks.yaml"], "exams": [{"id": "cert", "domains": domains}]}
    write("mine/practice.yaml", json.dumps(practice))


def progress(*words):
    result = run("progress", "--json", *words)
    assert result.returncode == 0, result.stderr
    return json.loads(result.stdout)


def advice(*words):
    return [(row["kind"], row["target"]) for row in progress(*ANN, *words)["next"]]


def exam(topic, solves=""):
    lines = [line for number in (1, 2) for line in [f"task {number}", *map(start_pod, solves)]]
    return run("exam", "--topic", topic, "--json", *ANN, lines=lines)


def test_a_new_learner_starts_at_the_first_lesson():
    data = progress()
    assert (data["lessons"], data["exams"], data["domains"]) == ([], [], [])
    assert [row["command"] for row in data["next"]] == ["kubestep learn docker-and-kubernetes"]


def test_a_failed_exam_leads_to_what_was_missed_until_it_is_solved():
    course()
    exam("cert", solves="x")
    data = progress(*ANN)
    assert [(row["percent"], row["passed"]) for row in data["exams"]] == [(25, False)]
    assert [(row["id"], row["percent"]) for row in data["domains"]] == [("x", 100), ("y", 0)]
    assert [row["id"] for row in data["missed"]] == ["y"]
    assert [row["command"] for row in data["next"][:2]] == [
        f"kubestep {words} --learner ann --lessons mine" for words in ["learn third --step two", "exam --topic y"]
    ]
    assert run("learn", *ANN).stdout.count("third  4/5") == 1
    exam("y", solves="y")
    data = progress(*ANN)
    assert [point["percent"] for point in data["domains"][1]["history"]] == [0, 100]
    assert data["missed"] == [] and advice() == [("lesson", "demo"), ("exam", "cert")]


def test_only_submitted_work_of_the_learner_counts():
    course()
    run("exam", "--topic", "cert", "--solve", "--record", "solved.cast", *ANN)
    run("exam", "--topic", "cert", *MINE)
    assert progress(*ANN)["exams"] == progress(*MINE)["exams"] == []
    exam("x")
    whole = (FOLDER / "exam.1.cast").read_text()
    shutil.copy("solved.cast", FOLDER / "exam.2.cast")
    write(FOLDER / "exam.3.cast", whole[: whole.rindex('\\"items\\"')])
    write(FOLDER / "exam.4.cast", "garbage\n")
    write(FOLDER / "exam.5.cast", "")
    write(FOLDER / "track", "gone")
    data = progress(*ANN)
    assert [row["percent"] for row in data["exams"]] == [0]
    assert [row["untried"] for row in data["domains"]] == [[], ["y"]]


def test_a_draw_without_a_seed_prefers_missed_tasks():
    course()
    for solved, missed in ["xy", "yx"]:
        exam("cert", solves=solved)
        result = run("exam", "--tasks", 1, "--json", *ANN)
        assert [task["id"] for task in json.loads(result.stdout)["tasks"]] == [missed]


def test_the_chosen_track_decides_the_next_lesson():
    course()
    assert "Next: second" in run("learn", "demo", *ANN, lines=SOLUTION).stdout
    assert advice("--track", "cert") == advice() == [("lesson", "third")]
    assert run("lessons", *ANN).stdout.startswith("Cert track\n")
    assert "Type exam --topic cert" in run("learn", "third", *ANN, "--record", "a.cast", lines=SOLUTION).stdout
    assert [(row["status"], row["screen"]) for row in grade("--detail", "a.cast", *MINE)] == [("verified", "same")]
    assert advice() == [("exam", "cert"), ("lesson", "second")]
    refused = run("progress", "--track", "cks", *ANN)
    assert refused.returncode == 2 and "beginner, cert" in refused.stderr


def test_the_prompt_shows_the_same_report_and_does_not_record_it():
    course()
    exam("cert")
    shown = run("learn", "demo", *ANN, "--record", "a.cast", lines=["track beginner", "progress"]).stdout
    assert shown.split("0 of 10 points.")[1].strip() == run("progress", *ANN).stdout.strip()
    assert "Domain x" in shown and "Domain x" not in Path("a.cast").read_text()
    assert "Domain x  " not in run("exam", "--topic", "x", *ANN, lines=["progress", "track cert"]).stdout
    assert [row["id"] for row in progress(*ANN)["tracks"] if row["on"]] == ["beginner"]


def test_the_page_has_the_same_report():
    course()
    exam("cert")
    with Web(*ANN) as web:
        page = web.post("course", track="beginner")["progress"]
        assert page == json.loads(json.dumps(progress(*ANN)).replace(" --learner ann --lessons mine", ""))
        assert web.type("lesson/demo", "kubestep learn third --step two")["go"] == "lesson/third@two"
        assert web.type("lesson/demo", "kubestep exam --topic y")["go"] == "exam"


def test_an_unfinished_lesson_names_its_part():
    author()
    parts = [{"title": text(start), "start": start, "minutes": 1} for start in ["intro", "ask"]]
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: (lesson.pop("minutes"), lesson.update(parts=parts)))
    assert "2 min  Demo (2 parts)" in run("lessons", *MINE).stdout
    run("learn", "demo", *ANN, lines=SOLUTION[:3])
    [row] = progress(*ANN)["lessons"]
    assert (row["state"], row["part"], row["parts"]) == ("in-progress", 2, 2)
    assert advice() == [("resume", "demo")]


@pytest.mark.parametrize(
    ("lessons", "message"), [(["demo", "fourth"], "unknown or repeated lesson fourth"), (["third"], "third needs demo")]
)
def test_check_verifies_tracks(lessons, message):
    course()
    edit_yaml("mine/course.yaml", lambda data: data["tracks"][1].update(lessons=lessons))
    result = run("check", "--quick", *MINE)
    assert message in result.stdout + result.stderr


def test_an_exams_track_has_every_lesson_that_its_tasks_need():
    def load(name):
        return yaml.load((ROOT / "lessons" / name).read_text(), yaml.CSafeLoader)

    practice, tracks = load("practice.yaml"), {track["id"]: track for track in load("course.yaml")["tracks"]}
    needs = {}
    for file in map(load, practice["tasks"]):
        for task in file["tasks"]:
            own = task.get("lesson", file["lesson"])
            needs[task["id"]] = {fault.get("lesson", own) for fault in task.get("faults", [{}])}
    for curriculum in [row for row in practice["exams"] if "domains" in row]:
        tasks = [t for d in curriculum["domains"] for c in d["competencies"] for t in c.get("tasks", [])]
        assert set().union(*map(needs.get, tasks)) - set(tracks[curriculum["id"]]["lessons"]) == set()


@pytest.mark.parametrize("release", repeats("0.4.0", "0.5.0", "0.6.0"))
def test_work_of_earlier_releases_counts(release):
    shutil.copytree(RELEASES / release / "state", "state")
    # The samples of later releases are `--solve` runs.
    for number, old in enumerate(["0.4.0", "0.5.0", "0.6.0"], 1):
        shutil.copy(RELEASES / old / "hand-ins/exam.cast", f"state/kubestep/progress/learner/exam.{number}.cast")
    data = progress()
    assert [(row["id"], row["state"]) for row in data["lessons"]] == [("selectors", "in-progress")]
    assert [row["percent"] for row in data["exams"]] == [100]
    assert sum(row["tried"] for row in data["domains"]) >= 3


def test_assignments_count():
    shutil.copytree(RELEASES / "0.6.0/class/data/s01", "state")
    data = progress("--learner", "s01")
    assert len(data["exams"]) == 1 and [row["state"] for row in data["lessons"]] == ["passed"]


def test_plain_kubestep_in_a_terminal_opens_the_missed_step():
    course()
    exam("cert")
    child = terminal(*ANN)
    child.expect("a task that you missed: Start y")
    child.expect("third  4/5")
    child.sendline("kubestep exam --topic y --learner ann --lessons mine")
    child.expect("exam 1/1")
    child.close()


@pytest.mark.slow
@pytest.mark.parametrize("language", repeats("en", "zh-Hans"))
def test_500_transcripts_give_a_short_report(language):
    for topic in ["cka", "ckad"]:
        run("exam", "--topic", topic, "--learner", "ann", "--seed", 2)
    for number in range(3, 253):
        shutil.copy(FOLDER / f"exam.{number % 2 + 1}.cast", FOLDER / f"exam.{number}.cast")
        shutil.copy(ROOT / "transcripts/selectors.en.cast", FOLDER / f"selectors.{number}.cast")
    lines = run("progress", "--learner", "ann", "--lang", language).stdout.splitlines()
    assert 30 < len(lines) < 50 and not re.search(r"(?i)ready|chance|probab", "".join(lines))
    prose = [line for line in lines if "kubestep " not in line]
    assert max(sum(1 + (unicodedata.east_asian_width(c) in "WF") for c in line) for line in prose) <= 80
