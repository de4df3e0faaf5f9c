"""The page's editor. It never loses a text, and it types only what a terminal user could."""

import re

import test_tutor
from playwright.sync_api import expect
from test_tutor import editor_text, enter, expect_inputs, last_turn, press, settle, visit

url = test_tutor.url
POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    image: nginx\n"


def at_prompt(page, text):
    page.focus("#prompt")
    enter(page, text)


def type_in_editor(page, text):
    page.focus(".CodeMirror textarea")
    page.keyboard.press("Control+End")
    page.keyboard.insert_text(text)
    expect(page.locator(".editor-unsaved")).to_have_text("Unsaved")


def test_writing_and_applying_beside_the_prompt(page, url):
    visit(page, url, "sandbox")
    enter(page, "$ vi pod.yaml")
    type_in_editor(page, POD.replace("    image", "   image"))
    expect(page.locator(".has-problem .CodeMirror-linenumber")).to_have_text("8")
    at_prompt(page, "cd /tmp; kubectl explain pod.spec.containers.image")
    expect(last_turn(page)).to_contain_text("FIELD: image")
    page.reload()
    settle(page)
    page.get_by_role("button", name=re.compile("Line 8.*4 spaces")).click()
    page.keyboard.type(" ")
    expect(page.locator(".has-problem")).to_have_count(0)
    press(page, "Save and apply")
    expect(last_turn(page)).to_contain_text("pod/a created")
    assert editor_text(page) == POD
    path = "/home/learner/pod.yaml"
    explain = "cd /tmp; kubectl explain pod.spec.containers.image"
    expect_inputs(page, ["$ vi pod.yaml", explain, f"vi {path}", f"kubectl apply -f {path}"])
    press(page, "Close")
    expect(page.locator("#prompt")).to_be_focused()


def test_a_pasted_manifest_and_vim_keys(page, url):
    visit(page, url, "sandbox")
    keys = page.keyboard
    enter(page, POD)
    expect(page.get_by_label("File name")).to_have_value("a-pod.yaml")
    expect_inputs(page, [])
    page.get_by_label("Vim keys").check()
    keys.type("/nginx\ncwhttpd")
    keys.press("Escape")
    keys.type(":q\n")
    expect(page.locator(".editor-notice")).to_contain_text("unsaved changes")
    keys.type(":w\n")
    expect(page.locator(".editor-notice")).to_have_text("Saved.")
    keys.type("dd:q!\n")
    page.reload()
    settle(page)
    enter(page, "vi a-pod.yaml")
    assert editor_text(page) == POD.replace("nginx", "httpd")
    keys.type("dd:x\n")
    expect(page.locator(".tutor-editor")).to_be_hidden()
    enter(page, "head -1 a-pod.yaml")
    expect(last_turn(page)).to_contain_text("kind: Pod")


def test_kubectl_edit_continues_after_other_commands(page, url):
    visit(page, url, "sandbox")
    enter(page, "kubectl create deployment web --image=nginx")
    enter(page, "kubectl edit deployment web")
    text = editor_text(page).replace("replicas: 1", "replicas: 2", 1)
    page.keyboard.press("Control+a")
    page.keyboard.insert_text(text)
    at_prompt(page, "kubectl delete pod -l app=web")
    press(page, "Save and close")
    expect(last_turn(page)).to_contain_text("deployment.apps/web edited")
    enter(page, "kubectl get deployment web")
    expect(last_turn(page)).to_contain_text("2/2")


def test_no_text_is_lost(page, url):
    visit(page, url, "sandbox")
    enter(page, "touch missing; vi missing/a.txt")
    type_in_editor(page, "first")
    press(page, "Save and close")
    expect(page.locator(".editor-notice")).to_contain_text("Not saved")

    at_prompt(page, "vi b.txt && cat b.txt")
    type_in_editor(page, "second")
    at_prompt(page, "rm missing; mkdir missing; echo other > missing/a.txt")
    expect(page.get_by_role("alert")).to_contain_text("Not run")
    press(page, "Save and close")
    expect(last_turn(page)).to_contain_text("second")
    assert editor_text(page) == "first"

    at_prompt(page, "")
    press(page, "Save and close")
    expect(page.locator(".editor-notice")).to_have_text("Not saved.")
    page.once("dialog", lambda dialog: dialog.accept())
    press(page, "Save and close")
    enter(page, "cat missing/a.txt")
    expect(last_turn(page)).to_contain_text("first")


def test_an_input_method_and_leaving_by_keyboard(page, url):
    visit(page, url, "sandbox")
    enter(page, "vi a.yaml")
    page.keyboard.type("a:\n")
    chromium = page.context.new_cdp_session(page)
    chromium.send("Input.imeSetComposition", {"text": "ni", "selectionStart": 2, "selectionEnd": 2})
    chromium.send("Input.insertText", {"text": "你好"})
    expect(page.locator(".CodeMirror-line").last).to_have_text("你好")
    page.keyboard.press("Tab")
    assert editor_text(page) == "a:\n  你好  "
    page.keyboard.press("Escape")
    page.keyboard.press("Tab")
    expect(page.get_by_label("Vim keys")).to_be_focused()


def test_a_pasted_manifest_solves_a_task(page, url):
    visit(page, url, "lesson/manifests")
    for line in ["", "kubectl explain deployment.spec | grep required", "selector and template", ""]:
        enter(page, line)
    enter(page, "kubectl explain deployment.spec")
    expect(page.locator(".task-text .prose-paragraph", has_text="two replicas")).to_be_in_viewport()
    template = "{metadata: {labels: {app: web}}, spec: {containers: [{name: nginx, image: 'nginx:1.27'}]}}"
    spec = f"spec:\n  replicas: 2\n  selector: {{matchLabels: {{app: web}}}}\n  template: {template}\n"
    enter(page, "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n" + spec)
    expect(page.get_by_label("File name")).to_have_value("web.yaml")
    # The file holds the task's outline, so the page asks before it overwrites it.
    page.once("dialog", lambda dialog: dialog.accept())
    press(page, "Save and apply")
    expect(last_turn(page)).to_contain_text("Solved")
    expect(page.locator(".tutor-editor")).to_be_hidden()
    expect(page.locator("#prompt")).to_be_focused()
