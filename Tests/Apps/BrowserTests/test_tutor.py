"""The page of `kubestep web`. Above all, it neither loses nor repeats an input."""

import json
import os
import re
import subprocess
from pathlib import Path

import pytest
from playwright.sync_api import expect

OPEN_SESSION = """(session) => fetch("api/open", {
  method: "POST",
  headers: { "Content-Type": "application/json", "X-Requested-With": "kubestep" },
  referrerPolicy: "same-origin",
  body: JSON.stringify({ session }),
}).then((response) => response.status)"""


@pytest.fixture
def url(kubestep, tmp_path, page):
    env = {**os.environ, "XDG_STATE_HOME": str(tmp_path)}
    command = [kubestep, "web", "--no-open"]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, cwd=tmp_path, env=env) as process:
        try:
            page.set_viewport_size({"width": 1366, "height": 768})
            yield re.search(r"http\S+", process.stderr.readline())[0]
            # An open page would report the server's end as an error.
            for tab in page.context.pages:
                tab.close()
        finally:
            process.kill()


def settle(page):
    page.wait_for_selector('main[data-busy="false"]')


def visit(page, url, session):
    page.goto(f"{url}?open={session}")
    settle(page)


def send(page, text):
    page.keyboard.insert_text(text)
    page.keyboard.press("Enter")


def enter(page, text):
    """Enters a line, and confirms a `skip` that costs points."""
    send(page, text)
    settle(page)
    if text == "skip" and page.locator('[data-line="yes"]').count():
        enter(page, "yes")


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()
    settle(page)


def last_turn(page):
    return page.locator(".tutor-turn:not(:empty)").last


def editor_text(page):
    return page.locator(".CodeMirror").evaluate("element => element.CodeMirror.getValue()")


def expect_inputs(page, inputs):
    settle(page)
    expect(page.locator(".tutor-echo kbd")).to_have_text(inputs)


def forgive(problems, reason):
    assert any(reason in problem for problem in problems)
    problems[:] = [problem for problem in problems if reason not in problem]


def download(page, button):
    with page.expect_download() as event:
        button.click()
    return Path(event.value.path()).read_bytes()


@pytest.mark.usefixtures("routing")
def test_inputs_survive_a_bad_connection(page, url, problems):
    visit(page, url, "sandbox")

    def drop_response(route):
        route.fetch()
        route.abort()

    page.route("**/api/input", lambda route: route.abort(), times=1)
    enter(page, "echo request >> log")
    page.route("**/api/input", drop_response, times=1)
    enter(page, "echo response >> log")

    # The server runs the first input, but the page is reloaded before it learns that.
    page.route("**/api/input", drop_response)
    send(page, "echo reload >> log")
    send(page, "echo ahead >> log")
    page.keyboard.insert_text("cat log")
    expect(page.locator(".tutor-echo").last).to_contain_text("echo reload")
    expect(page.locator(".tutor-unsent")).to_contain_text("echo ahead")
    page.reload()
    page.unroute_all(behavior="ignoreErrors")
    settle(page)
    enter(page, "")
    expect(last_turn(page).locator(".prose-screen")).to_have_text("request response reload ahead")
    expect(page.locator(".tutor-unsent")).to_be_hidden()
    expect(page.locator(".tutor-banner")).to_be_empty()
    forgive(problems, "ERR_FAILED")


@pytest.mark.usefixtures("routing")
def test_a_refused_input_waits_for_a_decision(page, url, problems):
    visit(page, url, "sandbox")
    banner = page.locator(".tutor-banner")
    page.route("**/api/input", lambda route: route.fulfill(status=507, json={"error": "Not saved."}), times=2)
    enter(page, "echo one")
    enter(page, "echo two")
    press(page, "Cancel")
    expect(page.locator("#prompt")).to_have_value("echo one\necho two")
    expect_inputs(page, [])

    enter(page, "")
    page.route("**/api/files", lambda route: route.abort(), times=2)
    press(page, "Files")
    expect(banner).to_contain_text("Reconnecting")
    page.keyboard.press("Escape")
    expect(banner).to_contain_text("Not saved.")
    press(page, "Try again")
    expect_inputs(page, ["echo one", "echo two"])
    expect(banner).to_be_empty()
    forgive(problems, "507")
    forgive(problems, "ERR_FAILED")


@pytest.mark.usefixtures("routing")
def test_a_second_tab_follows_and_cannot_answer_blindly(page, url):
    visit(page, url, "sandbox")
    other = page.context.new_page()
    visit(other, url, "sandbox")
    enter(page, "echo one")
    expect_inputs(other, ["echo one"])

    # Without its updates, the second tab is like one on another device.
    other.route("**/api/state", lambda route: None)
    enter(page, "echo two")
    enter(other, "echo late")
    expect(other.locator(".tutor-banner")).to_contain_text("Not run")
    expect(other.locator("#prompt")).to_have_value("echo late")
    enter(other, "")
    expect_inputs(page, ["echo one", "echo two", "echo late"])


