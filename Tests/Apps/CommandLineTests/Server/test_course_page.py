"""The data of the course page: the replay, the lessons' outlines, the next lesson and the last exam."""

import json
import shutil
from pathlib import Path

import pytest
import yaml
from support import MINE, ROOT, author, edit_yaml, grade, learn, run
from web_client import Refused, Web


def nodes(stop):
    return [card for card in stop["picture"] if card["icon"] == "Node"]


def pods(stop):
    return {node["name"]: [pod["health"] for pod in node["parts"]] for node in nodes(stop)}


def test_the_replay_comes_from_the_simulator_and_saves_nothing():
    author()
    with Web(*MINE) as web:
        stops, chinese = web.post("replay"), web.post("replay", language="zh-Hans")
    assert [stop.get("kind") for stop in stops] == [None, "fault", "not-ready", "evicted", "bound", "ready"]
    assert pods(stops[0]) == {"node-1": ["ok"], "node-2": ["ok"], "node-3": ["ok"]}
    assert [stop["picture"][1]["state"] for stop in stops] == ["Ready"] * 2 + ["NotReady"] * 4
    assert (pods(stops[-1])["node-1"] + pods(stops[-1])["node-3"]).count("ok") == 3
    assert stops[1]["time"] == "+0.0s" and stops[3]["time"].startswith("+5m") and stops[2]["subject"] == "node-2"
    assert chinese[3]["picture"] != stops[3]["picture"] and chinese[3]["time"] == stops[3]["time"]
    assert not list(Path().rglob("*.cast"))


def test_the_replay_unplugs_any_of_its_nodes():
    author()
    with Web(*MINE) as web:
        for node in pods(web.post("replay")[0]):
            _, fault, noticed, evicted, bound, ready = web.post("replay", node=node)
            homes = {pod["name"]: card["name"] for card in nodes(ready) for pod in card["parts"]}
            assert fault["subject"] == noticed["subject"] == homes[evicted["subject"]] == node
            before, after = (next(it["stream"] for it in at["picture"] if "stream" in it) for at in (fault, ready))
            assert not all(it["isServed"] for it in before) and all(it["isServed"] for it in after)
            assert bound["subject"] == ready["subject"] and homes[ready["subject"]] != node
            assert sum(healths.count("ok") for name, healths in pods(ready).items() if name != node) == 3
        with pytest.raises(Refused, match="400"):
            web.post("replay", node="node-9")


def test_a_thumbnails_subjects_come_from_pictures_or_else_from_commands():
    def subjects(**step):
        edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson.update(steps=[{"id": "intro", **step}]))
        with Web(*MINE) as web:
            return web.post("course")["lessons"][0]["subjects"]

    author("intro")
    assert subjects(picture="dev:svc/web plain .spec", pauses=[{"picture": ["services", "etcd//registry"]}]) == {
        "Service": 2,
        "Etcd": 1,
    }
    assert subjects(run=["kubectl get cm", "docker ps"]) == {"ConfigMap": 1, "Container": 1}
    assert subjects(picture={"bad": 1}) == {}


def test_an_exam_track_presets_the_exams_topic():
    with Web() as web:
        for track, topic in [("cka", "cka"), ("ckad", "ckad"), ("interview", "")]:
            practice = {row["session"]: row for row in web.post("course", track=track)["practice"]}
            assert practice["exam"]["topic"] == topic
            assert all(row["topic"] in [item["id"] for item in row["topics"]] for row in practice.values())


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


@pytest.mark.slow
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
