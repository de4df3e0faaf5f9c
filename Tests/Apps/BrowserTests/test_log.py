"""Where the log scrolls after an input."""

import pytest
import test_tutor
from playwright.sync_api import expect
from sample_inputs import sample_inputs
from test_tutor import enter, last_turn, visit

url = test_tutor.url


@pytest.mark.slow
def test_the_text_after_a_picture_is_in_view(page, url):
    visit(page, url, "lesson/docker-and-kubernetes")
    inputs = sample_inputs("docker-and-kubernetes")
    for line in inputs[: inputs.index("rewind") + 1]:
        while page.get_attribute("main", "data-unread") == "true":
            page.keyboard.press("PageDown")
        enter(page, line)
    expect(last_turn(page).locator(".prose-text").first).to_be_in_viewport()


@pytest.mark.slow
def test_the_task_stays_in_view_when_an_editor_opens(page, url):
    visit(page, url, "lesson/workloads")
    inputs = sample_inputs("workloads")
    first_edit = next(index for index, line in enumerate(inputs) if "slow.yaml" in line)
    for line in [*inputs[:first_edit], "nano slow.yaml"]:
        while page.get_attribute("main", "data-unread") == "true":
            page.keyboard.press("PageDown")
        enter(page, line)
    expect(page.locator(".tutor-editor")).to_be_visible()
    expect(page.locator(".tutor-echo").last).to_be_in_viewport()


def test_the_choice_at_a_stop_is_in_view(page, url):
    visit(page, url, "sandbox")
    for line in ["kubectl run web --image=nginx:1.27", "rewind"]:
        enter(page, line)
    expect(last_turn(page).get_by_text("Choice: kube-scheduler chose")).to_be_in_viewport()
