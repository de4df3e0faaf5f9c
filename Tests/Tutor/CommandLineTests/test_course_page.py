"""The data of the course page: the replay, the lessons' outlines, the next lesson and the last exam."""

import json
import shutil
from pathlib import Path

import yaml
from support import MINE, ROOT, author, edit_yaml, grade, learn, run
from web_client import Web


def pods(stop):
    return {node["name"]: [pod["health"] for pod in node["parts"]] for node in stop["picture"]}


def test_the_replay_comes_from_the_simulator_and_saves_nothing():
    author()
    with Web(*MINE) as web:
        stops, chinese = web.post("replay"), web.post("replay", language="zh-Hans")
    assert [stop.get("kind") for stop in stops] == [None, "fault", "not-ready", "evicted", "bound", "ready"]
    assert pods(stops[0]) == {"node-1": ["ok"], "node-2": ["ok"], "node-3": ["ok"]}
    assert [stop["picture"][1]["state"] for stop in stops] == ["Ready"] * 2 + ["NotReady"] * 4
    assert (pods(stops[-1])["node-1"] + pods(stops[-1])["node-3"]).count("ok") == 3
    assert stops[1]["time"] == "+0.0s" and stops[3]["time"].startswith("+5m") and "Lease" in stops[2]["cause"]
    assert "驱逐" in chinese[3]["text"] and chinese[3]["time"] == stops[3]["time"]
    assert not list(Path().rglob("*.cast"))


def test_a_summary_is_listed_and_leaves_the_digest_alone():
    author()
    before = grade(learn(), *MINE)
    assert json.loads(run("lessons", "--json", *MINE).stdout)["lessons"][0]["summary"] is None
    summary = {"en": "Start two pods.", "zh-Hans": "启动两个 Pod。"}
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson.update(summary=summary))
    assert json.loads(run("lessons", "--json", *MINE).stdout)["lessons"][0]["summary"] == summary
    assert grade("a.cast", *MINE) == before
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson.update(summary=[1]))
    assert "summary" in run("lessons", "--json", *MINE).stderr


def test_every_built_in_lesson_has_a_summary_in_both_languages():
    paths = sorted((ROOT / "lessons").glob("[0-9]*/lesson.yaml"))
    headers = [yaml.safe_load(path.read_text().split("\nminutes:")[0]) for path in paths]
    assert len(headers) > 20 and all(header["summary"].keys() == {"en", "zh-Hans"} for header in headers)


def test_a_lessons_ending_and_the_course_page_name_the_same_next_lesson():
    author("intro")
    names = ["a", "extra", "b", "c"]
    for name in names:
        shutil.copytree("mine/demo", f"mine/{name}")
        fields = {"id": name, "needs": [] if name == "a" else ["a"]}
        edit_yaml(f"mine/{name}/lesson.yaml", lambda lesson, fields=fields: lesson.update(fields))
    entries = [
        {"id": name, "folder": name, "title": {"en": name, "zh-Hans": name}, "present": True, "core": name != "extra"}
        for name in names
    ]
    edit_yaml("mine/course.yaml", lambda course: course.update(lessons=entries))
    with Web(*MINE) as web:
        assert [row["needs"] for row in web.post("course")["lessons"]] == [[], ["a"], ["a"], ["a"]]
        for name, expected in [("b", ["c"]), ("c", ["a"]), ("a", ["extra"]), ("extra", [])]:
            lines = [action["line"] for action in web.type(f"lesson/{name}", "")["controls"]["actions"]]
            assert [line[5:] for line in lines if line.startswith("open ")] == expected
            assert [row["id"] for row in web.post("course")["lessons"] if row["isNext"]] == expected
        assert not any(row["needs"] for row in web.post("course")["lessons"])


def test_the_last_exams_score_stays_during_the_next_exam():
    with Web() as web:

        def score():
            return next(row["lastPercent"] for row in web.post("course")["practice"] if row["session"] == "exam")

        web.post("start", session="exam", count=4)
        assert score() is None
        assert web.type("exam", "submit", "yes")["isOver"] and score() == 0
        web.post("start", session="exam", count=4)
        assert score() == 0
