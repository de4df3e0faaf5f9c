"""The tutor's page keeps the task and the answer in view, on any screen."""

import subprocess

import pytest
from playwright.sync_api import expect
from test_tutor import enter, expect_inputs, last_turn, press, send, settle, url, visit

__all__ = ["url"]

OVERFLOW = """(selector) => [...document.querySelectorAll(selector)]
  .filter((element) => element.scrollWidth > element.clientWidth + 1).map((element) => element.className)"""
COPY = """(element) => {
  getSelection().selectAllChildren(element);
  return String(getSelection());
}"""


def scrolls_sideways(page):
    return page.evaluate(OVERFLOW, "html, .tutor-log, .tutor-log pre, .tutor-dock")


def test_a_commands_output_scrolls_as_one_block_and_copies_as_printed(page, url):
    visit(page, url, "sandbox")
    for line in ["kubectl run web --image=nginx:nope; sleep 20; kubectl get events", "kubectl get pods -A -o wide"]:
        enter(page, line)
        screen = last_turn(page).locator(".prose-screen").last
        output = screen.locator(".output")
        assert output.evaluate("it => it.scrollWidth > it.clientWidth")
        rows = output.evaluate("it => it.clientHeight / parseFloat(getComputedStyle(it).lineHeight)")
        assert round(rows) == len(output.text_content().splitlines()) > 1
        assert screen.evaluate(COPY) == screen.text_content()

    text = "a:   " + "word " * 40 + "end\n\n    b"
    enter(page, f"echo '{text}'")
    assert last_turn(page).locator(".prose-screen").evaluate(COPY) == text
    assert scrolls_sideways(page) == []


@pytest.mark.usefixtures("routing")
def test_the_task_stays_in_view_and_enter_shows_unread_text(page, url):
    page.set_viewport_size({"width": 683, "height": 384})
    visit(page, url, "lesson/services")
    expect(page.locator(".tutor-more")).to_contain_text("Enter")
    for _ in range(20):
        if page.get_attribute("main", "data-unread") == "false":
            break
        enter(page, "")
    expect(page.locator("#prompt")).to_have_accessible_name("Command or answer $")
    expect(last_turn(page).locator(".prose-text").last).to_be_in_viewport()

    # An Enter behind another input is an input, although that one leaves unread text.
    held = []
    page.route("**/api/input", lambda route: held.append(route), times=1)
    for line in ["objective", "", "echo after"]:
        send(page, line)
    while not held:
        page.wait_for_timeout(10)
    held[0].continue_()
    expect_inputs(page, ["objective", "echo after"])
    expect(page.locator("label[for=prompt]")).to_have_attribute("title", "services 2/20 > ")

    page.set_viewport_size({"width": 1366, "height": 768})
    task = page.locator(".tutor-task")
    enter(page, "objective")
    expect(task).to_be_hidden()
    enter(page, "kubectl describe nodes")
    request = task.get_by_text("Make it reachable")
    expect(request).to_be_in_viewport(ratio=1)
    task.locator("summary").click()
    expect(request).to_be_hidden()
    expect(page.locator("#prompt")).to_be_focused()
    task.locator("summary").click()
    enter(page, "clear")
    expect(request).to_be_visible()
    enter(page, "kubectl expose deployment blog --port=8080 --target-port=80")
    expect(task).to_be_hidden()


def test_an_exam_has_its_task_beside_the_text(page, url):
    visit(page, url, "exam")
    press(page, "Next task")
    words = last_turn(page).locator(".prose-text").first.text_content()
    enter(page, "seq 200")
    expect(page.locator(".tutor-side .tutor-task")).to_contain_text(words)
    page.set_viewport_size({"width": 390, "height": 844})
    expect(page.locator(".tutor-dock .tutor-task")).to_be_in_viewport()
    assert scrolls_sideways(page) == []


def test_the_divider(page, url):
    visit(page, url, "sandbox")
    divider = page.get_by_role("separator")

    def share():
        return round(100 * page.locator(".tutor-work").bounding_box()["width"] / 1366)

    divider.hover()
    page.mouse.down()
    page.mouse.move(1366 * 0.65, 400)
    page.mouse.up()
    assert share() == 65
    expect(page.locator("#prompt")).to_be_focused()
    divider.press("ArrowLeft")
    visit(page, url, "sandbox")
    assert share() == 60
    expect(divider).to_have_attribute("aria-valuenow", "60")
    divider.dblclick()
    assert share() == 47


@pytest.mark.parametrize(
    ("width", "height"),
    [(390, 844), *(pytest.param(*size, marks=pytest.mark.full) for size in [(390, 500), (683, 384)])],
)
def test_a_small_screen_switches_between_text_and_picture(page, url, width, height):
    page.set_viewport_size({"width": width, "height": height})
    visit(page, url, "lesson/services")
    log, viewer = page.locator(".tutor-log"), page.locator(".viewer")
    expect(page.locator("h1")).to_be_in_viewport(ratio=1)
    assert log.bounding_box()["height"] > height / 2
    expect(viewer).to_be_hidden()
    press(page, "Picture (changed)")
    expect(viewer).to_be_visible()
    expect(log).to_be_hidden()
    page.fill("#prompt", "kubectl get pods -A -o wide")
    page.keyboard.press("Enter")
    settle(page)
    expect(log).to_be_visible()
    assert scrolls_sideways(page) == []

    press(page, "Menu")
    for selector in [".language-switch", ".theme-switch"]:
        expect(page.locator(selector)).to_be_in_viewport(ratio=1)
    press(page, "Files")
    expect(page.get_by_role("dialog")).to_be_visible()


def test_the_skip_link(page, url):
    visit(page, url, "sandbox")
    page.locator(".tutor-back").press("Shift+Tab")
    expect(page.get_by_role("link", name="Skip to the prompt")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.locator("#prompt")).to_be_focused()


def test_only_the_output_scrolls_on_a_transcript_page(page, kubestep, tmp_path):
    cast, html = tmp_path / "a.cast", tmp_path / "a.html"
    lines = b"kubectl run web --image=nginx; kubectl get pods -o wide\n"
    subprocess.run([kubestep, "sandbox", "--record", cast], input=lines, capture_output=True, check=True)
    subprocess.run([kubestep, "transcript", "convert", cast, "--to", "html", "--output", html], check=True)
    page.goto(html.as_uri())
    page.keyboard.press("End")
    expect(page.locator(".terminal .output", has_text="READINESS GATES")).to_be_in_viewport(ratio=1)
    assert page.evaluate(OVERFLOW, ".terminal") == []


def test_a_phone_has_a_button_in_place_of_a_pictures_text(page, url):
    visit(page, url, "sandbox")
    for line in ["kubectl create deployment web --image=nginx", "rewind", "rewind"]:
        send(page, line)
        settle(page)
    button = page.get_by_role("button", name="See the picture")
    expect(button).to_have_count(0)
    page.set_viewport_size({"width": 390, "height": 844})
    assert page.locator(".prose-picture").last.bounding_box()["height"] < 30
    button.press("Enter")
    expect(page.locator(".viewer")).to_be_visible()
    expect(page.get_by_role("button", name="Picture", exact=True)).to_be_focused()
