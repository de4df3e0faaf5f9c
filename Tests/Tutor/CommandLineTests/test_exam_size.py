"""Exams draw mostly exam-sized tasks, and keep diagnoses out of their titles."""

import json

import pytest
import yaml
from support import ROOT, read, repeats, run


@pytest.mark.parametrize("exam", repeats("cka", "ckad"))
def test_most_of_a_draw_is_exam_sized(exam):
    files = [*ROOT.glob("lessons/exam/*.yaml"), *ROOT.glob("lessons/*/tasks.yaml")]
    full = {task["id"] for file in files for task in yaml.safe_load(file.read_text())["tasks"] if task.get("full")}
    assert len(full) >= 25
    draws = set()
    for seed in range(3):
        run("exam", "--topic", exam, "--seed", seed, "--record", f"{seed}.cast", lines=["quit"])
        chosen = frozenset(read(f"{seed}.cast").start["setup"]["chosen"])
        assert len(chosen) == 16 and len(chosen & full) > 8
        draws.add(chosen)
    assert len(draws) == 3


def test_a_title_appears_only_in_the_report():
    [task] = json.loads(run("exam", "--list", "--json", "--topic", "runtime-down").stdout)["tasks"]
    title = task["title"]["en"]
    assert title not in run("exam", "--topic", "runtime-down", lines=["tasks", "quit"]).stdout.split("1. ")[0]
    assert f"1. {title}: 0 of" in run("exam", "--topic", "runtime-down", lines=["submit"]).stdout
