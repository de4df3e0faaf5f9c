"""The timeline and the cards' commands beside a prompt."""

import re

import pytest
from playwright.sync_api import expect
from screens import Screen
from test_tutor import enter, last_turn, settle, url, visit  # noqa: F401
from test_viewer import thing

CREATE = "kubectl create deployment web --image=nginx:1.25 --replicas=3"
ROLLOUT = "kubectl set image deployment/web nginx=nginx:1.27"
RECORD = """() => {
  const viewer = document.querySelector(".viewer");
  window.seen = [];
  new MutationObserver(() => seen.push(viewer.dataset.change)).observe(viewer, { attributeFilter: ["data-change"] });
}"""


def drawn(page):
    settle(page)
    latest = page.get_attribute("[data-latest]", "data-latest")
    page.wait_for_selector(f'.viewer[data-frame="{latest}"][data-playing="false"]', state="attached")


def run(page, *lines):
    for line in lines:
        while page.get_attribute("main", "data-unread") == "true":
            page.press("#prompt", "PageDown")
        page.focus("#prompt")
        enter(page, line)
        drawn(page)


def move_on(page):
    run(page, "skip" if page.locator('[data-line="skip"]').count() else "")
    if page.locator('[data-line="yes"]').count():
        run(page, "yes")


def button(page, name):
    return page.locator(".viewer").get_by_role("button", name=name, exact=True)


def typed_by(page, name):
    """Presses a button, and returns the line that it sends."""
    with page.expect_response("**/api/input") as response:
        button(page, name).click()
    drawn(page)
    return response.value.request.post_data_json["text"]


def slider(page):
    return page.get_by_role("slider", name="Timeline")


def last_stop(page):
    return int(slider(page).get_attribute("max"))


@pytest.fixture
def begin(page, url):  # noqa: F811
    def begin(session, *lines):
        page.emulate_media(reduced_motion="reduce")
        # Playwright reports a Blob's bytes only for a request that is routed.
        page.route("**/api/input", lambda route: route.continue_())
        visit(page, url, session)
        drawn(page)
        run(page, *lines)

    return begin


@pytest.mark.slow
def test_changes_play_once_unless_motion_is_reduced_or_the_world_is_large(page, begin):
    def played(line):
        page.evaluate("seen.length = 0")
        run(page, line)
        return [int(index) for index in page.evaluate("seen") if index]

    begin("sandbox")
    page.evaluate(RECORD)
    assert played(CREATE) == []
    page.emulate_media(reduced_motion="no-preference")
    indices = played(ROLLOUT)
    assert indices == sorted(indices) and 1 < len(set(indices)) <= 4
    for line in ["kubectl get pods", "rewind 5", "exit", "kubectl scale deployment web --replicas=110"]:
        assert played(line) == [], line


def test_an_input_does_not_wait_for_scenes(page, begin):
    begin("sandbox")
    page.emulate_media(reduced_motion="no-preference")
    page.route("**/api/view", lambda route: "scenes" in route.request.post_data_json["path"] or route.continue_())
    with page.expect_request(lambda request: '"scenes"' in (request.post_data or "")):
        enter(page, CREATE)
    run(page, "kubectl get deployment web")
    expect(last_turn(page)).to_contain_text("3/3")


@pytest.mark.slow
def test_dragging_only_looks_and_inspect_here_moves_the_prompt(page, begin, tmp_path):
    begin("sandbox", CREATE, ROLLOUT, "kubectl get pods")
    (cast,) = tmp_path.rglob("*.cast")
    before, last = (cast.read_text(), page.inner_text(".tutor-log")), last_stop(page)
    slider(page).press("Home")
    expect(page.locator(".timeline-caption")).to_have_text("Before" + CREATE)
    slider(page).fill(str(last - 10))
    expect(page.locator(".change-time")).to_contain_text("+")
    sentence = page.inner_text(".change-text")
    assert (cast.read_text(), page.inner_text(".tutor-log")) == before

    assert typed_by(page, "Inspect here") == "rewind 9"
    assert "rewind 9" in cast.read_text()
    expect(page.locator(".change-text")).to_have_text(sentence)
    page.reload()
    drawn(page)
    assert (slider(page).input_value(), last_stop(page)) == (str(last - 10), last)
    slider(page).press("ArrowRight")
    assert typed_by(page, "Inspect here") == "forward 1"
    assert typed_by(page, "Now") == "exit"
    assert (slider(page).input_value(), last_stop(page)) == (str(last), last)

    run(page, "undo")
    assert 0 < last_stop(page) < last - 20


