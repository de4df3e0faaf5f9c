"""Stepping through visible changes, in the live view and in transcript pages."""

import re
import subprocess
from contextlib import contextmanager

import pytest
from modules import load
from playwright.sync_api import expect
from test_player import convert, expect_position, record
from test_scenes import SCENES, assert_apart, find, frame, pod, show, start
from test_viewer import WEB, Session, thing

LESSON = """
format: 1
id: walks
version: 1
title: Walks
minutes: 5
world:
  files: [{path: Dockerfile, text: "FROM alpine\\nRUN echo one\\nRUN echo two\\nRUN echo three\\n"}]
steps:
  - id: pod
    kind: walk
    run: kubectl run web --image=nginx
    pauses:
      - {id: bound, event: {change: bound}}
      - {id: ready, event: {change: ready, kind: pod}}
  - id: build
    kind: walk
    run: docker build -t mine .
    pauses:
      - {id: first, event: {change: layer-built}}
      - {id: second, event: {change: layer-built}}
      - {id: built, event: {change: built}}
"""
PAUSES = {"pod": ["bound", "ready"], "build": ["first", "second", "built"]}


@contextmanager
def live(page, kubestep, *words):
    page.emulate_media(reduced_motion="reduce")
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE}
    with subprocess.Popen([kubestep, *words, "--view"], text=True, **pipes) as process:
        try:
            yield Session(page, process)
            page.close()
        finally:
            process.kill()


def press(page, key, n, index=""):
    page.keyboard.press(key)
    page.wait_for_selector(f'.viewer[data-frame="{n}"][data-change="{index}"]')
    return page.locator(".change-text").inner_text()


def subject(page):
    return page.locator(".viewer-scene:not([hidden]) .is-subject")


def sentences(page, n):
    data = page.request.get(f"{page.url}frames/{n}").json()
    return [change["text"] for change in data.get("changes", []) + ([data["change"]] if "change" in data else [])]


def test_live_view_steps_both_ways_with_the_scene_of_each_change(page, kubestep):
    with live(page, kubestep, "sandbox") as session:
        session.type(WEB, "kubectl get pods", "kubectl delete pod web")
        count = len(sentences(page, 1))
        page.get_by_role("slider", name="Timeline").fill(str(count + 3))
        page.wait_for_selector('.viewer[data-frame="3"][data-change="0"]')
        expect(page.locator(".viewer-status")).to_have_text("Viewing the past")
        assert press(page, ",", 2) == "No new changes."
        assert press(page, ",", 1) == "Pod web is now Running."
        expect(page.locator(".change-position")).to_have_text("Result")
        backward = [press(page, ",", 1, index) for index in reversed(range(count))]
        assert "creates" in backward[-1]
        expect(subject(page)).to_have_attribute("data-id", "Pod default/web")
        expect(subject(page)).to_contain_text("Pending")
        subject(page).click()
        yaml = page.get_by_role("group", name="YAML")
        expect(yaml).to_contain_text("name: web")
        expect(yaml).not_to_contain_text("nodeName")
        forward = [press(page, ".", 1, index) for index in range(1, count)]
        assert [backward[-1], *forward] == backward[::-1] == sentences(page, 1)
        expect(yaml).to_contain_text("nodeName")
        expect(subject(page)).to_contain_text("Running")
        press(page, ".", 1)
        expect(subject(page)).to_have_count(0)
        press(page, ".", 2)
        press(page, ".", 3, 0)

        # The selector box keeps its commas.
        page.keyboard.press("/")
        page.keyboard.type("a,b")
        expect(page.locator(".selector-box input")).to_have_value("a,b")
        page.get_by_role("button", name="Now").click()
        page.wait_for_selector('.viewer[data-frame="3"][data-change=""]')
        expect(page.locator(".viewer-status")).to_have_text("Live")
        paths = ["scenes/1/99", "scenes/1/-2", "scenes/1/x", "scenes/9/0", "scenes/1", "scenes/1/1,0", "scenes/1/,"]
        assert [page.request.get(page.url + path).status for path in paths] == [404] * 7


