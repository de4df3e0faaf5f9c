"""The text pane: what is a command, what folds, and what only a terminal needs."""

import pytest
import test_tutor
from playwright.sync_api import expect
from test_player import convert, record
from test_tutor import enter, last_turn, press, visit

url = test_tutor.url
WALK = ["next", "skip", "next", "a", "a"]


@pytest.mark.parametrize("is_chinese", [False, True])
def test_a_plugin_is_not_a_command(page, url, is_chinese):
    visit(page, url, "lesson/dns-and-network-policy@hosts")
    if is_chinese:
        press(page, "中文")
        expect(last_turn(page)).to_contain_text("配置")
    while page.locator("code:text-is('forward')").count() == 0:
        enter(page, "skip")
    expect(page.locator(".is-command:text-is('forward')")).to_have_count(0)


def test_only_the_tutor_marks_commands(page, url):
    visit(page, url, "lesson/services")
    enter(page, "open `undo`")
    expect(last_turn(page).locator(".prose-error")).to_contain_text("`undo`")
    expect(last_turn(page).locator(".is-command")).to_have_text(["lessons"])


def expect_a_tidy_walk(page, instructions):
    expect(page.locator(".prose-fold")).to_have_count(3)
    expect(page.locator(".prose-change:visible")).to_have_count(1)
    expect(page.locator(".prose-verdict:visible")).to_have_count(1)
    expect(page.locator(".verdict-option:visible")).to_have_count(1)
    expect(page.locator("kbd:text-is('a'):visible, .prose-choice[data-verdict]:visible")).to_have_count(0)
    expect(page.locator(".prose-drawing pre")).to_be_hidden()
    for fold in page.locator(".prose-fold").all():
        assert fold.bounding_box()["height"] < 32
        fold.press("Enter")
    expect(page.locator(".prose-verdict:visible")).to_have_count(2)
    text = page.inner_text("body")
    assert "admission control" in text
    assert not any(words in text for words in ["Press Enter", "Type a, b"])
    assert text.count("Time is paused") == instructions
    page.get_by_role("button", name="All options").last.click()
    expect(page.locator(".prose-verdict").last.locator(".verdict-option:visible")).to_have_count(3)


def test_finished_pauses_fold(page, url):
    visit(page, url, "lesson/architecture")
    for line in WALK:
        enter(page, line)
    expect_a_tidy_walk(page, instructions=1)


def test_a_replay_folds_and_unfolds(page, kubestep, tmp_path):
    page.goto(convert(kubestep, record(kubestep, tmp_path, ["learn", "architecture"], WALK)))
    page.keyboard.press("End")
    expect_a_tidy_walk(page, instructions=0)
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".prose-fold")).to_have_count(2)
    expect(page.locator(".prose-choice:visible")).to_have_count(3)


def test_the_prompt_says_where_and_when(page, url):
    visit(page, url, "sandbox")
    for line, prompt in [
        ("kubectl run web --image=nginx", "$"),
        ("rewind", "(past) $"),
        ("exit", "$"),
        ("ssh node-1", "root@node-1:~#"),
        ("exit", "$"),
        ("kubectl exec -it web -- bash", "root@web:/#"),
    ]:
        enter(page, line)
        expect(page.locator(".tutor-prompt label")).to_have_text(prompt)


def test_only_a_failure_looks_like_an_error(page, url):
    visit(page, url, "sandbox")
    for line in ["kubectl get pod nope", "kubectl get pods"]:
        enter(page, line)
    expect(page.locator(".has-failed .prose-error")).to_contain_text("NotFound")


@pytest.mark.slow
def test_a_manifest_task(page, url):
    visit(page, url, "lesson/manifests@deployment")
    expect(page.locator(".tutor-log")).not_to_contain_text("Ctrl-O")
    page.locator(".is-command", has_text="vi web.yaml").first.click()
    page.keyboard.press("Enter")
    manifest = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: %s
  selector:
    matchLabels:
      %s
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
"""
    for values, messages in [
        (("2", "app: shop"), ["Line 8 The selector asks for app: shop, but the template has app: web"]),
        (("NUMBER", "a.io/app: web"), ["Line 5", "Line 8 The selector asks for a.io/app: web"]),
        (("2", "app: web"), []),
    ]:
        page.locator(".CodeMirror").evaluate("(it, text) => it.CodeMirror.setValue(text)", manifest % values)
        expect(page.locator(".editor-problems li")).to_have_count(len(messages))
        expect(page.locator(".editor-problems li")).to_contain_text(messages)
    press(page, "Save and apply")
    expect(page.locator(".prose-result.is-right")).to_have_text("Solved.")


def test_a_replay_shows_errors_and_why(page, kubestep, tmp_path):
    lines = ["kubectl get pods", "kubectl get pod nope", "kubectl create deployment web --image=nginx:nope", "why"]
    page.goto(convert(kubestep, record(kubestep, tmp_path, ["sandbox"], lines)))
    page.keyboard.press("End")
    expect(page.locator(".prose-failure")).to_contain_text("NotFound")
    expect(page.locator(".why-cause")).to_have_text("Cause: The repository nginx has no tag nope.")


def test_why_is_a_chain_of_links(page, url):
    visit(page, url, "sandbox")
    for line in ["kubectl create deployment web --image=nginx:nope", "why deploy/web"]:
        enter(page, line)
    expect(page.locator(".prose-why")).not_to_contain_text("`")
    expect(page.locator(".why-chain .prose-name").first).to_have_text("web")
    page.locator(".why-chain .is-link").first.press("Enter")
    expect(page.locator('.viewer [data-id][aria-pressed="true"]:visible')).to_have_attribute(
        "data-id", "Deployment default/web"
    )
    page.locator(".why-evidence .is-command").first.click()
    expect(page.locator("#prompt")).to_have_value("kubectl get pods")
    page.fill("#prompt", "")
    enter(page, "kubectl delete deployment web")
    expect(page.locator(".is-link")).to_have_count(0)
    for line in ["stop kube-scheduler", "kubectl run db --image=redis", "why pod/db"]:
        enter(page, line)
    page.locator(".why-cause.is-link").click()
    expect(page.locator('.viewer [data-id][aria-pressed="true"]:visible')).to_contain_text("scheduler")


def test_a_phone_has_a_picture_in_the_text(page, url):
    page.set_viewport_size({"width": 390, "height": 844})
    visit(page, url, "lesson/architecture")
    for line in WALK[:3]:
        enter(page, line)
    card = last_turn(page).locator('.tutor-figure [data-id^="ReplicaSet"]')
    expect(card).to_be_in_viewport(ratio=0.99)
    sizes = page.locator(".tutor-figure .graph-surface").evaluate("""(root) => [...root.querySelectorAll("span")].map(
      (it) => parseFloat(getComputedStyle(it).fontSize) * new DOMMatrix(root.style.transform).a)""")
    assert min(sizes) >= 12
    page.click(".tutor-figure")
    expect(page.locator(".viewer")).to_be_visible()
