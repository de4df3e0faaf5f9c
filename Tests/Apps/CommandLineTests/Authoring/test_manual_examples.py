"""The first example on each reference page for authors passes `check` without a warning."""

import json
import re
from pathlib import Path

import yaml
from support import ROOT, run, write


def first_example(page: str, language: str = "yaml") -> str:
    text: str = (ROOT / "docs/reference" / page).read_text()
    return re.findall(rf"(?ms)^```{language}\n(.*?)^```$", text)[0]


def write_lesson() -> None:
    write("scaling/lesson.yaml", first_example("lesson-files.md"))
    write("scaling/en.md", first_example("lesson-files.md", "markdown"))


def clean_report(folder: str) -> str:
    """The output of `check`, which must have nothing but successes and computed answers."""
    result = run("check", folder, "--warnings-as-errors")
    assert result.returncode == 0, result.stdout + result.stderr
    assert [line for line in result.stdout.splitlines() if not line.startswith(("ok ", "key "))] == []
    return result.stdout


def test_lesson_files() -> None:
    write_lesson()
    assert "scaling: 1 steps" in clean_report("scaling")


def test_checks() -> None:
    write_lesson()
    lesson: dict[str, object] = yaml.safe_load(Path("scaling/lesson.yaml").read_text())
    lesson["steps"] = yaml.safe_load(first_example("checks.md"))["steps"]
    write("scaling/lesson.yaml", json.dumps(lesson))
    assert "scaling: 1 steps" in clean_report("scaling")


def test_practice_files() -> None:
    write_lesson()
    write("scaling/questions.yaml", first_example("practice-files.md"))
    assert "practice: 1 questions" in clean_report("scaling")


def test_scenarios() -> None:
    step: dict[str, str] = {"title": "Fetch", "text": "fetch.md", "verify": "verify.sh"}
    write("shop/index.json", json.dumps({"title": "Shop", "details": {"steps": [step]}}))
    write("shop/fetch.md", "`docker pull myschool/shop && git clone https://github.com/myschool/labs`{{exec}}\n")
    write("shop/verify.sh", "docker image inspect myschool/shop && test -f labs/task.txt\n")
    write("shop/stand-in/Dockerfile", "FROM nginx:1.27\n")
    write("shop/labs/task.txt", "Run the shop.\n")
    write("shop/kubestep.yaml", first_example("scenarios.md"))
    assert "works" in clean_report("shop")