def test_live_view_follows_rewind_and_forward_in_the_session_language(page, kubestep):
    with live(page, kubestep, "sandbox", "--lang", "zh-Hans") as session:
        session.type("kubectl create deployment web --image=nginx", "map", "unplug node-2", "sleep 60")
        expected = sentences(page, 4)
        session.type(f"rewind {len(expected) + 1}", "forward")
        expect(page.locator(".change-text")).to_have_text("你拔掉了 node-2 的网线")
        # The objects scene has no nodes.
        expect(subject(page)).to_have_attribute("data-id", "Node node-2")
        session.type("forward")
        expect(page.locator(".change-text")).to_have_text(expected[0])
        expect(page.locator(".viewer-announcer")).to_contain_text(expected[0])


def test_docker_changes_and_packets_highlight_their_subjects(page, kubestep):
    with live(page, kubestep, "sandbox") as session:
        session.type("docker run -d --name web nginx", "docker run --rm --name client busybox wget -qO- 172.17.0.2")
        page.get_by_role("slider", name="Timeline").fill(str(len(sentences(page, 1)) + 2))
        page.wait_for_selector('.viewer[data-frame="2"][data-change="0"]')
        seen = {}
        for index, text in enumerate(sentences(page, 2)):
            seen[text] = subject(page).locator(".graph-name").all_text_contents()
            press(page, ".", 2, index + 1 if index + 1 < len(sentences(page, 2)) else "")
        assert seen["dockerd pulls image busybox:latest"] == ["busybox:latest"]
        assert seen["dockerd starts container client"] == seen["dockerd removes container client"] == ["client"]
        assert ["web"] in [names for text, names in seen.items() if "172.17.0.2" in text or "web" in text]


def test_a_pause_hides_later_changes_even_of_its_own_event(page, kubestep, tmp_path):
    (tmp_path / "lesson.yaml").write_text(LESSON)
    parts = [
        f"## {step}: {step}\n\nText.\n\n" + "".join(f"### pause {name}\n\nText.\n\n" for name in names)
        for step, names in PAUSES.items()
    ]
    (tmp_path / "en.md").write_text("# Walks\n\n" + "".join(parts))
    with live(page, kubestep, "learn", tmp_path) as session:
        session.type("")
        expect(page.locator(".change-text")).to_contain_text("kube-scheduler binds")
        expect(subject(page)).to_have_attribute("data-id", "Pod default/web")
        expect(page.get_by_role("button", name="Next change")).to_have_attribute("aria-disabled", "true")
        assert len(sentences(page, 1)) == 2
        session.type(*[""] * 5)
        layers = [re.findall(r"echo (\w+)", " ".join(sentences(page, n))) for n in range(1, 7)]
        assert [found for found in layers if found] == [["one"], ["two"], ["three"]]


def test_transcript_page_steps_and_keeps_text_as_text(page, kubestep, tmp_path):
    markup = "</script><img/src=x/onerror=alert(1)>"
    lines = [WEB, f"kubectl set image pod/web 'web={markup}'", "kubectl get pods"]
    page.goto(convert(kubestep, record(kubestep, tmp_path, ["sandbox"], lines)))
    expect_position(page, 0)
    assert "creates" in press(page, ".", 1, 0)
    expect_position(page, 1)
    expect(thing(page, "Pod default/web")).to_contain_text("Pending")
    expect(subject(page)).to_have_attribute("data-id", "Pod default/web")
    page.get_by_role("tab", name="Packet").click()
    expect(page.locator(".change-note")).to_have_text("(The picture shows the end of this input.)")
    page.get_by_role("tab", name="Objects").click()
    expect(page.locator(".change-note")).to_have_count(0)
    page.evaluate("document.activeElement.blur()")
    press(page, ",", 0)
    page.keyboard.press("ArrowRight")
    expect_position(page, 1)
    press(page, ".", 2, 0)
    load(page, "base", "player/source")
    texts = page.evaluate("""async () => (await new RecordedSource(pageData().pictures).frame(2)).changes
      .map((change) => change.text)""")
    index = next(index for index, text in enumerate(texts) if markup in text)
    for step in range(index):
        press(page, ".", 2, step + 1)
    expect(page.locator(".change-text")).to_contain_text(markup)
    assert page.locator("img").count() == 0
    press(page, "End", 3)


