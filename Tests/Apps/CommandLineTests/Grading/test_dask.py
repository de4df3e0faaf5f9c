"""Runs the Dask example against a scheduler and two worker processes on loopback."""

import json
import os
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from support import SOLUTION, author, read, write
from support import run as kubestep

HERE = Path(__file__).resolve().parents[1]
EXAMPLE = HERE.parents[2] / "transcripts/grade_with_dask.py"
HAND_INS = HERE / "Releases/0.4.0/hand-ins"
KUBESTEP = Path(os.environ["KUBESTEP"]).resolve()


def run(*command: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, encoding="utf-8", timeout=300, check=False)


def run_example(scheduler: str, *options: str | Path) -> subprocess.CompletedProcess[str]:
    return run(sys.executable, EXAMPLE, scheduler, HAND_INS, "--kubestep", KUBESTEP, "--batch-size", "2", *options)


def assert_matches_local_grading(scheduler: str, *options: str | Path) -> None:
    expected = json.loads(run(KUBESTEP, "grade", HAND_INS, "--format", "json", *options).stdout)
    result = run_example(scheduler, *options)
    assert result.returncode == 0, result.stderr
    rows = [json.loads(line) for line in result.stdout.splitlines()]
    assert [(row["id"], row["status"], row.get("score")) for row in rows] == [
        (Path(row["file"]).name, row["status"], row.get("score")) for row in expected
    ]


@pytest.mark.full
def test_matches_local_grading(scheduler: str) -> None:
    assert_matches_local_grading(scheduler)


@pytest.mark.full
def test_sends_the_assignment_to_workers(scheduler: str, tmp_path: Path) -> None:
    assignment = tmp_path / "assignment.yaml"
    assignment.write_text("format: 1\nid: week-1\nlesson: selectors\n")
    assert_matches_local_grading(scheduler, "--assignment", assignment)


@pytest.mark.slow
def test_sends_the_lesson_folder_and_the_time_zone(scheduler: str, monkeypatch: pytest.MonkeyPatch) -> None:
    author()
    write("week/a.yaml", "format: 1\nid: hw\nlesson: ../mine/demo\ndue: 2026-03-01\n")
    kubestep("start", "week/a.yaml", "--learner", "s1", "--record", "a.cast", lines=SOLUTION)
    cast = read("a.cast")
    cast.move_to(1_772_395_200)  # 2026-03-01T20:00:00Z
    write("class/a.cast", cast.sealed())
    monkeypatch.setenv("TZ", "Asia/Shanghai")
    result = run(sys.executable, EXAMPLE, scheduler, "class", "--kubestep", KUBESTEP, "--assignment", "week/a.yaml")
    assert result.returncode == 0, result.stderr
    row = json.loads(result.stdout)
    assert (row["passed"], [remark["code"] for remark in row["remarks"]]) == (True, ["fast", "late"])


def test_fails_when_the_grader_returns_no_rows(scheduler: str, tmp_path: Path) -> None:
    assignment = tmp_path / "assignment.yaml"
    assignment.write_text("not an assignment\n")
    result = run_example(scheduler, "--assignment", assignment)
    assert (result.returncode, result.stdout) == (2, "")
    assert "kubestep exited with status" in result.stderr


def test_finds_what_grade_finds(scheduler: str) -> None:
    author()
    write("a.yaml", "format: 1\nid: hw\nlesson: mine/demo\n")
    write("roster.csv", "id,name\ns1,Ann Lee\ns2,Bo Kim\ns3,Cy Wu\ns4,Di Ng\n")
    for name in "s1", "s2":
        kubestep("start", "a.yaml", "--learner", name, "--record", f"{name}.cast", lines=SOLUTION)
    write("class/Cy Wu_3_assignsubmission_file/empty.cast", "")
    write("class/.DS_Store", "x")
    Path("s1.cast").rename("class/renamed.txt")
    with zipfile.ZipFile("class/more.zip", "w") as archive:
        archive.write("s2.cast")
    options = ("--assignment", "a.yaml", "--roster", "roster.csv")
    expected = json.loads(run(KUBESTEP, "grade", "class", "--format", "json", *options).stdout)
    for exit_code in 0, 2:
        result = run(sys.executable, EXAMPLE, scheduler, "class", "--kubestep", KUBESTEP, *options)
        assert result.returncode == exit_code, result.stderr
        rows = [json.loads(line) for line in result.stdout.splitlines()]
        assert [row["student"] for row in rows] == ["s3", "s2", "s1", "s4"]
        assert [(row["status"], row["grade"]) for row in rows] == [(row["status"], row["grade"]) for row in expected]
        write("class/work.pdf", "%PDF")
    assert "work.pdf: skipped" in result.stderr
