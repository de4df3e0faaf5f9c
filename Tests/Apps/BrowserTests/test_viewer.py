"""The viewer's controls, on the live page of a real session."""

import re
import subprocess

import pytest
from playwright.sync_api import expect

WEB = "kubectl run web --image=nginx -l app=web"
DB = "kubectl run db --image=nginx -l app=db"
LAYOUT = """() => [...document.querySelectorAll("#scene-cluster [data-id]")]
  .map((thing) => [thing.offsetLeft, thing.offsetTop, thing.offsetWidth])"""


class Session:
    def __init__(self, page, process):
        self.page, self.process, self.latest = page, process, 0
        page.goto(next(found[0] for line in process.stderr if (found := re.search(r"http://\S+", line))))
        self.shows(0)

    def type(self, *lines, follows=True):
        print(*lines, sep="\n", file=self.process.stdin, flush=True)
        self.latest += len(lines)
        self.page.wait_for_selector(f'#live[data-latest="{self.latest}"]')
        if follows:
            self.shows(self.latest)

    def shows(self, n):
        self.page.wait_for_selector(f'.viewer[data-frame="{n}"]')


@pytest.fixture
def session(page, kubestep, request):
    command = getattr(request, "param", ["sandbox"])
    page.emulate_media(reduced_motion="reduce")
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE}
    with subprocess.Popen([kubestep, *command, "--view"], text=True, **pipes) as process:
        try:
            yield Session(page, process)
            page.close()
        finally:
            process.kill()


def thing(page, name):
    return page.locator(f'.viewer-scene:not([hidden]) [data-id="{name}"]')


def hold(page, pattern):
    """Holds back the page's requests that match. The returned function answers them."""
    held = []
    page.route(re.compile(pattern), lambda route: held.append(route))

    def release():
        assert len(held) == 1
        with page.expect_event("requestfinished", lambda request: re.search(pattern, request.url)):
            held[0].continue_()
        page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))")

    return release


def test_choices_of_scene_language_and_theme_outlast_new_frames(page, session):
    chosen = page.get_by_role("tab", selected=True)
    session.type(WEB)
    expect(page.locator(".viewer-command")).to_contain_text(WEB)
    expect(page.locator("[aria-live=polite].viewer-announcer")).to_contain_text(WEB)
    chosen.press("Home")
    chosen.press("ArrowRight")
    chosen.press("ArrowRight")
    page.get_by_role("button", name="中文").press("Enter")
    session.type(DB)
    expect(chosen).to_have_text("对象")
    session.type("trace default/web default/db")
    expect(chosen).to_have_text("数据包")
    page.get_by_role("button", name="English").press("Enter")
    expect(chosen).to_have_text("Packet")

    page.emulate_media(color_scheme="dark")
    expect(page.locator("html")).to_have_css("color-scheme", "dark")
    page.get_by_role("button", name="Dark theme", pressed=True).press("Enter")
    expect(page.locator("html")).to_have_css("color-scheme", "light")


@pytest.mark.slow
@pytest.mark.parametrize("session", [["learn", "architecture"]], indirect=True)
def test_caption_follows_the_lesson_and_its_language(page, session):
    expect(page.locator(".viewer-step")).to_contain_text("Step 1 of")
    session.type("lang zh-Hans")
    expect(page.locator("html")).to_have_attribute("lang", "zh-Hans")
    expect(page.locator(".viewer-step")).to_contain_text("第 1/")
    expect(page.locator(".viewer-command")).to_contain_text("lang zh-Hans")
    session.type("")
    expect(page.locator(".viewer-step")).to_contain_text("第 2/")
    expect(page.locator(".viewer-command")).to_contain_text("kubectl create deployment")


def test_selector_counts_matches_and_explains_mistakes(page, session):
    session.type(WEB)
    box, result = page.get_by_role("textbox", name="Label selector"), page.locator("#selector-result")
    page.keyboard.press("/")
    page.keyboard.insert_text("app in (web, db")
    expect(result).to_have_text('Expected a comma or ")" at the end.')
    expect(box).to_have_attribute("aria-invalid", "true")
    page.keyboard.press(")")
    expect(result).to_have_text("1 match")
    session.type(DB)
    expect(result).to_have_text("2 matches")
    page.keyboard.press("Escape")
    expect(box).to_have_value("")
    expect(result).to_have_text("")


@pytest.mark.usefixtures("routing")
def test_inspector_follows_its_object_and_leaves_the_layout_alone(page, session):
    session.type(WEB, DB)
    inspector, web = page.get_by_role("complementary", name="Inspector"), thing(page, "Pod default/web")
    page.get_by_role("tab", name="Cluster").click()
    for size in [{"width": 1920, "height": 1080}, {"width": 700, "height": 800}]:
        page.set_viewport_size(size)
        page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))")
        layout = page.evaluate(LAYOUT)
        web.press("Enter")
        expect(inspector.get_by_role("group", name="YAML")).to_contain_text("name: web")
        assert page.evaluate(LAYOUT) == layout
        assert page.evaluate("[document.body.scrollWidth, document.body.scrollHeight]") == list(size.values())
        inspector.get_by_role("button").press("Escape")
        expect(inspector).to_be_hidden()
        expect(web).to_be_focused()
    page.keyboard.press("ArrowUp")
    expect(page.locator("[data-id]:focus")).not_to_have_attribute("data-id", "Pod default/web")

    release = hold(page, "Fdb$")
    thing(page, "Pod default/db").press("Enter")
    web.press("Enter")
    expect(inspector).to_contain_text("name: web")
    release()
    assert "name: db" not in inspector.inner_text()

    session.type("kubectl annotate pod web 'note=<b>bold</b>'")
    expect(inspector.get_by_role("group", name="What just changed")).to_contain_text("<b>bold</b>")
    page.get_by_role("slider", name="Timeline").press("Home")
    expect(inspector).to_contain_text("does not exist at this point")


@pytest.mark.usefixtures("routing")
def test_timeline_stays_in_the_past_and_ignores_late_frames(page, session):
    session.type(WEB, "kubectl get pods", "kubectl get nodes")
    slider, status = page.get_by_role("slider", name="Timeline"), page.locator(".viewer-status")
    slider.press("ArrowLeft")
    session.shows(2)
    session.type(DB, follows=False)
    expect(status).to_have_text("Viewing the past")
    expect(page.locator(".viewer-command")).to_contain_text("kubectl get pods")

    page.get_by_role("button", name="Now").press("Enter")
    session.shows(4)
    release = hold(page, "/scenes/4/-1")
    with page.expect_request(re.compile("/scenes/4/")):
        slider.press("ArrowLeft")
    slider.press("Home")
    session.shows(0)
    release()
    assert page.locator(".viewer").get_attribute("data-frame") == "0"

    slider.press("End")
    session.type("kubectl get pods")
    expect(status).to_have_text("Live")
    session.process.stdin.close()
    expect(status).to_have_text("Session ended")
