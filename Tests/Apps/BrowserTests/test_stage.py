"""One stage on a laptop: nothing scrolls or breaks, and no link is hidden. SCREENSHOTS names a folder for pictures."""

import os

import pytest
from playwright.sync_api import expect
from sample_inputs import SHOWCASE, sample_inputs
from screens import Screen
from test_timeline import CREATE, drawn, run
from test_tutor import send, url, visit  # noqa: F401

EVERYDAY = ["docker-and-kubernetes", "selectors", "flannel"]
WALKS = [pytest.param(it, marks=[] if it in EVERYDAY else pytest.mark.full) for it in SHOWCASE]


@pytest.fixture
def begin(page, url):  # noqa: F811
    def begin(session, *lines, size=(1280, 720)):
        page.emulate_media(reduced_motion="reduce")
        visit(page, url, session)
        page.set_viewport_size({"width": size[0], "height": size[1]})
        page.reload()
        drawn(page)
        run(page, *lines)

    return begin


@pytest.mark.slow
@pytest.mark.parametrize("lesson", WALKS)
def test_a_showcase_lesson_fits_and_hides_no_link(page, begin, lesson):
    views = []
    page.on("response", lambda it: it.url.endswith("/view") and "frames" in it.request.post_data and views.append(it))
    begin(f"lesson/{lesson}")
    faults, checked = [], 0
    for number, line in enumerate(sample_inputs(lesson), 1):
        run(page, line)
        screen = Screen(page)
        if folder := os.environ.get("SCREENSHOTS"):
            page.screenshot(path=f"{folder}/{lesson}-{number:02}.png")
        links = views[-1].json()["links"] if page.locator("#scene-focus").is_visible() else []
        expected = {(it["from"], it["to"]) for it in links if {it["from"], it["to"]} <= screen.cards.keys()}
        faults += [(number, fault) for fault in [*screen.scrolling, *screen.broken, *(expected - screen.lines)]]
        checked += len(expected)
    assert faults == []
    assert checked > 0 or lesson == "flannel"


def test_a_pod_is_inside_its_owner_unless_nodes_are_the_subject(page, begin):
    def holders():
        screen = Screen(page)
        return {name: screen.holder(name) or "" for name in screen.cards if name.startswith("Pod ")}

    begin("sandbox", CREATE)
    pods = holders()
    (owner,) = set(pods.values())
    assert len(pods) == 3 and Screen(page).holder(owner) == "Deployment default/web"
    released = min(pods)
    expect(page.locator(f'#scene-focus [data-id="{released}"]')).to_contain_text("node-")

    run(page, f"kubectl label pod {released.split('/')[1]} app-")
    assert holders()[released] == "" and list(holders().values()).count(owner) == 3

    run(page, "picture nodes deploy/web")
    assert all(holder.startswith("Node ") for holder in holders().values())
    labeled = page.locator("#scene-focus .graph-pod", has_text=f"owner {owner.split('/')[1]}")
    expect(labeled).to_have_count(3)


def test_a_crowded_stage_counts_every_pod(page, begin):
    begin("sandbox", CREATE, "kubectl scale deployment web --replicas=60", "picture nodes")
    expect(page.locator("#scene-focus .is-group .graph-name")).to_have_text(["20 × web"] * 3)
    expect(page.locator("#scene-focus .graph-note")).to_have_count(0)


@pytest.mark.slow
def test_a_phone_keeps_the_evicted_pods(page, begin):
    begin("lesson/docker-and-kubernetes@same-plug", "b", size=(390, 720))
    expect(page.locator(".figure-canvas .graph-pod", has_text="Terminating").first).to_be_visible()
    expect(page.locator(".figure-canvas .overflows")).to_have_count(0)


