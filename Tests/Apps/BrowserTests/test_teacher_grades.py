"""Grades, decisions and exports on the teacher's page."""
# ruff: noqa: F811

import json
import re

import pytest
from playwright.sync_api import expect
from test_teacher import JOB_TIMEOUT, confirm, download, downloaded, enter_grade, press, record, upload
from test_teacher_page import GRADE, GRADED, MARKUP, file, url, work  # noqa: F401
from web_servers import ROOT

OVERDUE = "format: 1\nid: homework\nquiz: {topics: [which-tag], count: 1}\ndue: 2001-03-01 18:00 +00:00\n"
GRADES = "?assignment=homework#grades"
TAGS = {
    "format": 1,
    "id": "tags",
    "version": 1,
    "title": {"en": "Tags"},
    "minutes": 1,
    "world": {"nodes": 1},
    "steps": [{"id": "tag", "kind": "question", "form": "choice", "points": 1, "answer": {"known": "b"}}],
}


@pytest.mark.slow
def test_grades_are_decided_in_bulk_changed_and_undone(kubestep, page, url, file):
    file.write_text(OVERDUE + "decisions: [{learner: nobody, percent: 5}]\n")
    file.with_name("class-roster.csv").write_text(f"id,name\ns01,{MARKUP}\ns02,Bo\ns03,Cy\n")
    work(kubestep, file, "s01", ["latest"])
    page.goto(url + GRADES)
    grades = page.locator("#records .badge")
    expect(grades).to_have_text(["Held", "Missing", "Missing"], timeout=JOB_TIMEOUT)
    page.set_input_files("[type=file]", ROOT / "transcripts/worksheet.csv")
    assert download(page, "Download the grades") == {}

    press(page, "Select held")
    press(page, "Decide 1 selected")
    page.get_by_label("Accept the work").check()
    expect(page.get_by_label("Results")).to_contain_text(re.compile(re.escape(MARKUP) + ".*late.*100%"))
    confirm(page, "Save")
    press(page, "Select missing")
    press(page, "Decide 2 selected")
    enter_grade(page, "10", comment=MARKUP)
    assert download(page, "Download the grades") == {"s01": "100.00", "s02": "10.00", "s03": "10.00"}

    page.reload()
    press(page, "Change: s01")
    page.get_by_label("Comment").fill("Accepted this once.")
    confirm(page, "Save")
    press(page, "Change: s02")
    enter_grade(page, "47.25")
    press(page, "Undo: s03")
    expect(page.get_by_label("Grades that change")).to_have_text(re.compile("s03.*10% → missing"))
    confirm(page, "Undo")
    expect(grades).to_have_text(["100%", "47.25%", "Missing"])
    expect(page.locator(".grade-comment bdi")).to_have_text(["Accepted this once.", MARKUP, MARKUP])
    press(page, "Remove: nobody")
    confirm(page, "Undo")
    expect(page.locator("#unmatched")).to_have_count(0)
    assert "nobody" not in file.read_text() and page.locator("img").count() == 0


@pytest.mark.slow
def test_a_wrong_key_is_credited_and_retaught(kubestep, page, url, file):
    # The server builds a lesson's page at low priority, so a long lesson would wait for the other tests.
    lesson = file.parents[1] / "tags"
    lesson.mkdir()
    (lesson / "lesson.yaml").write_text(json.dumps(TAGS))
    (lesson / "en.md").write_text("# Tags\n## tag: The default tag\nWhich is it?\n\na. stable\nb. latest\n")
    file.write_text("format: 1\nid: homework\nlesson: ../tags\ndue: 2001-03-01 18:00 +00:00\nlatePenalty: 0\n")
    file.with_name("class-roster.csv").write_text("id\ns01\ns02\n")
    work(kubestep, file, "s01", ["a", "skip", "", ""])
    page.goto(url + GRADES)
    grades = page.locator("#records .badge")
    expect(grades).to_have_text(["0%", "Missing"], timeout=JOB_TIMEOUT)
    press(page, "Decide: s02")
    page.get_by_label("Excuse from this assignment").check()
    confirm(page, "Save")
    press(page, "Steps")
    page.get_by_role("button", name="Give full credit").click()
    expect(page.get_by_label("Grades that change")).to_have_text(re.compile("^s01.*0% → 100%$"))
    confirm(page, "Give full credit")
    press(page, "Grades")
    expect(grades).to_have_text(["100%", "Excused"])

    page.goto(url + "#reteach")
    expect(page.locator("#reteach tbody tr")).to_contain_text(re.compile("0 of 1.*stable"), timeout=JOB_TIMEOUT)
    link = page.locator("#reteach a")
    step = link.inner_text().split(" › ")[1]
    page.goto(url + link.get_attribute("href"), timeout=JOB_TIMEOUT)
    expect(page.get_by_role("heading", level=2).last).to_contain_text(step)
    expect(page.locator("body")).not_to_contain_text("s01")


