"""The Focus scene, the folding of the overview scenes, and the tutor's bar under them."""

from itertools import combinations

import pytest
from playwright.sync_api import expect
from screens import Screen
from test_player import convert, expect_position, record
from test_scenes import find, frame, marks, pod, show, start, thing
from test_tutor import send, settle, url, visit  # noqa: F401

BOXES = """() => [...document.querySelectorAll(".graph-face, .graph-label")].map((element) => {
  const { left, top, right, bottom } = element.getBoundingClientRect();
  return [left, top, right, bottom];
})"""
LEAST_TEXT = """() => Math.min(...[...document.querySelectorAll(".graph-surface span, .graph-label")]
  .map((it) => parseFloat(getComputedStyle(it).fontSize)))
  * new DOMMatrix(document.querySelector(".graph-surface").style.transform).a"""


def link(source, kind, target, **fields):
    return {"from": source, "to": target, "kind": kind, **fields}


def flatten(trees):
    """The cards and links of trees. A card has a link to each child with an `arrow`, and contains the others."""
    cards, links = [], []

    def convert(tree):
        children = tree.get("children", [])
        linked = [it for it in children if "arrow" in it]
        links.extend(tree.get("links", []) + [link(tree["id"], "sends", it["id"], label=it["arrow"]) for it in linked])
        cards.extend([convert(it) for it in linked])
        return {**tree, "parts": tree.get("parts", []) + [convert(it) for it in children if "arrow" not in it]}

    return {"picture": [convert(it) for it in trees] + cards, "links": links}


def card(kind, name, state="", **fields):
    icon = {"init": "Container", "sidecar": "Container"}.get(kind, kind[0].upper() + kind[1:])
    return {"id": f"{kind} {name}", "icon": icon, "kind": kind, "name": name, "state": state, **fields}


def running(name, *facts, **fields):
    return card("Pod", name, "1/1 Running", **{"health": "ok", "facts": list(facts), **fields})


def tag(text, **fields):
    return {"text": text, "isTag": True, **fields}


def node(index, used, pods):
    meter = {"label": "cpu", "text": f"{used * 20}m + 600m of 2", "meter": [used, 30]}
    return card("Node", f"node-{index}", "Ready", health="ok", facts=[meter], parts=pods)


def replica_set(name, image, count):
    pods = [running(f"{name}-x7k2{index}", {"text": f"node-{index}"}, tag(image)) for index in range(count)]
    return card("ReplicaSet", name, f"wants {count}", health="ok", facts=[tag(image)], children=pods)


def service(name, arrow):
    pods = [running(f"{name}-64b6646fff-22c6{index}", arrow="") for index in range(2)]
    return card("Service", name, "10.96.0.17", arrow=arrow, children=pods)


SETS = [replica_set("web-64b6646fff", "web:1", 3), replica_set("web-7d9c5b8f4d", "web:2", 2)]
ROUTES = [service("web", "shop.example.com/"), service("api", "shop.example.com/api")]
BALANCER = card("Load balancer", "203.0.113.10", arrow="GET /api", children=[
    card("Ingress", "shop", arrow=":30080", isMarked=True, children=ROUTES)
])
CAUSE = "The image busybox:9 does not exist, so the kubelet cannot pull it."
PICTURES = {
    "nodes": [node(n, 45 + 15 * n, [running(f"web-64b6646fff-{n}2c6{it}") for it in range(n)]) for n in (1, 2, 3)],
    "rollout": [card("Deployment", "web", "wants 4", health="ok", children=SETS)],
    "path": [card("Client", "curl", children=[BALANCER])],
    "pod": [card("Pod", "report", "Init:1/2", health="pending", parts=[
        card("init", "fetch", "Completed", health="ok", facts=[{"label": "/data", "text": "← shared"}]),
        card("sidecar", "logs", "ErrImagePull", health="down", facts=[tag("busybox:9")], cause=CAUSE),
        card("container", "app", "Waiting", health="pending", facts=[tag("tier=db", tone="mismatch")]),
    ])],
    "nested": [
        card("Service", "web", links=[link("Service web", "sends", f"Pod {it}", count=20) for it in "abc"]),
        node(1, 10, [running("a"), running("b")]),
        node(2, 10, [running("c")]),
        card("Secret", "key", links=[link("Pod a", "mounts", "Secret key"), link("Pod c", "uses", "Service web")]),
    ],
    "rows": [
        card("Image", "shop/web:1", parts=[card("layer", text, "cached") for text in ["COPY . /app", "FROM nginx"]]),
        card("etcd", "keys", parts=[card("key", f"/registry/pods/default/web-{n}", f"rev {n}") for n in range(4)]),
    ],
}


