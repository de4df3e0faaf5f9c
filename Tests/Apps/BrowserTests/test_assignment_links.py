"""Assignments on the course page, and the links that lead to them."""

from playwright.sync_api import expect
from test_results import serve, settle  # noqa: F401


def test_assignments_come_first_and_links_open_them(page, serve, tmp_path):  # noqa: F811
    folder = tmp_path / "work"
    folder.mkdir()
    (folder / "a.yaml").write_text("format: 1\nid: a\ntitle: Final\nexam: {tasks: 1}\nopens: 2999-01-15\n")
    (folder / "b.yaml").write_text("format: 1\nid: b\ntitle: Week 1\nlesson: docker-and-kubernetes\n")
    with serve("--learner", "ann", "--assignments", folder) as url:
        first = page.locator("main > section").first
        expect(first.locator("h3")).to_have_text(["Week 1", "Final"])
        upcoming = first.locator('[data-session="assignment/a"]')
        expect(upcoming).to_contain_text("Opens Jan")
        expect(upcoming.locator("a, button")).to_have_count(0)
        page.locator(".course-next .primary").click()
        expect(page.locator("h1")).to_have_text("Week 1")
        page.goto(f"{url}?open=lesson/docker-and-kubernetes@2")
        page.wait_for_url(f"{url}?open=assignment/b")
        settle(page)
        expect(page.locator("h1")).to_have_text("Week 1")