@pytest.mark.slow
def test_a_verdict_keeps_its_question(page, begin):
    begin("lesson/docker-and-kubernetes@crash")
    question = page.locator(".prose-question").last.inner_text()
    run(page, "a")
    expect(page.locator(".prose-verdict .verdict-question:visible")).to_have_text(question)
    expect(page.locator(".prose-verdict")).to_contain_text("Your answer")
    expect(page.locator(".prose-paragraph.verdict-reason")).to_be_visible()


def test_a_second_answer_does_not_go_back_in_time(page, begin):
    begin("lesson/docker-and-kubernetes@talking-without", "a", "b")
    expect(page.locator(".tutor-turn").last).to_contain_text("This question is closed")


def test_a_chosen_view_stays_until_a_command_asks_for_another(page, begin):
    begin("sandbox", CREATE)
    page.get_by_role("tab", name="Objects").click()
    for line, name in ("ping -c 1 localhost", "Objects"), ("docker ps", "Objects"), ("map cluster", "Cluster"):
        run(page, line)
        expect(page.get_by_role("tab", selected=True)).to_have_text(name)


def test_the_picture_stays_beside_the_editor(page, begin):
    begin("sandbox", "kubectl run web --image=nginx --dry-run=client -o yaml > web.yaml")
    send(page, "vi web.yaml")
    page.get_by_role("button", name="Save and apply").click()
    expect(page.locator('#scene-focus [data-id="Pod default/web"]')).to_be_in_viewport(ratio=0.999)
    expect(page.locator(".tutor-editor")).to_be_visible()


def test_the_text_gets_most_of_a_zoomed_window(page, begin):
    begin("lesson/docker-and-kubernetes@run", size=(640, 360))
    assert page.locator(".tutor-log").bounding_box()["height"] > 200


def test_the_theme_does_not_depend_on_the_port(page, begin):
    begin("sandbox")
    page.get_by_role("button", name="Dark theme").click()
    page.evaluate("localStorage.clear()")
    page.reload()
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")


def test_a_stream_moves_unless_motion_is_reduced(page, begin):
    begin("sandbox", CREATE, "kubectl expose deployment web --port=80")
    page.locator('#scene-focus [data-id="Service default/web"]').click()
    page.get_by_role("button", name="Send customers").click()
    customer = page.locator("#scene-focus .graph-face", has_text="Welcome to nginx!")
    expect(customer).to_contain_text("12")
    expect(page.locator("#scene-focus .graph-dot")).to_have_count(0)

    page.emulate_media(reduced_motion="no-preference")
    run(page, "kubectl scale deployment web --replicas=0")
    expect(page.locator("#scene-focus .graph-dot.graph-blocked")).to_have_count(12)
    views = []
    page.on("request", lambda request: request.url.endswith("/view") and views.append(request))
    dot = page.locator("#scene-focus .graph-dot").first
    dot.evaluate("(it) => it.getAnimations().forEach((it) => (it.currentTime += 60000))")
    assert dot.evaluate("(it) => it.getAnimations()[0].playState") == "running" and views == []
    page.get_by_role("button", name="Hide the dots").click()
    expect(page.locator("#scene-focus .graph-dots")).to_be_hidden()


def test_a_small_stage_is_magnified_and_a_step_without_one_has_the_window(page, begin):
    begin("lesson/docker-and-kubernetes")
    assert Screen(page).scale > 1.3
    begin("lesson/architecture@two-parts")
    expect(page.locator(".viewer")).to_be_hidden()


def test_the_links_of_the_backdrop_are_drawn_too(page, begin):
    begin("sandbox", CREATE, "kubectl expose deployment web --port=80", "picture nodes")
    assert sum(source == "Service default/web" for source, _ in Screen(page).lines) == 3


def test_a_phone_keeps_the_first_container(page, begin):
    begin("lesson/docker-and-kubernetes@run", "docker run -d --name mine -p 8080:80 shop/web:1", size=(390, 720))
    expect(page.locator(".figure-canvas .graph-face", has_text="mine").last).to_be_visible()
