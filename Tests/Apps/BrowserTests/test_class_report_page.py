"""The index page of `grade --format html`."""

import subprocess

import pytest
from playwright.sync_api import expect

MARKUP = "</script><img src=x onerror=alert(1)>"
OPENING = ["", "answer 2", ""]
TASK = "kubectl label pods -l 'env,env!=prod' backup=off"
SESSIONS = {
    "s17": [*OPENING, "hint", TASK, *OPENING, "kubectl label pods -l 'env in (prod,qa)' tier=gold"],
    "s19": [*OPENING, "solution", "yes", TASK],
    "s22": OPENING,
    "s28": ["objective"],
}


@pytest.fixture(scope="module")
def report(kubestep, tmp_path_factory):
    """A class with short sessions of one lesson, a quiz, and an edited, an unreadable and a missing transcript."""
    folder = tmp_path_factory.mktemp("report")

    def run(*words, lines=()):
        text = "".join(line + "\n" for line in lines)
        return subprocess.run([kubestep, *words], cwd=folder, input=text, text=True, capture_output=True, check=False)

    for learner, lines in SESSIONS.items():
        run("learn", "selectors", "--seed", "1", "--learner", learner, "--record", f"{learner}.cast", lines=lines)
    run("quiz", "selectors", "--count", "1", "--seed", "1", "--learner", "zed", "--record", "quiz.cast", lines=["skip"])
    edited = folder / "s28.cast"
    edited.write_text(edited.read_text().replace("colleague", "friend"))
    (folder / "broken.cast").write_text("nothing\n")
    (folder / "roster.csv").write_text(f"id,name\ns17,Ann\ns19,{MARKUP}\ns22,张三\ns28,Dee\ns99,Eve\n")
    assert run("grade", ".", "--roster", "roster.csv", "--format", "html", "--output", "out").returncode == 4
    return (folder / "out/index.html").as_uri()


def students(page, section="#students"):
    names = page.locator(f"{section} tbody tr:visible bdi").all_inner_texts()
    return [name.split()[0] for name in names]


@pytest.mark.slow
def test_sorting_and_filtering_by_keyboard_also_order_the_grid(page, report):
    page.goto(report)
    header = page.locator("#students th[aria-sort]")
    page.get_by_role("button", name="Score").press("Enter")
    expect(header).to_have_text("Score")
    expect(header).to_have_attribute("aria-sort", "ascending")
    assert students(page, "#steps-1")[-1] == "s17"
    page.keyboard.press("Space")
    expect(header).to_have_attribute("aria-sort", "descending")
    assert students(page)[0] == students(page, "#steps-1")[0] == "s17"
    assert students(page)[-2:] == ["./broken.cast", "s99"]
    page.get_by_label("Filter by name or ID").fill("张")
    assert students(page) == students(page, "#steps-1") == ["s22"]
    page.get_by_role("button", name="中文").click()
    expect(header).to_have_text("得分")
    assert students(page) == ["s22"]
    expect(page.locator("#steps-1 h2")).to_contain_text("标签与选择器")


def test_statuses_have_reasons_and_names_stay_text(page, report):
    page.goto(report)
    for status, reason in [("Missing", "on the roster"), ("Modified", "changed after"), ("Unreadable", "asciicast")]:
        expect(page.locator("#students tr", has_text=status)).to_contain_text(reason)
    expect(page.locator("#students")).to_contain_text(MARKUP)
    assert page.locator("img").count() == 0
    assert page.evaluate("document.documentElement.scrollWidth") <= 700
    assert page.locator(".histogram .count").all_inner_texts() == ["3", "1"]


def test_the_grid_shows_where_students_got_stuck_and_opens_the_replay(page, report):
    page.goto(report)
    expect(page.locator(".grid")).to_have_count(2)
    hardest = page.locator("#hardest li").first
    expect(hardest).to_contain_text("Combine requirements")
    expect(hardest).to_contain_text("Of 3: 2 got stuck, 1 needed hints or retries")
    grid = page.locator("#steps-1")
    expect(grid.locator("tr", has_text="s17").get_by_role("link", name="hints: 1")).to_contain_text("?1")
    expect(grid.locator("tr", has_text="s22").get_by_role("link", name="Stopped here")).to_have_text("■")
    grid.locator("tr", has_text="s19").get_by_role("link", name="Viewed the solution").click()
    page.wait_for_url("**/replay-*.html#step=comma")
    assert int(page.locator("body[data-position]").get_attribute("data-position")) > 0


@pytest.mark.slow
def test_a_row_shows_its_grade_and_the_reason(page, kubestep, tmp_path):
    decisions = f"decisions: [{{learner: s1, percent: 70, comment: '{MARKUP}'}}]"
    (tmp_path / "a.yaml").write_text(f"format: 1\nid: a\nquiz: {{topics: [which-tag], count: 1}}\n{decisions}\n")
    for words in ("start a.yaml --learner s1 --record 1.cast", "grade . --assignment a.yaml --format html --output o"):
        subprocess.run([kubestep, *words.split()], cwd=tmp_path, input=b"skip\n", capture_output=True, check=False)
    page.goto((tmp_path / "o/index.html").as_uri())
    expect(page.locator("#students td").nth(2)).to_have_text("70%")
    expect(page.locator(".remarks > *")).to_contain_text(["The teacher set the grade", MARKUP])