@pytest.mark.slow
def test_a_decision_is_refused_if_the_work_changed_behind_its_dialog(kubestep, page, url, file):
    file.write_text(OVERDUE)
    file.with_name("class-roster.csv").write_text("id\ns01\n")
    page.goto(url + GRADES)
    press(page, "Decide: s01")
    page.get_by_label("Record as missing").check()
    page.get_by_label("Comment").fill("See me.")
    work(kubestep, file, "s01", ["latest"])
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(record(page, "s01")).to_contain_text("Held", timeout=JOB_TIMEOUT)
    press(page, "Save")
    expect(page.locator("dialog .record")).to_contain_text("late")
    assert file.read_text() == OVERDUE
    enter_grade(page, "80")
    expect(record(page, "s01")).to_contain_text(re.compile("80%.*See me"))


@pytest.mark.slow
def test_the_teacher_chooses_a_canvas_column_and_what_to_replace(kubestep, page, url, file):
    file.write_text(OVERDUE + "decisions: [{learner: s01, percent: 70}, {learner: s02, percent: 80}]\n")
    work(kubestep, file, "s01", ["skip"])
    page.goto(url + GRADES)
    upload(page, "not,a\nwork,sheet\n")
    expect(page.locator("#worksheet").get_by_role("alert")).to_contain_text("a.csv", timeout=JOB_TIMEOUT)
    upload(page, "Student,ID,SIS Login ID,Lab (8),Essay (9)\nPoints Possible,,,5,10\nOne,101,s01,,0\nTwo,102,s02,,3\n")
    expect(page.locator("#worksheet").get_by_role("alert")).to_contain_text("homework", timeout=JOB_TIMEOUT)
    press(page, "Essay (9)")
    expect(page.locator("#worksheet .warning")).to_contain_text("zeros: 1, others: 1", timeout=JOB_TIMEOUT)
    for choice, cells in {"Replace zeros": [7, 3], "Replace all grades": [7, 8]}.items():
        press(page, choice)
        assert [float(line["Essay (9)"]) for line in downloaded(page, "Download the grades")[1:]] == cells


@pytest.mark.usefixtures("routing")
def test_the_gradebook_waits_for_grading_and_then_stops_polling(page, url):
    assignments = [{"id": f"a{number}", "title": MARKUP} for number in range(10)]
    grades = {assignment["id"]: GRADE for assignment in assignments}
    students = [{"id": f"s{number}", "name": MARKUP, "grades": grades, "total": 500} for number in range(12)]
    book = {"assignments": assignments, "students": students, "maximum": 1000}
    grading, actions = {**GRADED, "done": 4, "failed": 1}, []
    page.route("**/api/gradebook", lambda route: route.fulfill(json={**book, "grading": grading}))
    page.on("request", lambda request: actions.append(request.url.rpartition("/")[2]))
    page.clock.install()
    page.set_viewport_size({"width": 390, "height": 800})
    page.goto(url + "#gradebook")
    press(page, "Retry")
    expect(page.locator(".teacher-status")).to_contain_text("Retrying")
    press(page, "Download CSV")
    expect(page.locator("main").get_by_role("status")).to_contain_text("4 of 9. Your file")
    assert "regrade" in actions and "export" not in actions
    with page.expect_download():
        grading.update(GRADED)
        page.clock.fast_forward(2000)

    actions.clear()
    page.clock.fast_forward(60_000)
    page.locator('.teacher-gradebook [tabindex="0"]').focus()
    for key in ("ArrowDown", "ArrowRight", "ArrowRight", "Enter"):
        page.keyboard.press(key)
    expect(page.get_by_role("dialog")).to_contain_text(f"{MARKUP} (s1)a2")
    assert "gradebook" not in actions
    assert page.evaluate("document.documentElement.scrollWidth") == 390 and page.locator("img").count() == 0


@pytest.mark.slow
def test_similar_runs_are_compared_and_hold_no_grade(kubestep, page, url, file):
    lines = ["kubectl get nodes", "kubectl get ns", "kubectl version", f"echo '{MARKUP}'", "kubectl gte pods"]
    lines.append("kubectl run web --image=nginx")
    task = {"id": "pod", "kind": "task", "points": 1, "checks": [{"object": "pod/web"}], "solution": lines[-1:]}
    lesson = {"format": 1, "id": "demo", "version": 1, "title": "Demo", "minutes": 1, "world": {"nodes": 1}}
    folder = file.with_name("demo")
    folder.mkdir()
    (folder / "lesson.yaml").write_text(json.dumps({**lesson, "steps": [task]}))
    # Commands that the lesson suggests are no evidence of a copy.
    (folder / "en.md").write_text("# Demo\n## pod: A Pod\n" + "".join(f"Try `{line}`.\n\n" for line in lines[:4]))
    file.write_text("format: 1\nid: homework\nlesson: ./demo\n")
    for name in ("s01", "s02"):
        work(kubestep, file, name, [*lines, ""])
    page.goto(url + GRADES)
    expect(page.get_by_role("navigation")).to_contain_text("Similar runs (1)", timeout=JOB_TIMEOUT)
    expect(page.locator("#records .badge")).to_have_text(["100%", "100%"])
    press(page, "Similar runs (1)")
    page.get_by_role("link", name="Compare").click()
    expect(page.locator("main")).to_contain_text(re.compile("(s01 finished first|the same time).*holds no grade"))
    expect(page.locator("#mistakes li")).to_have_text(["kubectl gte pods"])
    expect(page.locator(".match td:last-child code")).to_contain_text(lines)
    expect(page.get_by_role("link", name="Replay attempt 1")).to_have_count(2)
