"""Lessons come in parts whose minutes are computed, and can be studied from any step."""

import json
import re
from pathlib import Path

import pytest
from sample_inputs import LESSONS, sample_inputs
from support import MINE, SOLUTION, author, edit_yaml, grade, run, start_pod, verdict
from web_client import Refused, Web, text

LESSON = "mine/demo/lesson.yaml"


def split(*parts):
    def change(lesson):
        lesson.pop("minutes", None)
        lesson["parts"] = [
            {"title": {"en": f"At {start}", "zh-Hans": f"从 {start} 开始"}, "start": start, "minutes": minutes}
            for start, minutes in parts
        ]

    edit_yaml(LESSON, change)


def listed(*words):
    return json.loads(run("lessons", "--json", *words).stdout)["lessons"]


def test_a_lesson_without_parts_is_one_part():
    author()
    assert listed(*MINE)[0]["parts"] == [{"title": {"en": "Demo", "zh-Hans": "演示"}, "minutes": 1}]
    assert "Part 1" not in run("learn", "demo", *MINE, lines=SOLUTION).stdout


def test_a_part_has_a_heading_and_an_ending_and_costs_no_input():
    author()
    split(("intro", 1), ("ask", 2))
    assert listed(*MINE)[0]["minutes"] == 3
    result = run("learn", "demo", *MINE, lines=SOLUTION)
    assert result.returncode == 0
    assert re.findall(r"Part \d of 2.*|end of part \d|demo  \d", result.stdout) == [
        "Part 1 of 2: At intro (1 min)", "demo  1", "demo  2", "end of part 1",
        "Part 2 of 2: At ask (2 min)", "demo  3", "demo  4", "demo  5",
    ]
    assert "第 1 部分到此结束" in run("learn", "demo", *MINE, "--lang", "zh-Hans", lines=SOLUTION).stdout


@pytest.mark.slow
def test_check_computes_minutes_from_words_and_inputs():
    # Two steps of 1,500 words take 20 minutes to read. Three inputs and the tutor's words add one, as does the task.
    author(prose="word " * 1500)
    split(("intro", 5), ("ask", 33))
    output = run("check", "demo", *MINE).stdout
    assert "part 1 takes about 22 minutes, not 5" in output and "part 2" not in output
    strict = run("check", "demo", "--strict", *MINE)
    assert strict.returncode == 1 and "part 2 takes about 33 minutes; the limit is 20" in strict.stdout
    assert re.search(r"(?m)^warn .*22 minutes, not 5", strict.stdout)
    # 1,000 more characters take five minutes to type.
    edit_yaml(LESSON, lambda lesson: lesson["steps"][1].update(solution=start_pod("one") + " --env=A=" + "a" * 991))
    assert "part 1 takes about 27 minutes" in run("check", "demo", "--quick", *MINE).stdout


@pytest.mark.parametrize("starts", [["one"], ["intro", "intro"], ["intro", "two", "ask"], ["intro", "nowhere"]])
def test_parts_start_at_steps_in_order(starts):
    author()
    split(*[(start, 1) for start in starts])
    result = run("learn", "demo", *MINE)
    assert result.returncode == 3 and re.search(r"lesson.yaml:\d+.*later steps in order", result.stderr, re.S)


def test_a_walk_can_start_without_enter():
    author("intro aside summary")
    walk = {"id": "aside", "kind": "walk", "run": start_pod("a"), "claims": [{"object": "pod/a", "exists": False}]}
    walk["pauses"] = [{"id": "bound", "event": {"change": "bound"}}]
    for name in ["en", "zh-Hans"]:
        page = Path(f"mine/demo/{name}.md")
        page.write_text(page.read_text().replace("## summary", "### pause bound\nIt has a node.\n## summary"))
    for autostart in [False, True]:
        edit_yaml(LESSON, lambda lesson, on=autostart: lesson["steps"].__setitem__(1, {**walk, "autostart": on}))
        assert ("It has a node." in run("learn", "demo", *MINE, lines=[""]).stdout) == autostart
        assert run("check", "demo", *MINE).returncode == 0


def test_the_built_in_parts_fit_a_sitting():
    lessons = listed()
    assert sorted(lesson["id"] for lesson in lessons) == LESSONS
    for lesson in lessons:
        minutes = [part["minutes"] for part in lesson["parts"]]
        assert max(minutes) <= 20 and sum(minutes) == lesson["minutes"]
    # Each step ends with an Enter. Few others remain.
    enters = sum(sample_inputs(lesson).count("") for lesson in LESSONS)
    assert enters < 1.2 * sum(lesson["steps"] for lesson in lessons)


@pytest.mark.parametrize("step", ["two", "4"])
def test_studying_a_step_leaves_progress_alone(step):
    author()
    lines = ["kubectl get pod one", start_pod("two"), "", ""]
    result = run("learn", "demo", *MINE, "--step", step, "--learner", "a", "--record", "a.cast", lines=lines)
    assert result.stdout.startswith("── demo  4/5") and re.search(r"one +1/1 +Running", result.stdout)
    assert "your progress is unchanged" in " ".join(result.stdout.split())
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", 4, 10, False)
    with Web(*MINE, "--learner", "a") as web:
        assert "demo 1/5" in web.post("open", session="lesson/demo")["prompt"]


def test_an_unknown_step_lists_the_steps():
    author()
    for step in ["nowhere", "0", "6", "../x"]:
        result = run("learn", "demo", *MINE, f"--step={step}")
        assert result.returncode == 2 and "intro" in result.stderr


def test_the_page_studies_a_step_apart_from_the_lesson():
    author()
    with Web(*MINE) as web:
        assert "Solved" in text(web.type("lesson/demo@two", start_pod("two"))["turns"][-1])
        assert "demo 1/5" in web.post("open", session="lesson/demo")["prompt"]
        for key in ["lesson/demo@nowhere", "lesson/demo@../../x", "lesson/demo@4"]:
            with pytest.raises(Refused):
                web.post("open", session=key)


def test_resuming_after_a_part_names_the_next():
    author()
    split(("intro", 1), ("ask", 2))
    run("learn", "demo", *MINE, "--learner", "a", lines=SOLUTION[:2])
    with Web(*MINE, "--learner", "a") as web:
        assert "start part 2" in text(web.post("open", session="lesson/demo")["turns"][-1])
