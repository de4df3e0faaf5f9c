"""The course page: its replay, and what is in view on a first and a later visit."""

from itertools import pairwise

import pytest
from playwright.sync_api import expect
from test_tutor import enter, url, visit  # noqa: F401

CURRENT = '.course-replay-track [aria-current="step"]'


def test_a_first_visit_plays_the_replay_above_the_lessons(page, url):  # noqa: F811
    page.clock.install()
    page.goto(url)
    expect(page.locator(".course-replay-track button")).to_have_count(6)
    page.clock.run_for(2_000)
    expect(page.locator(CURRENT)).not_to_have_text("Healthy")
    page.get_by_role("button", name="Evicted").click()
    page.clock.run_for(10_000)
    expect(page.locator(".course-replay-caption")).to_contain_text("gives up on the pod on node-2")
    page.get_by_role("button", name="Previous change").click()
    expect(page.locator(CURRENT)).to_have_text("Noticed")
    expect(page.locator(".brand")).to_have_text("kubestep")
    expect(page.locator(".course-thumbnail").first).to_be_in_viewport(ratio=1)
    expect(page.locator(".course-thumbnail > span")).to_have_count(3 * page.locator(".course-lessons li").count())
    expect(page.locator("main h2").last).to_have_text("Practice")
    page.get_by_role("link", name="Practice", exact=True).click()
    expect(page.locator('[data-session="sandbox"]')).to_be_in_viewport(ratio=1)
    levels = page.locator(":is(h1, h2, h3, h4):visible").evaluate_all("all => all.map((h) => Number(h.tagName[1]))")
    assert levels[0] == 1 and all(after <= before + 1 for before, after in pairwise(levels))
    page.set_viewport_size({"width": 390, "height": 844})
    assert page.evaluate("document.documentElement.scrollWidth") <= 390


def test_the_replay_waits_under_reduced_motion(page, url):  # noqa: F811
    page.emulate_media(reduced_motion="reduce")
    page.clock.install()
    page.goto(url)
    expect(page.locator(CURRENT)).to_have_text("Healthy")
    page.clock.run_for(10_000)
    expect(page.locator(CURRENT)).to_have_text("Healthy")
    page.get_by_role("button", name="Play", exact=True).click()
    page.clock.run_for(2_000)
    expect(page.locator(CURRENT)).not_to_have_text("Healthy")


def test_a_click_or_a_key_unplugs_a_node_and_plays_to_the_end(page, url):  # noqa: F811
    page.clock.install()
    page.goto(url)
    caption = page.locator(".course-replay-caption")
    page.get_by_role("button", name="Healthy", exact=True).click()
    page.clock.pause_at(page.evaluate("Date.now()") / 1000 + 60)
    page.locator('[data-id="Node node-3"]').get_by_text("node-3", exact=True).click()
    expect(caption).to_contain_text("node-3 drops off")
    page.clock.run_for(60_000)
    expect(caption).to_contain_text("3 working copies again")
    page.get_by_role("button", name="node-1").first.press("Enter")
    expect(caption).to_contain_text("node-1 drops off")


@pytest.mark.slow
def test_the_replay_shows_every_node_and_pod_at_any_width(page, url):  # noqa: F811
    page.emulate_media(reduced_motion="reduce")
    for width in (1920, 1366, 1160, 700, 630, 390, 320):
        page.set_viewport_size({"width": width, "height": 1300})
        page.goto(url)
        page.get_by_role("button", name="Replaced").click()
        cards = page.locator('.course-replay :is([data-id^="Node "], [data-id^="Pod "])')
        expect(cards, f"{width} px").to_have_count(7)
        for card in cards.all():
            expect(card, f"{width} px").to_be_in_viewport(ratio=0.99)


def test_a_track_presets_the_exam_and_practice_controls_have_distinct_names(page, url):  # noqa: F811
    page.goto(url)
    page.get_by_label("Your track").select_option("ckad")
    expect(page.get_by_label("Topic: Practice exam")).to_have_value("ckad")
    expect(page.get_by_label("Length: Practice exam").locator(":checked")).to_have_text("16 tasks, 112 min")
    for title in ("Quiz", "Interview", "Practice exam", "Sandbox"):
        expect(page.get_by_role("button", name=f"Start: {title}")).to_have_count(1)


def test_a_later_visit_starts_with_continue_and_loads_the_replay_on_request(page, url):  # noqa: F811
    visit(page, url, "lesson/selectors")
    enter(page, "kubectl get pods")
    requests = []
    page.on("request", lambda request: requests.append(request.url.split("/")[-1]))
    page.goto(url)
    expect(page.locator("main a").first).to_have_text("Continue this lesson")
    assert "replay" not in requests
    page.get_by_role("button", name="Watch a node fail").click()
    expect(page.locator(CURRENT)).to_be_visible()


def test_a_failed_exam_leads_to_its_task_and_the_track_can_be_changed(page, url):  # noqa: F811
    page.goto(url)
    exam = page.locator('[data-session="exam"]')
    exam.get_by_label("Topic").select_option("cka")
    exam.get_by_label("Length").select_option("4")
    exam.get_by_role("button", name="Start").click()
    page.wait_for_url("**open=exam")
    enter(page, "submit")
    enter(page, "yes")
    page.goto(url)
    expect(page.locator(".course-next h2")).to_contain_text("Study: ")
    expect(page.locator(".course-domains progress")).to_have_count(5)
    chooser = page.get_by_label("Your track")
    expect(chooser).to_have_value("cka")
    chooser.select_option("interview")
    expect(page.get_by_role("heading", name="Interview track")).to_be_visible()
    expect(chooser).to_be_focused()
    page.set_viewport_size({"width": 390, "height": 844})
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.locator(".course-next").get_by_role("link", name="Study").click()
    page.wait_for_url("**open=lesson/*")