@pytest.mark.slow
def test_the_prompt(page, url):
    visit(page, url, "sandbox")
    prompt, status, keys = page.locator("#prompt"), page.locator(".tutor-status"), page.keyboard
    keys.type("kubectl cr")
    keys.press("Tab")
    expect(prompt).to_have_value("kubectl create ")
    keys.type("-h | k explain pod.sp")
    keys.press("Tab")
    expect(prompt).to_have_value("kubectl create -h | k explain pod.spec.")
    keys.press("Control+c")
    expect(prompt).to_have_value("")

    # The Enter key that ends a composition does not run the line.
    keys.type("echo ")
    method = page.context.new_cdp_session(page)
    method.send("Input.imeSetComposition", {"text": "nihao", "selectionStart": 5, "selectionEnd": 5})
    method.send("Input.dispatchKeyEvent", {"type": "rawKeyDown", "key": "Enter", "windowsVirtualKeyCode": 229})
    enter(page, "你好")

    enter(page, "cat <<EOF")
    expect(status).to_contain_text("not complete")
    enter(page, "<b>*text*</b>\nEOF")
    expect(last_turn(page).locator(".prose-screen")).to_have_text("<b>*text*</b>")
    for _ in range(4):
        keys.press("ArrowUp")
    expect(prompt).to_have_value("echo 你好")
    keys.press("Control+c")

    endless = "for ((i = 0; i < 999999; i++)); do kubectl get pods >/dev/null; done"
    send(page, endless)
    expect(status).to_contain_text("Running")
    page.reload()
    expect(status).to_contain_text("Running")
    page.wait_for_selector(".viewer[data-frame]")
    send(page, "echo dropped")
    keys.press("Control+c")
    expect(status).to_be_empty()
    expect_inputs(page, ["echo 你好", "cat <<EOF\n<b>*text*</b>\nEOF", endless])


def test_the_editor_and_files(page, url):
    visit(page, url, "sandbox")
    keys = page.keyboard
    enter(page, "vi pod.yaml")
    keys.type("metadata:\nname: a\n")
    keys.press("Shift+Tab")
    keys.type("spec:\ncontainers:\n- name: a\nimage: nginx")
    text = "metadata:\n  name: a\nspec:\n  containers:\n    - name: a\n      image: nginx"
    page.reload()
    settle(page)
    assert editor_text(page) == text
    expect(page.locator(".CodeMirror-code .CodeMirror-linenumber")).to_have_text(list("123456"))
    keys.press("Control+s")
    settle(page)
    enter(page, "cat pod.yaml")
    assert last_turn(page).locator(".prose-screen").text_content() == text

    press(page, "Files")
    manifest = f"apiVersion: v1\nkind: Pod\n{text}\n".encode()
    page.set_input_files("[type=file]", {"name": "up.yaml", "mimeType": "text/yaml", "buffer": manifest})
    assert download(page, page.locator("dialog li").get_by_text("Download")) == manifest
    press(page, "Close")
    expect(page.locator("#prompt")).to_be_focused()
    enter(page, "kubectl apply -f up.yaml")
    expect(last_turn(page)).to_contain_text("pod/a created")

    enter(page, "kubectl edit pod a")
    keys.press("Control+End")
    keys.type("[")
    press(page, "Save and close")
    assert "was not valid" in editor_text(page)
    assert page.locator(".CodeMirror-scroll").evaluate("field => field.scrollTop") == 0
    press(page, "Cancel")
    expect(last_turn(page)).to_contain_text("Edit cancelled")

    press(page, "Files")
    transcript = download(page, page.get_by_text("Download the transcript")).decode().splitlines()
    records = [json.loads(data) for _, code, data in map(json.loads, transcript[1:]) if code == "k"]
    typed = [record["line"] for record in records if "line" in record]
    assert typed == ["vi pod.yaml", "cat pod.yaml", "kubectl apply -f up.yaml", "kubectl edit pod a"]


@pytest.mark.slow
def test_a_lesson(page, url, problems):
    visit(page, url, "lesson/services")
    press(page, "Continue")
    heading, log = page.locator(".prose-heading").last, page.locator(".tutor-log")
    assert abs(heading.bounding_box()["y"] - log.bounding_box()["y"]) < 3
    expect(page.locator('.tutor-checklist [data-met="false"]')).to_have_count(2)
    enter(page, "kubectl expose deployment blog --port=8080 --target-port=80")
    press(page, "Continue")
    enter(page, "")
    expect(last_turn(page).locator(".prose-choice:enabled")).to_have_count(3)

    # Opening other sessions makes the server drop this one, with its frames.
    for session in ["sandbox", "lesson/selectors", "lesson/docker-and-kubernetes"]:
        assert page.evaluate(OPEN_SESSION, session) == 200
    frame = page.get_attribute(".viewer", "data-frame")
    page.locator(".viewer [data-id]:visible", has_text="client").last.click()
    expect(page.locator(".viewer")).not_to_have_attribute("data-frame", frame)
    forgive(problems, "404")

    page.click(".language-switch")
    expect(page.locator("h1")).to_have_text("Service")
    expect(page.locator("#prompt")).to_be_focused()
    page.locator(".prose-choice:enabled").last.click()
    expect(last_turn(page).locator(".prose-right")).to_contain_text("正确")