@pytest.fixture
def draw(page):
    start(page, "Focus")

    def draw(picture, pods=(), before=None):
        data = {**frame(1, list(pods)), "input": "x", **flatten(picture)}
        page.evaluate("([frame, previous]) => scene.update(frame, previous)", [data, before])
        return data

    return draw


def test_pictures_fit_without_overlapping_or_folding(page, draw):
    for width, height in [(680, 560), (390, 620), (1200, 900)]:
        page.set_viewport_size({"width": width, "height": height})
        for name, picture in PICTURES.items():
            draw(picture)
            boxes = page.evaluate(BOXES)
            assert all(a >= 0 and b >= 0 and c <= width and d <= height for a, b, c, d in boxes), (name, width)
            for a, b in combinations(boxes, 2):
                assert not all(a[i] < b[i + 2] and b[i] < a[i + 2] for i in (0, 1)), (name, width)
            assert page.locator(".graph-note").count() == 0, (name, width)
            assert page.locator(".graph-lines .graph-line").count() == len(flatten(picture)["links"])
            assert page.evaluate(LEAST_TEXT) >= 12


def test_a_pod_glides_from_one_owner_to_another(page, draw):
    def picture(owner):
        return [card("ReplicaSet", name, children=[running("a")] * (name == owner)) for name in ("old", "new")]

    draw(picture("old"))
    assert Screen(page, ".graph-scene").holder("Pod a") == "ReplicaSet old"
    find(page, "Pod a").evaluate("(it) => (window.element = it)")
    page.emulate_media(reduced_motion="no-preference")
    moved = {**frame(2, []), **flatten(picture("new"))}
    assert page.evaluate("(it) => (scene.update(it, null), element.parentNode.getAnimations().length)", moved) == 1
    page.evaluate("document.getAnimations().forEach((it) => it.finish())")
    assert Screen(page, ".graph-scene").holder("Pod a") == "ReplicaSet new"


def test_requests_travel_hop_by_hop_and_show_their_shares(page, draw):
    shares = [("sends", "a", 150), ("sends", "b", 49), ("blocked", "c", 1)]
    links = [link("Client curl", "sends", "Service web", count=200, hop=0)]
    links += [link("Service web", kind, f"Pod {name}", count=count, hop=1) for kind, name, count in shares]
    picture = [card("Client", "curl", links=links), card("Service", "web"), *map(running, "abc")]
    data = draw(picture)
    assert {int(text[:-1]) for text in page.locator(".graph-label b").all_inner_texts()} == {200, 150, 49, 1}
    width = "(it) => parseFloat(getComputedStyle(it).strokeWidth)"
    a, b, c = (page.locator(f'[data-to="Pod {it}"] .graph-stroke').evaluate(width) for it in "abc")
    assert a > b > c
    assert "is stopped at c (1 request)" in find(page, "Service web").get_attribute("aria-description")
    assert page.evaluate("document.getAnimations().length") == 0
    page.emulate_media(reduced_motion="no-preference")
    first, stopped = page.evaluate("""(frame) => {
      scene.update(frame, null);
      return [".graph-dot", ".graph-dot.graph-blocked"]
        .map((it) => document.querySelector(it).getAnimations()[0].effect.getTiming());
    }""", {**data, "n": 2})
    assert first["delay"] < stopped["delay"] <= first["delay"] + first["duration"]


