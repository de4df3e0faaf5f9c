"""Builds an autograder package and runs it as Gradescope does."""

import json
import os
import shutil
import subprocess
import zipfile
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from support import SOLUTION, author, run, write


def unpack(*words):
    assert run("autograder", "hw/a.yaml", *words).returncode == 0
    with zipfile.ZipFile("autograder.zip") as package:
        assert package.getinfo("run_autograder").external_attr >> 16 == 0o100755
        package.extractall("root/source")
    assert script("setup.sh") == 0


def script(name):
    environment = {"PATH": os.environ["PATH"], "AUTOGRADER_ROOT": str(Path("root").resolve())}
    return subprocess.run(["bash", f"root/source/{name}"], env=environment, check=False).returncode


def submit(files, uploaded="2027-03-01T09:00:00.123456-08:00", **user):
    shutil.rmtree("root/submission", ignore_errors=True)
    Path("root/submission").mkdir()
    for file in files:
        shutil.copy(file, "root/submission")
    assignment = {"total_points": "25.0", "due_date": "2027-03-01T23:00:00.000000-07:00"}
    metadata = {"created_at": uploaded, "assignment": assignment, "users": [user]}
    write("root/submission_metadata.json", json.dumps(metadata))
    script("run_autograder")
    return json.loads(Path("root/results/results.json").read_text())


def shown(results):
    return "\n".join(test["output"] for test in results["tests"] if test["visibility"] == "visible")


@pytest.mark.slow
def test_the_package_grades_a_teachers_own_lesson():
    author()
    shutil.move("mine", write("hw/a.yaml", "format: 1\nid: hw\nlesson: ./mine/demo\n").removesuffix("a.yaml"))
    write("roster.csv", "id,email\n0017,lin@example.edu\n0018,kim@example.edu\n")
    run("start", "hw/a.yaml", "--learner", "17", "--record", "a.cast", lines=[*SOLUTION[:5], "skip", "", ""])
    unpack("--roster", "roster.csv", "--visibility", "after_due_date")
    shutil.rmtree("hw")

    for user in [{"sid": "0017", "email": "other@example.org"}, {"sid": None, "email": "Lin@example.edu"}]:
        results = submit(["a.cast"], **user)
        assert (results["score"], results["visibility"]) == (15, "after_due_date")
    assert (results["extra_data"]["percent"], results["extra_data"]["credit"]) == (60, 60)
    assert "hidden" not in {test["visibility"] for test in results["tests"]}
    assert "viewed the" in str(results["extra_data"]["remarks"]) and "viewed the" not in str(results["tests"])
    assert "late" not in results["extra_data"]["flags"]
    for own, is_late in [({}, True), ({"due_date": "2027-03-03T00:00:00.000000Z"}, False)]:
        results = submit(["a.cast"], "2027-03-01T22:00:01.000000-08:00", sid="17", assignment=own)
        assert (results["score"], "late" in results["extra_data"]["flags"]) == (15, is_late)

    results = submit(["a.cast"], sid="0018", email="kim@example.edu")
    assert {results["score"], *(test["score"] for test in results["tests"])} == {0}
    assert "handed in by 0018, but recorded by 17" in results["extra_data"]["remarks"]
    assert "for your own student ID" in shown(results) and "17" not in str(results["tests"])
    assert submit(["a.cast"])["score"] == 0

    for files in [], [write("notes.txt", "hello")]:
        results = submit(files, sid="0017")
        assert results["score"] == 0 and "no transcript was uploaded" in shown(results)
    Path("root/source/bin/kubestep").write_text("exit 1")
    assert "autograder failed" in submit(["a.cast"], sid="0017")["output"]


@pytest.mark.slow
def test_the_package_carries_the_class_roster_and_time_zone():
    write("hw/a.yaml", "format: 1\nid: hw\nquiz: {topics: [which-tag], count: 1}\n")
    run("start", "hw/a.yaml", "--learner", "17", "--record", "a.cast", lines=["latest"])
    due = datetime.now(ZoneInfo("Pacific/Kiritimati")) - timedelta(days=2, hours=1)
    write("hw/a.yaml", Path("hw/a.yaml").read_text() + f"due: {due:%Y-%m-%d %H:%M}\nlatePenalty: 20\n")
    write("hw/class-time-zone.txt", "Pacific/Kiritimati")
    write("hw/class-roster.csv", "id,email,extra days\n17,lin@example.edu,1\n")
    unpack("--points", 10)
    assert Path("root/source/share/zoneinfo/Pacific/Kiritimati").is_file()
    results = submit(["a.cast"], uploaded=None, email="lin@example.edu")
    assert results["score"] == 6 and "40% off" in results["tests"][-1]["output"]


def test_bad_options_write_nothing():
    write("a.yaml", "format: 1\nid: hw\nlesson: selectors\n")
    for words in ["--points", 0], ["--output", "a.yaml"], ["--roster", write("empty.csv", "")]:
        assert run("autograder", "a.yaml", *words).returncode == 2
    assert not list(Path().glob("*.zip*"))