@pytest.mark.slow
def test_every_form_of_choice_has_buttons(page, url):
    page.goto(url)
    card = page.locator('[data-session="quiz"]')
    card.get_by_label("Topic").select_option("selectors")
    card.get_by_label("Length").select_option("20")
    card.get_by_text("Start").click()
    settle(page)
    buttons = page.locator(".prose-choice:enabled")
    forms = {"a letter": "b", "every letter": "b a", "in order": "b a", "pairs": "1b 2a"}
    while forms:
        text = last_turn(page).inner_text()
        expect(page.locator("#prompt")).to_be_visible()
        form = next((form for form in forms if re.search(rf"\(Answer with [\w ]*{form}", text)), None)
        if "a letter" in forms and buttons.count() and "(Answer with" not in text:
            buttons.nth(1).click()
            expect(page.locator(".tutor-echo kbd").last).to_have_text(forms.pop("a letter"))
        elif form:
            buttons.nth(1).click()
            buttons.nth(0).click()
            expect(page.locator("#prompt")).to_have_value(forms.pop(form))
            if form == "every letter":
                press(page, "Answer")
                expect(last_turn(page)).to_contain_text("Your answer")
            else:
                page.once("dialog", lambda dialog: dialog.accept())
                press(page, "Skip")
            expect(page.locator("#prompt")).to_have_value("")
        else:
            enter(page, "skip" if page.locator('[data-line="skip"]').count() else "")
        settle(page)


def test_an_exam(page, url):
    visit(page, url, "exam")
    expect(page.get_by_role("timer")).to_have_text(re.compile(r"\d:\d\d:\d\d"))
    tasks = page.locator(".tutor-tasks button")
    press(page, "Flag")
    tasks.nth(1).click()
    expect(tasks.nth(1)).to_have_attribute("aria-current", "true")
    expect(tasks.first.get_by_label("Flagged")).to_be_visible()
    press(page, "Submit the exam")
    press(page, "Yes")
    expect(page.locator(".scorecard h2")).to_contain_text("Not passed")
    expect(page.locator(".scorecard h2")).to_be_in_viewport()
    expect(page.get_by_role("timer")).to_be_hidden()


def test_a_transcript_page_has_typeset_prose(page, kubestep, tmp_path):
    cast, html = tmp_path / "a.cast", tmp_path / "a.html"
    subprocess.run([kubestep, "learn", "services", "--record", cast], input=b"\n", capture_output=True, check=False)
    subprocess.run([kubestep, "transcript", "convert", cast, "--to", "html", "--output", html], check=True)
    page.goto(html.as_uri())
    expect(page.locator(".terminal .prose strong").first).to_have_text("cluster IP")
    expect(page.locator(".terminal")).not_to_contain_text("*")


def test_the_latest_step_is_in_view_after_a_reload(page, url):
    visit(page, url, "lesson/architecture")
    heading = page.locator(".prose-heading").last
    for _ in range(30):
        if "3/20" in heading.text_content():
            break
        enter(page, "skip")
    expect(heading).to_contain_text("Change the desired state")
    page.reload()
    page.wait_for_selector("html.draws-picture")
    settle(page)
    expect(heading).to_be_in_viewport()


@pytest.mark.slow
def test_a_long_wait_asks_and_survives_a_reload(page, url):
    visit(page, url, "sandbox")
    loop = "touch kept; until date | grep -q never; do sleep 60; done"
    enter(page, loop)
    notices = last_turn(page).get_by_text("This loop is still running")
    expect(notices).to_have_count(1)
    page.reload()
    press(page, "Keep waiting")
    expect(notices).to_have_count(2)
    enter(page, "ls kept")
    expect_inputs(page, [loop, "ls kept"])
    expect(last_turn(page)).not_to_contain_text("No such file")
    enter(page, loop + "\necho dropped")
    press(page, "Stop")
    enter(page, "echo next")
    expect_inputs(page, [loop, "ls kept", loop, "echo next"])


def test_a_secret_is_recorded_only_with_consent(page, url, tmp_path):
    (tmp_path / "a.env").write_text("A=first\n")
    (tmp_path / "b.env").write_text("B=second\n")
    visit(page, url, "sandbox")
    enter(page, "cat a.env b.env")
    expect(last_turn(page)).to_contain_text("a.env may hold secrets")
    press(page, "Keep it out")
    expect(last_turn(page)).to_contain_text("b.env may hold secrets")
    press(page, "Record it")
    expect(last_turn(page)).to_contain_text("B=second")
    expect(last_turn(page)).not_to_contain_text("A=first")
