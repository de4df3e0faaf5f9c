"""A lesson's `picture` fields. The files in Cases/Pictures test what each word draws."""

import json

import pytest
from support import grade, run, write

TEXT = "# Walk\n## grow: Grow\nWatch.\n### pause new\nHere it is.\n"


def write_lesson(step=None, pause=None):
    stop = {"id": "new", "event": {"change": "created", "kind": "pod"}, **(pause or {})}
    walk = {"id": "grow", "kind": "walk", "run": "kubectl scale deploy web --replicas=2", "pauses": [stop]}
    lines = ["kubectl create deployment web --image=nginx:1.27", "kubectl create configmap color"]
    lesson = {"format": 1, "id": "walk", "version": 1, "title": "Walk", "minutes": 1}
    lesson |= {"world": {"nodes": 1, "lines": lines}, "steps": [walk | (step or {})]}
    write("walk/lesson.yaml", json.dumps(lesson, indent=1))
    write("walk/en.md", TEXT)


@pytest.mark.parametrize(
    ("step", "pause", "message"),
    [
        ({}, {"picture": "cm/color"}, "pause new: the picture does not show the pause's subject, web-"),
        ({"picture": "cm/color"}, {}, "pause new: the picture does not show the pause's subject, web-"),
        ({}, {"picture": "deploy/web svc/web"}, "nothing matches svc/web in picture"),
        ({"picture": "deploy/web lables"}, {}, "nothing matches lables in picture"),
    ],
)
def test_check_fails_for_a_picture_without_its_subject(step, pause, message):
    write_lesson(step, pause)
    result = run("check", "--quick", "walk")
    assert result.returncode != 0
    assert message in result.stdout + result.stderr and "lesson.yaml:" in result.stdout + result.stderr


def test_a_pause_replaces_the_picture_of_its_step():
    write_lesson({"picture": "cm/color"}, {"picture": "deploy/web labels"})
    assert run("check", "walk").returncode == 0
    opening, pause = run("learn", "./walk", lines=["picture", ""]).stdout.split("creates pod")
    assert "ConfigMap color" in opening and "Deployment web" not in opening
    assert "✓ app=web" in pause and "ConfigMap" not in pause


def test_another_picture_needs_no_new_revision(tmp_path):
    write_lesson({"picture": "deploy/web"})
    run("learn", "./walk", "--record", "a.cast", lines=["", "", ""])
    assert run("archive", "--force", "walk").returncode == 0
    write_lesson({"picture": "nodes requests"})
    assert run("archive", "--force", "walk").returncode == 0
    assert len(list(tmp_path.glob("walk/revisions/*.json"))) == 1
    assert grade("a.cast", "--lessons", "walk")[0]["status"] == "verified"