def test_pods_stay_inside_their_owners_through_a_rollout(page, begin):
    begin("sandbox", CREATE, ROLLOUT, "rewind 3")
    for _ in range(12):
        screen = Screen(page)
        owners = {name: screen.holder(name) for name in screen.cards if name.startswith("Pod ")}
        living = [name for name in owners if "exist" not in thing(page, name).inner_text()]
        assert living and all(owners[name] == "ReplicaSet " + name[4:].rsplit("-", 1)[0] for name in living)
        change = page.get_attribute(".viewer", "data-change")
        slider(page).press("ArrowLeft")
        expect(page.locator(".viewer")).not_to_have_attribute("data-change", change)


def test_inspect_here_reaches_every_change(page, begin):
    begin("sandbox", "unplug node-2", "sleep 60")
    for stop in reversed(range(last_stop(page))):
        slider(page).fill(str(stop))
        page.wait_for_selector(".timeline.is-past")
        # The end of `unplug` is the same moment as the fault.
        if stop != 2:
            typed_by(page, "Inspect here")
            assert slider(page).input_value() == str(stop)


def test_the_timeline_ends_at_a_walks_open_question(page, begin):
    begin("lesson/architecture")
    for hidden in (".viewer-tabs", ".selector-box", ".timeline"):
        expect(page.locator(hidden)).to_be_hidden()
    question = page.locator(".tutor-work button[data-letter]:enabled").first
    while not question.count():
        move_on(page)
    sentence, position = page.inner_text(".change-text"), page.get_attribute("main", "data-position")
    expect(page.locator(".viewer-announcer")).to_be_empty()
    for key in ["Home", "End", "ArrowRight", "."]:
        slider(page).press(key)
    expect(page.locator(".change-text")).to_have_text(sentence)
    expect(button(page, "Forward")).to_be_hidden()
    assert page.get_attribute("main", "data-position") == position
    slider(page).press("Home")
    assert typed_by(page, "Inspect here").startswith("rewind")
    assert typed_by(page, "Now").startswith("forward")
    expect(page.locator(".change-text")).to_have_text(sentence)
    expect(question).to_be_visible()


def test_a_lessons_trace_ends_at_its_pause(page, begin):
    begin("lesson/flannel@wrap")
    while "Hop" not in page.inner_text(".change-position"):
        move_on(page)
    move_on(page)
    hop, count = map(int, re.findall(r"\d+", page.inner_text(".change-position")))
    assert 1 < hop == last_stop(page) + 1 < count
    slider(page).press("Home")
    assert typed_by(page, "Inspect here") == f"rewind {hop - 1}"
    assert typed_by(page, "Now") == f"forward {hop - 1}"
    assert last_stop(page) + 1 == hop


def test_a_card_offers_the_commands_that_apply(page, begin):
    def offered(card):
        card.press("Enter")
        expect(button(page, "Insert name")).to_be_visible()
        return page.locator(".card-actions button").evaluate_all("(all) => all.map(({ title }) => title)")

    begin("sandbox", "kubectl create ns shop; kubectl run web -n shop --image=nginx; kubectl run bad --image=nginx:no")
    assert offered(thing(page, "Pod default/bad")) == ["bad", "kubectl describe pod bad", "why pod/bad"]
    lines = ["kubectl describe pod web -n shop", "kubectl logs web -n shop", "why pod/web -n shop"]
    assert offered(thing(page, "Pod shop/web")) == ["web", *lines]
    button(page, "Logs").click()
    expect(page.locator("#prompt:focus")).to_have_value(lines[1])
    for text, result in [("k get -A pod NAME -o yaml", "k get -A pod web -o yaml"), ("k logs", "k logs web")]:
        page.fill("#prompt", text)
        button(page, "Insert name").click()
        expect(page.locator("#prompt")).to_have_value(result)

    page.fill("#prompt", "")
    run(page, "kubectl config set-context --current --namespace=shop")
    assert offered(thing(page, "Pod default/bad"))[1] == "kubectl describe pod bad -n default"
    run(page, "kubectl create role 'a;b' --verb=get --resource=pods", "picture shop:role")
    assert offered(thing(page, "Role shop/a;b")) == ["'a;b'", "kubectl describe role 'a;b'"]
    run(page, "docker run -d --name db redis", "picture container/db")
    card = page.locator('.viewer-scene:not([hidden]) [data-id^="Container "]')
    assert offered(card) == ["db", "docker inspect db", "docker logs db", "why container/db"]
