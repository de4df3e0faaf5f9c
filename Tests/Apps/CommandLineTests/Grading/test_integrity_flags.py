"""The flags for inputs that were piped or copied, and the honest students who must not get them."""

import json
from pathlib import Path

import pytest
import yaml
from support import MINE, ROOT, SOLUTION, author, grade, learn, read, remarks, run, start_pod, write

SUSPICIOUS = {"fast", "similar", "published-inputs", "reference-solutions", "duplicate"}


def flags(row):
    return set(remarks(row)) & SUSPICIOUS


def pace(path, wait=lambda line: 1500 + 120 * len(line)):
    """Gives each input the time at the prompt that `wait` returns, in milliseconds."""
    cast, clock = read(path), 0
    for record in cast.lines:
        record["asked"] = clock
        record["time"] = clock = clock + wait(record["line"])
    return write(path, cast.sealed())


def selectors(lines, learner="s1"):
    run("learn", "selectors", "--learner", learner, "--record", f"{learner}.cast", lines=lines)
    return f"{learner}.cast"


def published():
    return read(ROOT / "transcripts/selectors.en.cast").inputs


def test_piped_inputs_are_flagged_with_evidence_and_still_pass():
    author()
    [row] = grade(learn(), *MINE)
    assert row["passed"] and flags(row) == {"fast"}
    assert "for 3 of 3 steps, starting at input 2" in remarks(row)["fast"]


@pytest.mark.parametrize("wait", [lambda line: 400 + 70 * len(line), lambda line: 1200 if line else 30])
def test_quick_typists_and_pasted_commands_are_not_flagged(wait):
    author()
    assert flags(grade(pace(learn(), wait), *MINE)[0]) == set()


def test_a_pasted_block_is_not_flagged():
    author()
    block = ["kubectl get pods", *(f"kubectl create configmap c{n}" for n in range(20)), start_pod("one")]
    path = learn(["", *block, *SOLUTION[2:]])
    assert flags(grade(pace(path, lambda line: 0 if line in block[1:] else 2000), *MINE)[0]) == set()


@pytest.mark.slow
def test_the_published_inputs_are_recognized_when_typed_slowly_and_disguised():
    lines = [line.replace("kubectl ", "kubectl   ", 1).replace("'", '"') for line in published()]
    lines[3:3] = ["ls", "kubectl get pods -o wide"]
    [row] = grade(pace(selectors(lines)))
    assert flags(row) == {"published-inputs"} and "selectors.en.cast" in remarks(row)["published-inputs"]


@pytest.mark.slow
def test_the_obvious_solution_is_not_a_copy():
    steps = yaml.safe_load((ROOT / "lessons/05-selectors/lesson.yaml").read_text())["steps"]
    solutions = {step["id"]: step["solution"] for step in steps if "solution" in step}
    lines = []
    for record in read(ROOT / "transcripts/selectors.en.cast").lines:
        if record["step"] not in solutions:
            lines += [record["line"]] * (record["line"] != "hint")
        elif solution := solutions[record["step"]]:
            lines += [*([solution] if isinstance(solution, str) else solution), ""]
            solutions[record["step"]] = None
    # Two people do not type at the same times to the millisecond, which would be a duplicate.
    rows = grade(pace(selectors(lines, "s1")), pace(selectors(lines, "s2"), lambda line: 1700 + 110 * len(line)))
    assert [(row["passed"], flags(row)) for row in rows] == [(True, set())] * 2


def test_extra_commands_do_not_hide_a_copy_of_a_classmate():
    author()
    mistakes = ["kubctl get pods", "kubectl get pdos"]
    runs = [[*mistakes, *SOLUTION], ["ls", *mistakes, "kubectl get nodes", *SOLUTION], [mistakes[1], *SOLUTION]]
    for number, lines in enumerate(runs):
        pace(learn(lines, "--learner", f"s{number}", path=f"{number}.cast"))
    rows = grade("0.cast", "1.cast", "2.cast", *MINE)
    assert [flags(row) for row in rows] == [{"similar"}, {"similar"}, set()]
    assert "near copy of 0.cast" in remarks(rows[1])["similar"] and "pdos" in remarks(rows[1])["similar"]
    assert "inputs" not in rows[0]


@pytest.mark.slow
def test_an_extra_line_does_not_hide_the_reference_solutions():
    words = ["exam", "--topic", "workloads", "--tasks", 4, "--seed", 3]
    run(*words, "--solve", "--record", "solved.cast")
    run(*words, "--record", "a.cast", lines=["tasks", "kubectl get pods", *read("solved.cast").inputs])
    assert flags(grade("a.cast")[0]) == {"reference-solutions", "fast"}
    assert "reference-solutions" in run("grade", "a.cast", "solved.cast").stdout.split("To review")[1]


@pytest.mark.parametrize("position", [-1, None])
def test_output_after_the_end_record_is_a_modification(position):
    author()
    rows = Path(learn()).read_text().splitlines()
    rows.insert(position or len(rows), json.dumps([0.1, "o", "10/10, passed\r\n"]))
    [row] = grade(write("b.cast", "\n".join(rows) + "\n"), *MINE)
    assert (row["status"], row["changedAt"]) == ("modified", len(rows) + (position or 0))
