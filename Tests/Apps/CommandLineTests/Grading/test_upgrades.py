"""Grades survive changes of the course and the engine, and forgeries gain nothing from that."""

import shutil
from pathlib import Path

import pexpect
import pytest
from cast import Cast
from support import (
    MINE,
    SOLUTION,
    author,
    copy_course,
    edit_yaml,
    grade,
    learn,
    pod_names,
    read,
    remarks,
    run,
    start_pod,
    terminal,
    verdict,
    write,
)

FULL = ("verified", 10, 10, True)
UNSCORED_EDITS = [
    {"prose": "Other words."},
    {"choice": "the daemon on each node"},
    {"steps": "aside intro one ask two summary"},
    {"steps": "intro one aside ask two summary"},
    {"steps": "intro one ask two summary aside"},
    {"steps": "one ask two"},
    {"steps": "two ask intro one summary"},
]
SCORED_EDITS = [{"steps": "intro one three ask two summary"}, {"steps": "intro one two summary"}]


@pytest.mark.parametrize("edit", UNSCORED_EDITS, ids=str)
def test_inputs_follow_their_steps_without_an_archive(edit):
    author()
    learn()
    author(**edit)
    [row] = grade("a.cast", *MINE)
    assert (verdict(row), row["screen"]) == (FULL, "different")


@pytest.mark.parametrize("edit", SCORED_EDITS, ids=str)
def test_other_scored_steps_need_the_archive(edit):
    author()
    learn()
    shutil.copytree("mine", "old")
    author(**edit)
    [row] = grade("a.cast", *MINE)
    assert (row["status"], row["passed"], row["recordedScore"], row["exitCode"]) == ("unverified", False, 10, 4)
    assert run("archive", *MINE, "--from", "old").returncode == 0
    assert verdict(grade("a.cast", *MINE)[0]) == FULL


@pytest.mark.slow
def test_rewording_adds_no_revision():
    for prose in ("First.", "Second."):
        author(prose=prose)
        assert [run("archive", *MINE, *flag).returncode for flag in (["--check"], [], ["--check"])] == [1, 0, 0]
    [revision] = Path("mine/revisions").glob("*.json")
    assert "First" not in revision.read_text()


def test_windows_files_are_the_same_content():
    run("learn", "selectors", "--record", "a.cast", lines=["skip"] * 12)
    for path in copy_course().glob("05-selectors/*"):
        path.write_text(path.read_text(), encoding="utf-8-sig", newline="\r\n")
    [row] = grade("a.cast", "--lessons", "lessons", "--detail")
    assert (row["status"], row["screen"]) == ("verified", "same")


@pytest.mark.parametrize("is_listed_first", [True, False])
def test_generated_names_may_change(is_listed_first):
    author("label summary")
    pod = pod_names(run("learn", "demo", *MINE, lines=["kubectl get pods"]).stdout)[1]
    learn(["kubectl get pods"] * is_listed_first + [f"kubectl label pod {pod} seen=1", "", ""])
    cast = Cast(Path("a.cast").read_text().replace(pod, "web-7d9c8b5f64-zzzzz"))
    cast.start["engine"] = "0.4.9"
    del cast.lines[is_listed_first]["names"]
    assert verdict(grade(write("b.cast", cast.sealed()), *MINE)[0]) == ("verified", 4, 4, True)


def test_a_recorded_name_finds_its_object_without_completion():
    author("label summary")
    pod = pod_names(run("learn", "demo", *MINE, lines=["kubectl get pods"]).stdout)[1]
    learn([f"kubectl get pods -o name | tail -1 | grep {pod} | xargs -I{{}} kubectl label {{}} seen=1", "", ""])
    cast = Cast(Path("a.cast").read_text().replace(pod, "web-7d9c8b5f64-zzzzz"))
    cast.start["build"] = "another"
    assert verdict(grade(write("b.cast", cast.sealed()), *MINE)[0]) == ("verified", 4, 4, True)


@pytest.mark.parametrize(
    ("claim", "status"),
    [({}, "modified"), ({"engine": "0.3.0"}, "unverified"), ({"content": "0" * 32}, "unverified")],
)
def test_forged_points_never_pass(claim, status):
    author()
    cast = read(learn(["skip"] * 8))
    for item in (item for line in cast.lines for item in line.get("items", [])):
        item.update(score=item["maximum"], outcome="passed")
    cast.start.update(claim)
    assert grade(write("edited.cast", cast.text()), *MINE)[0]["status"] == "modified"
    [row] = grade(write("sealed.cast", cast.sealed()), *MINE)
    assert verdict(row) == (status, 0, 10, False)
    assert "recorded 10/10, replayed 0/10" in remarks(row)[status]


def test_an_assigned_quiz_survives_a_new_question_bank():
    write("a.yaml", "format: 1\nid: q\nquiz: {topics: [selectors], count: 3}\n")
    run("start", "a.yaml", "--learner", "s1", "--record", "a.cast", lines=["skip"] * 3)
    asked = read("a.cast").start["setup"]["chosen"]
    edit_yaml(
        copy_course() / "05-selectors/questions.yaml",
        lambda bank: bank.update(questions=[q for q in reversed(bank["questions"]) if q["id"] not in asked]),
    )
    assert verdict(grade("a.cast", "--assignment", "a.yaml", "--lessons", "lessons")[0]) == ("verified", 0, 3, False)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edit", "extra", "points"),
    [
        ({"prose": "Other words."}, [], 10),
        ({"steps": "aside intro one ask two summary"}, [], 10),
        ({"steps": "intro three one ask two summary"}, [start_pod("three"), ""], 14),
    ],
)
def test_a_learner_continues_the_same_file_after_an_edit(edit, extra, points):
    def sit(lines):
        child = terminal("learn", "demo", *MINE, "--learner", "s 1", "--record", "a.cast")
        for line in [*lines, "quit"]:
            child.expect(r"demo \d/\d \S+ ")
            child.sendline(line)
        child.expect(pexpect.EOF)
        return child.before

    author()
    run("archive", *MINE)
    farewell = sit(SOLUTION[:3])
    assert "kubestep learn demo --learner 's 1' --lessons mine --record a.cast" in farewell
    assert farewell.split()[-1] == "a.cast"
    author(**edit)
    sit([])
    sit(extra + SOLUTION[3:])
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", points, points, True)