def test_only_changed_values_are_marked_and_only_health_is_checked(page, draw):
    def picture(health, address):
        cut_off = card("Node", "n", facts=[{"text": "cut off", "tone": "mismatch"}])
        return [card("Service", "web", "10.96.0.1", health=health), running("a", {"text": address}), cut_off]

    draw(picture("ok", "10.244.0.3"), before=draw(picture("pending", "10.244.0.2")))
    assert marks(page) == {"Pod a": "changed"}
    expect(find(page, "Pod a")).to_contain_text("10.244.0.2 → 10.244.0.3")
    expect(find(page, "Node n").locator(".graph-sign-ok")).to_have_count(0)
    expect(find(page, "Node n")).to_have_attribute("aria-label", "Node n, cut off (problem)")


def test_a_large_picture_groups_the_pods_around_its_mark(page, draw):
    page.set_viewport_size({"width": 700, "height": 400})
    pods = [[running(f"web-{n}-{it}", isMarked=n == it == 9) for it in range(11)] for n in range(11)]
    draw([node(n, 50, pods[n]) for n in range(11)])
    expect(find(page, "Pod web-9-9")).to_be_in_viewport(ratio=0.99)
    assert sum(int(it.split()[0]) for it in page.locator(".is-group .graph-name").all_inner_texts()) == 120


def test_a_picture_beyond_the_limit_folds_around_its_mark(page, draw):
    draw([card("Secret", f"s{n}", isMarked=n == 70) for n in range(80)])
    expect(find(page, "Secret s70")).to_be_in_viewport(ratio=0.99)
    page.locator(".graph-note button").click()
    assert page.locator(".graph-card").count() == 80


def test_folding_keeps_a_blocked_request(page, draw):
    page.set_viewport_size({"width": 390, "height": 400})
    kinds = ["sends"] * 20 + ["blocked"]
    clients = [running(f"c{n}", links=[link(f"Pod c{n}", kind, "Pod api", count=1)]) for n, kind in enumerate(kinds)]
    draw([running("api"), *clients])
    expect(page.locator(".is-group")).to_have_count(1)
    expect(find(page, "Pod c20")).to_be_attached()


def test_a_replacement_with_the_same_name_is_new(page, draw):
    before = draw([running("db-0")], [pod("db-0") | {"created": 1000}])
    draw([running("db-0")], [pod("db-0") | {"created": 9000}], before)
    expect(page.locator(".graph-badge:visible")).to_have_text(["new"])


def test_a_thing_that_only_came_into_view_is_not_new(page, draw):
    before, after = draw([running("a")]), draw([running("a")], [pod("a")])
    page.evaluate("([frame, previous]) => scene.update(frame, previous)", [{**after, "created": []}, before])
    assert marks(page) == {}


def test_a_rewind_does_not_mark_a_restored_pod_as_new(page, draw):
    later = draw([running("kept")], [pod("kept")])
    earlier = draw([running("kept"), running("deleted")], [pod("kept"), pod("deleted")], later)
    expect(page.locator(".graph-badge:visible")).to_have_text(["new"])
    page.evaluate("([frame, previous]) => scene.update(frame, previous)", [{**earlier, "input": "rewind 2"}, later])
    expect(page.locator(".graph-badge:visible")).to_have_count(0)


def test_naming_a_pods_node_is_a_change_only_if_the_node_is_new(page, draw):
    def show_fact(text, node, before=None):
        return draw([running("a", {"text": text})], [pod("a", node)], before)

    for old, new in [("10.244.0.2", "node-0"), ("node-0", "10.244.0.2")]:
        show_fact(new, 0, show_fact(old, 0))
        expect(page.locator(".graph-badge:visible")).to_have_count(0)
    show_fact("node-0", 0, show_fact("no node", None))
    expect(page.locator(".graph-badge:visible")).to_have_text(["changed"])


def test_changes_are_marked_but_a_new_framing_is_not(page, draw):
    def picture(*pods):
        return [card("ReplicaSet", "web", children=list(pods))]

    old = picture(running("a", tag("web:1")), running("gone"), running("unframed"))
    before = draw(old, map(pod, ["a", "gone", "unframed", "framed"]))
    markup = "<img src=x onerror=alert(1)>"
    new = picture(running("a", tag("web:2")), running("added", tag("web:1")), running("framed", cause=markup))
    draw(new, map(pod, ["a", "added", "unframed", "framed"]), before)
    assert marks(page) == {"Pod a": "changed", "Pod added": "new", "Pod gone": "removed"}
    expect(find(page, "Pod a")).to_contain_text("web:1 → web:2")
    expect(page.locator(".is-fresh")).to_have_text("web:2")
    colors = page.locator(".graph-chip").evaluate_all("(all) => all.map((it) => getComputedStyle(it).backgroundColor)")
    assert len(set(colors)) == 2
    page.locator(".graph-cause", has_text=markup).click()
    assert page.evaluate("state.selected") == "Pod framed"


