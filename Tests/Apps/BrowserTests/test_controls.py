"""The step bar, commands in the text, marked answers, the cost of a hint and the checklist."""

import re

import pytest
import test_tutor
from playwright.sync_api import expect
from test_player import convert, record
from test_tutor import enter, expect_inputs, last_turn, settle, visit

url = test_tutor.url

SELECTION = "(field) => field.value.slice(field.selectionStart, field.selectionEnd)"
WATCH_CHECKLIST = """(list) => {
  window.announced = [];
  new MutationObserver((records) => {
    for (const { addedNodes } of records) announced.push(...[...addedNodes].map((item) => item.dataset.met));
  }).observe(list, { childList: true, subtree: true, characterData: true });
}"""


def states(page):
    return page.locator(".step-track span").evaluate_all("(all) => all.map((it) => it.dataset.state)")


def marks(page):
    return page.locator(".prose-choice[data-verdict]").evaluate_all(
        "(all) => all.map((it) => `${it.dataset.letter} ${it.querySelector('.prose-marks').textContent.trim()}`)"
    )


@pytest.mark.slow
def test_a_task(page, url):
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    visit(page, url, "lesson/services")
    prompt, hint = page.locator("#prompt"), page.locator('[data-line="hint"]')
    page.locator(".prose-command .is-command").first.click()
    expect(prompt).to_have_value("kubectl get service web")
    page.get_by_role("button", name="Copy").first.click()
    expect(page.get_by_text("Copied")).to_be_visible()
    assert page.evaluate("navigator.clipboard.readText()") == "kubectl get service web"
    prompt.fill("")
    enter(page, "next")
    expect(page.locator(".tutor-steps > button")).to_have_text(re.compile(r"^Step 2 of \d+$"))
    assert states(page)[:3] == ["done", "current", "ahead"]

    commands = last_turn(page).locator(".is-command")
    template = "kubectl expose deployment NAME --port=PORT --target-port=PORT"
    expect(commands).to_have_text([template])
    page.locator(".tutor-log").focus()
    for key in ["Tab", "ArrowUp", "ArrowDown", "Enter"]:
        page.keyboard.press(key)
    expect(page.locator('.tutor-log [tabindex="0"]')).to_have_count(1)
    expect(prompt).to_have_value(template)
    assert prompt.evaluate(SELECTION) == "NAME"
    page.locator('.tutor-checklist[aria-live="polite"]').evaluate(WATCH_CHECKLIST)
    for text, key in [("blog", "Tab"), ("8080", "Tab"), ("81", "Enter")]:
        page.keyboard.insert_text(text)
        page.keyboard.press(key)
    expect_inputs(page, ["next", "kubectl expose deployment blog --port=8080 --target-port=81"])

    # The label is the cost that the hint then reports.
    for label, reply in [("Hint free", "Hint (free)"), ("Hint −1 point", "costs 1 point")]:
        expect(hint).to_have_text(label)
        hint.click()
        settle(page)
        expect(last_turn(page)).to_contain_text(reply)
    expect(hint).to_have_text("Hint free")
    enter(page, "reset")
    enter(page, "no")
    assert page.evaluate("announced") == ["true"]

    enter(page, "skip")
    enter(page, "next")
    page.locator(".tutor-steps > button").click()
    page.get_by_role("button", name="2 Create a Service Skipped 0/2").click()
    expect(page.locator(".tutor-echo kbd").last).to_have_text("visit 2")
    settle(page)
    page.locator(".step-track span").nth(2).click()
    expect(page.locator(".tutor-echo kbd").last).to_have_text("return")
    settle(page)
    assert states(page)[:4] == ["done", "skipped", "current", "ahead"]


def test_answers_are_marked_on_their_own_options(page, url):
    visit(page, url, "lesson/architecture")
    for line in ["next", "skip", "next"]:
        enter(page, line)
    response = page.locator(".tutor-turn", has_text="deployment.apps/web created")
    expect(response).to_have_count(1)
    expect(response).to_contain_text("kubectl create deployment web")
    enter(page, "a")
    expected = ["a Your answer, incorrect", "c Correct answer"]
    assert marks(page) == expected
    expect(page.locator(".prose-verdict .prose-wrong")).to_have_text("Not quite.")

    # Looking back prints the verdict again, below the next question.
    enter(page, "a")
    expected.append("a Your answer, correct")
    enter(page, "previous")
    expect(last_turn(page).locator(".prose-note code").last).to_have_text("return")
    enter(page, "return")
    page.reload()
    settle(page)
    assert marks(page) == [*expected, "a Your answer, correct"]
    expect(page.locator(".prose-choice:enabled[data-verdict]")).to_have_count(0)


def test_a_transcript_reveals_nothing_before_the_last_try(page, kubestep, tmp_path):
    lines = ["", *["skip"] * 9, "a", "c"]
    page.goto(convert(kubestep, record(kubestep, tmp_path, ["learn", "architecture"], lines)))
    position = page.get_by_role("slider", name="Timeline")
    position.fill(position.get_attribute("max"))
    expect(page.locator(".prose-verdict > span").last).to_have_text("Correct.")
    assert marks(page)[-2:] == ["a Your answer, incorrect", "c Your answer, correct"]
    page.evaluate("location.hash = '#line=11'")
    expect(page.locator(".prose-verdict").last).to_contain_text("Not quite. Your answer: a.")
    expect(page.locator(".prose-verdict").last.locator(".verdict-words")).to_have_text("Your answer: a.")
    assert marks(page)[-1] == "a Your answer, incorrect"


def test_a_quiz_charges_what_its_hint_button_says(page, url):
    page.goto(url)
    card = page.locator('[data-session="quiz"]')
    card.get_by_label("Topic").select_option("docker-and-kubernetes")
    card.get_by_text("Start").click()
    expect(page.locator(".tutor-steps > button")).to_have_text(re.compile(r"^Question 1 of \d+$"))
    hint = page.locator('[data-line="hint"]')
    for _ in range(4):
        label = hint.inner_text()
        enter(page, "hint")
        assert label == ("Hint free" if "no further hint" in last_turn(page).inner_text() else "Hint −0.25 points")
    enter(page, "skip")
    enter(page, "next")
    assert states(page)[:3] == ["skipped", "current", "ahead"]


def test_an_offered_answer_needs_a_yes(page, url):
    visit(page, url, "lesson/dns-and-network-policy@edit")
    enter(page, "after roughly a minute has gone by")
    expect(last_turn(page)).to_contain_text("Did you mean b")
    assert marks(page) == []
    page.locator("#prompt").press("Enter")
    expect(last_turn(page)).to_contain_text("Type y to confirm")
    assert marks(page) == []
    page.get_by_role("button", name="Yes", exact=True).click()
    expect(page.locator(".prose-verdict").last).to_contain_text("Correct.")
    assert marks(page) == ["b Your answer, correct"]
