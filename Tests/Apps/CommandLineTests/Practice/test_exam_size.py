"""Exams draw mostly exam-sized tasks, and keep diagnoses out of their titles."""

import json

import pytest
import yaml
from support import ROOT, read, repeats, run


@pytest.mark.slow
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


def sit(topic):
    return json.loads(run("exam", "--topic", topic, "--learner", "ana", "--json", lines=["submit"]).stdout)


@pytest.mark.slow
def test_a_sitting_counts_its_new_tasks_and_changes_the_values_of_the_others():
    first, second = sit("cka"), sit("cka")
    new = {task["id"] for task in second["tasks"]} - {task["id"] for task in first["tasks"]}
    assert (first["newTasks"], second["newTasks"]) == (16, len(new))
    assert 0 < len(new) < 16 and first["seed"] != second["seed"]
    assert f"New tasks: {len(new)} of 16." in run("exam", "--result", "last", "--learner", "ana").stdout


def test_a_named_task_gets_other_values_the_second_time():
    assert sit("liveness")["seed"] != sit("liveness")["seed"]