def test_the_cluster_scene_folds_what_the_frame_is_not_about(page):
    start(page, "Cluster")
    data = frame(0, [pod("web"), pod("db", app="db")])
    daemon = thing("Component", "dockerd", id="Component dockerd@old", parent="Host old")
    data["cluster"]["cards"] += [thing("Host", "old"), daemon]
    positions = show(page, data)
    assert "Pod db" in positions and "Host old" not in positions
    positions = show(page, {**data, "n": 1, "change": {"subject": ["Component dockerd@old"]}})
    assert "Host old" in positions and "Pod db" not in positions
    positions = show(page, {**data, "n": 2, "isFramed": True, "picture": [running("web", cause=CAUSE)]})
    assert "Pod web" in positions and not {"Pod db", "Host old"} & set(positions)
    expect(page.locator(".is-cause > button")).to_have_attribute("data-id", "Pod web")
    expect(page.locator(".graph-cause")).to_contain_text(CAUSE)
    page.get_by_role("button", name="Show all").click()
    expect(find(page, "Pod db")).to_be_attached()


def test_the_tutor_has_one_clock_one_picture_and_one_tab_stop(page, url):  # noqa: F811
    visit(page, url, "sandbox")
    for line in ["kubectl create deployment web --image=nginx --replicas=2", "picture"]:
        send(page, line)
        settle(page)
    expect(page.get_by_role("slider")).to_have_count(1)
    expect(page.get_by_role("button", name="Rewind")).to_have_count(0)
    send(page, "rewind")
    expect(page.locator(".change-time")).to_contain_text("+")
    expect(page.locator(".tutor-turn").last).to_contain_text(page.locator(".change-time").inner_text())
    copy = page.locator(".prose-picture").last
    expect(copy).to_contain_text("Deployment web")
    assert copy.bounding_box()["height"] < 30

    expect(page.locator('#scene-focus .graph-face[tabindex="0"]')).to_have_count(1)
    page.locator('#scene-focus [data-id="Deployment default/web"]').click()
    expect(page.get_by_role("group", name="YAML")).to_contain_text("kind: Deployment")
    page.keyboard.press("ArrowDown")
    expect(page.locator('#scene-focus [tabindex="0"]:focus')).to_contain_text("ReplicaSet")
    page.keyboard.type("why")
    expect(page.locator("#prompt")).to_have_value("why")

    page.get_by_role("button", name="Hide the picture").click()
    expect(page.locator(".tutor-actions").get_by_role("button", name="Rewind")).to_be_visible()
    assert copy.bounding_box()["height"] > 30


def test_only_a_quiz_question_with_a_workload_has_a_picture(page, kubestep, tmp_path):
    words = ["quiz", "not-equal", "etcd-shrink-file", "--seed", "1"]
    page.goto(convert(kubestep, record(kubestep, tmp_path, words, ["skip"])))
    blank = {}
    for position in (0, 1):
        expect_position(page, position)
        question = page.locator(".turn.current").inner_text().split("/2")[-1]
        blank["defrag" in question] = page.locator(".viewer-blank").is_visible()
        page.keyboard.press("ArrowRight")
    assert blank == {True: True, False: False}


def test_a_part_does_not_inherit_the_look_of_its_holder(page, draw):
    look = """(it) => [...it.querySelectorAll(".graph-name, .graph-state, .graph-tile")]
      .map((part) => [getComputedStyle(part).color, getComputedStyle(part).opacity])"""
    part = card("Job", "a", "0/1 complete")
    looks = []
    for fields in [{}, {"health": "down"}, {"isBackdrop": True}]:
        draw([card("CronJob", "owner", parts=[part], **fields)])
        looks.append(find(page, "Job a").evaluate(look))
    assert len(looks[0]) == 3 and looks == [looks[0]] * 3