def test_transcript_page_limits_the_scenes_of_an_input(page, kubestep, tmp_path):
    line = "; ".join(f"kubectl run {name} --image=nginx; kubectl create job {name} --image=busybox" for name in "abcd")
    # Changes of one kind are grouped, so it takes many kinds to exceed the limit.
    line += "; kubectl create deployment e --image=nginx; kubectl expose deployment e --port=80; kubectl delete job a"
    page.goto(convert(kubestep, record(kubestep, tmp_path, ["sandbox"], [line])) + "#line=end")
    expect_position(page, 1)
    load(page, "base", "player/source")
    assert page.evaluate("new Set(pageData().pictures.changeScenes.entries.filter((_, i) => i % 3 === 2)).size") <= 30
    page.keyboard.press(",")
    expect(page.locator(".change-note")).to_have_text("(The picture shows the end of this input.)")
    expect(page.locator(".change-text [lang=en]")).not_to_be_empty()


@pytest.mark.parametrize(("name", "nodes"), [("Cluster", 3), ("Cluster", 20), ("Objects", 3)])
def test_a_few_changed_pods_are_never_grouped(page, name, nodes):
    start(page, name)
    old = [pod(f"web-{index}") for index in range(60)]
    assert "Pod web-7" not in show(page, frame(0, old, nodes))
    new = [pod(f"new-{index}", None if index % 2 else 0) for index in range(3)]
    relabeled = [{**it, "labels": {"app": "web", "a": "b"}} if it["name"] == "web-7" else it for it in old]
    positions = show(page, frame(1, relabeled + new, nodes))
    assert {"Pod web-7", *(it["id"] for it in new)} <= set(positions)
    assert "Pod web-8" not in positions
    assert_apart(positions)
    positions = show(page, {**frame(2, relabeled + new, nodes), "change": {"subject": ["Pod web-8"]}})
    assert "Pod web-8" in positions
    assert "Pod web-7" not in positions


@pytest.mark.parametrize("motion", ["reduce", "no-preference"])
@pytest.mark.parametrize("name", SCENES)
def test_scene_scrolls_to_what_changed_once(page, name, motion):
    page.set_viewport_size({"width": 700, "height": 400})
    start(page, name, motion)
    apps = [f"app{index}" for index in range(12)]
    pods = [pod(app, index, app) for index, app in enumerate(apps)]
    show(page, frame(0, pods, 12, apps=apps))
    expect(find(page, "Pod app11")).not_to_be_in_viewport()
    after = frame(1, [*pods[:-1], {**pods[-1], "state": "Error"}], 12, apps=apps)
    top = "document.querySelector('.graph-scroller').scrollTop"
    at_once = page.evaluate(f"(frame) => {{ present(frame); return {top}; }}", after)
    assert (at_once > 0) == (motion == "reduce")
    expect(find(page, "Pod app11")).to_be_in_viewport(ratio=1)
    if motion == "reduce":
        page.evaluate(f"{top} = 0")
        show(page, after)
        assert page.evaluate(top) == 0


def test_scene_opens_at_what_needs_repair(page):
    start(page, "Objects")
    apps = [f"app{index}" for index in range(30)]
    show(page, frame(5, [pod("broken", 0, apps[-1], health="down")], apps=apps))
    expect(find(page, "Deployment app0")).not_to_be_in_viewport()
    expect(find(page, "Pod broken")).to_be_in_viewport(ratio=1)
