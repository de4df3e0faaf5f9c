"""Every subcommand, including the hidden ones, does a small job to its end."""

import re
import shutil

import pytest
from support import RELEASES, ROOT, run
from web_client import Web

SAMPLE = ROOT / "transcripts/selectors.en.cast"
ASSIGNMENT = ROOT / "transcripts/assignment.yaml"
# The arguments, the exit code, and a pattern for the output. Sessions get no input.
JOBS = {
    "archive": (["--check"], 0, ""),
    "autograder": ([ASSIGNMENT, "--output", "autograder.zip"], 0, "autograder.zip"),
    "bench": (["--small"], 0, "peak memory"),
    "check": (["selectors"], 0, "ok    selectors"),
    "exam": (["--tasks", 1, "--seed", 1, "--solve"], 0, "100%"),
    "fuzz": (["--runs", 2, "--seeds", ROOT / "Tests/Fixtures/lines.txt"], 0, "0 findings"),
    "grade": ([SAMPLE], 0, "verdict: passed; verified"),
    "integrity": (["--runs", 50, "--transcripts", "."], 0, r"50 changes of \d\d recordings.*\n0 changed a grade"),
    "interview": (["--count", 1, "--seed", 1], 0, "1/1"),
    "learn": (["selectors"], 1, "1/18"),
    "lessons": ([], 0, "selectors"),
    "new": (["lesson", "mine"], 0, "mine"),
    "oracle": ([ROOT / "Tests/Development/OracleTests/Fixtures"], 0, r"\d+ of \d+"),
    "play": ([SAMPLE, "--speed", 0], 0, "Lesson complete"),
    "progress": ([], 0, "kubestep learn docker-and-kubernetes"),
    "quiz": (["--count", 1, "--seed", 1], 1, "1/1"),
    "reference": ([], 0, "kubestep learn"),
    "review": ([], 0, "due"),
    "sandbox": (["-c", "kubectl get nodes"], 0, "Ready"),
    "schema": (["lesson"], 0, "json-schema"),
    "start": ([ASSIGNMENT, "--learner", "s01"], 1, "1/18"),
    "transcript": (["convert", SAMPLE, "--to", "text"], 0, "Lesson complete"),
    "worlds": ([], 0, "default"),
}


def test_every_subcommand_has_a_job():
    sources = [ROOT / "Sources/Apps/CLI", ROOT / "Sources/Development/DevTools"]
    text = "".join(path.read_text() for folder in sources for path in folder.rglob("*.swift"))
    names = set(re.findall(r'commandName: "([\w-]+)"', text)) - {"kubestep", "kubestep-dev", "lesson"}
    # The browser tests run `preview` and `site`.
    assert names == {*JOBS, "gradebook", "web", "preview", "site"}


@pytest.mark.full
@pytest.mark.parametrize("name", JOBS)
def test_job(name):
    words, status, pattern = JOBS[name]
    result = run(name, *words)
    assert result.returncode == status, result.stderr
    assert re.search(pattern, result.stdout + result.stderr)


@pytest.mark.slow
def test_gradebook():
    result = run("gradebook", shutil.copytree(RELEASES / "0.7.0/class", "class"))
    assert result.returncode == 0 and re.match(r"STUDENT .* TOTAL\n\S+ .* \d", result.stdout)


def test_web():
    with Web() as web:
        assert web.fetch("GET", "").status == 200
