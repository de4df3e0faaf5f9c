"""The cluster and objects scenes on their own, given frames that the tests make up."""

from itertools import combinations

import pytest
from modules import DATA, load
from screens import Screen

SCENES = ["Cluster", "Objects"]
START = """(name) => {
  const container = document.body.appendChild(document.createElement("div"));
  container.style.cssText = "position: relative; height: 100vh";
  window.state = { selected: null, app: null };
  const context = {
    select: (id) => (state.selected = id),
    selected: () => state.selected,
    matches: (thing) => state.app && (thing.labels || {}).app === state.app,
  };
  window.scene = new GraphScene(container, context, name.toLowerCase());
  window.present = (frame) => scene.update(frame, [scene.frame, scene.previous].find((it) => it?.n === frame.n - 1));
}"""
POSITIONS = """() => Object.fromEntries([...document.querySelectorAll("[data-id]")].map((element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return [element.dataset.id, [x, y, width, height]];
}))"""


def thing(kind, name, **fields):
    return {"id": f"{kind} {name}", "kind": kind, "icon": kind, "name": name, "health": "ok", **fields}


def pod(name, node=0, app="web", **fields):
    place = None if node is None else f"node-{node}"
    defaults = {"namespace": "default", "state": "Running", "node": place, "group": app, "labels": {"app": app}}
    return thing("Pod", name, **{**defaults, **fields})


def frame(n, pods, nodes=3, down=(), requests=(), apps=("web", "db")):
    cluster = [thing("Client", "kubectl", icon="Terminal"), thing("ControlPlane", "main", id="ControlPlane")]
    cluster += [thing("Component", name, parent="ControlPlane") for name in ["etcd", "kube-apiserver"]]
    for index in range(nodes):
        cluster.append(thing("Node", f"node-{index}", state="Ready"))
        cluster.append(thing("Component", "kubelet", id=f"kubelet {index}", parent=f"Node node-{index}"))
    cluster = [{**it, "health": "down"} if it["id"] in down else it for it in cluster]
    cluster += [{**it, "parent": f"Node {it['node']}" if it["node"] else ""} for it in pods]
    objects = [thing("Ingress", "site"), thing("Service", "web")]
    for app in apps:
        objects += [thing("Deployment", app), thing("ReplicaSet", app, parent=f"Deployment {app}")]
    objects += [{**it, "parent": f"ReplicaSet {it['group']}" if it["group"] in apps else ""} for it in pods]
    links = [{"kind": "routes", "from": "Ingress site", "to": "Service web"}]
    links += [{"kind": "selects", "from": "Service web", "to": it["id"]} for it in pods if it["group"] == "web"]
    return {
        "n": n,
        "created": [it["id"] for it in pods],
        "cluster": {"cards": cluster, "links": []},
        "objects": {"cards": objects, "links": links},
        "requests": [{"from": source, "to": "Component kube-apiserver", "label": label} for source, label in requests],
    }


def start(page, name, motion="reduce"):
    page.emulate_media(reduced_motion=motion)
    page.add_style_tag(content="".join((DATA / f"css/{it}.css").read_text() for it in ["base", "graph", "graph-cards"]))
    load(page, "base", "graph/scene")
    page.evaluate(START, name)


def show(page, data):
    page.evaluate("(frame) => present(frame)", data)
    return page.evaluate(POSITIONS)


def find(page, thing_id):
    return page.locator(f'[data-id="{thing_id}"]')


def marks(page):
    faces = {mark: page.locator(f".is-{mark} > .graph-face").all() for mark in ["new", "changed", "removed"]}
    return {face.get_attribute("data-id"): mark for mark in faces for face in faces[mark]}


def assert_apart(positions):
    for (first, a), (second, b) in combinations(positions.items(), 2):
        assert not all(a[i] < b[i] + b[i + 2] and b[i] < a[i] + a[i + 2] for i in (0, 1)), (first, second)
    assert all(x >= 0 and x + width <= 700 for x, _, width, _ in positions.values())


@pytest.mark.parametrize("name", SCENES)
def test_a_picture_does_not_depend_on_the_ones_before(page, name):
    start(page, name)
    pods = [pod("m"), pod("z", 1), pod("a"), pod("db-1", 2, "db"), pod("b"), pod("bare", None, "bare"), pod("c", 1)]
    frames = [frame(2 * n, pods[:n]) for n in range(len(pods) + 1)]
    forward = [show(page, data) for data in frames]
    assert [show(page, data) for data in frames[::-1]] == forward[::-1]
    for positions in forward:
        assert_apart(positions)
    assert {it["id"] for it in pods} <= set(forward[-1])


@pytest.mark.parametrize("name", SCENES)
def test_marks_selection_matches_and_folding(page, name):
    start(page, name)
    dns = pod("dns", 2, "dns", namespace="kube-system", isSystem=True)
    assert "Pod dns" not in show(page, frame(0, [pod("kept"), pod("failing"), pod("gone"), dns]))
    find(page, "Pod kept").focus()
    failing = pod("failing", state="Error", health="down")
    after = frame(1, [pod("added", 1, "db"), pod("kept"), failing, dns])
    show(page, after)
    page.keyboard.press("Enter")
    assert page.evaluate("state.selected") == "Pod kept"
    assert marks(page) == {"Pod added": "new", "Pod failing": "changed", "Pod gone": "removed"}
    assert "Error, down" in find(page, "Pod failing").get_attribute("aria-description")

    page.evaluate("() => { state.app = 'db'; setLanguage('zh-Hans'); }")
    show(page, after)
    assert find(page, "Pod kept").get_attribute("aria-pressed") == "true"
    assert "is-dimmed" in find(page, "Pod kept").locator("..").get_attribute("class")
    assert find(page, "Pod added").get_attribute("aria-description").endswith("新增，与选择算符匹配")
    page.get_by_role("button", name="系统命名空间").click()
    assert find(page, "Pod dns").is_visible()


@pytest.mark.parametrize(("name", "nodes"), [("Cluster", 3), ("Cluster", 100), ("Objects", 3)])
def test_500_pods_are_grouped_and_groups_open(page, name, nodes):
    start(page, name)
    pods = [pod(f"web-{index}", index % nodes) for index in range(499)]
    positions = show(page, frame(0, [*pods, pod("failing", state="Error", health="down")], nodes))
    assert_apart(positions)
    assert "Pod failing" in positions
    counts = [int(text.split()[0]) for text in page.locator(".is-group .graph-name").all_inner_texts()]
    assert sum(counts) == 499
    page.locator(".is-group").first.click()
    assert page.locator(".graph-panel .graph-cards button").count() == min(counts[0], 200)
    page.keyboard.press("Enter")
    assert page.evaluate("state.selected") == "Pod web-0"
    page.keyboard.press("Escape")
    assert page.evaluate(POSITIONS) == positions


@pytest.mark.parametrize("name", SCENES)
def test_many_new_pods_arrive_as_groups(page, name):
    start(page, name)
    show(page, frame(0, []))
    positions = show(page, frame(1, [pod(f"web-{index}", index % 3) for index in range(90)]))
    assert not any(it.startswith("Pod") for it in positions)
    assert set(marks(page).values()) == {"new"}


def test_a_new_pod_comes_last_on_its_node(page):
    start(page, "Cluster")
    old = [pod("m", created=1), pod("z", 1, created=1)]
    before = show(page, frame(0, old))
    after = show(page, frame(1, [pod("a", created=2), *old]))
    assert before["Pod m"] == after["Pod m"] and after["Pod a"][:2] > after["Pod m"][:2]


@pytest.mark.parametrize("name", SCENES)
def test_hostile_names_stay_text_and_empty_scenes_explain(page, name):
    start(page, name)
    text = "<img src=x onerror=alert(1)>" * 20
    hostile = pod(text, state=text, facts=[{"text": text, "isTag": True}])
    data = frame(0, [hostile, pod("__proto__")], requests=[("Client kubectl", text)])
    assert_apart(show(page, data))
    assert page.locator("img").count() == 0
    assert page.locator(".graph-scroller").evaluate("(it) => it.scrollWidth <= it.clientWidth")
    empty = {"cards": [], "links": []}
    assert show(page, {"n": 5, "cluster": empty, "objects": empty, "requests": []}) == {}
    assert "appear here" in page.locator(".graph-empty").inner_text()


def test_the_last_request_is_drawn_and_failures_are_named(page):
    start(page, "Cluster")
    requests = [("Client kubectl", "create pod"), ("kubelet 1", "update status")]
    show(page, frame(0, []))
    show(page, frame(1, [], down=["Component etcd", "kubelet 2"], requests=requests))
    label = page.locator(".graph-call")
    assert label.text_content() == "Request from kubelet to kube-apiserver: update status"
    assert page.locator(".graph-summary").inner_text() == "✕ Down: etcd, kubelet (node-2)"
    show(page, {**frame(2, [], requests=requests), "outcome": "Done."})
    assert label.text_content() == ""


def test_docker_hosts_hold_their_networks_and_containers(page):
    start(page, "Cluster")
    things = [thing("Host", name) for name in "abc"]
    things += [thing("Network", name, parent="Host a") for name in ["front", "back"]]
    things.append(thing("Container", "api", parent="Network front", state="running"))
    links = [{"kind": "joins", "from": "Container api", "to": "Network back"}]
    positions = show(page, {"n": 0, "cluster": {"cards": things, "links": links}, "requests": []})
    assert_apart(positions)
    front, back, api = (positions[it] for it in ["Network front", "Network back", "Container api"])
    assert front[0] < api[0] < front[0] + front[2]
    assert front[1] < api[1] < back[1] and back[0] + back[2] < positions["Host b"][0]
    assert "also in back" in find(page, "Container api").get_attribute("aria-description")
    assert page.locator(".graph-lines .graph-joins").count() == 1


def test_owning_is_containment_and_selecting_and_routing_are_lines(page):
    start(page, "Objects")
    positions = show(page, frame(0, [pod("a"), pod("b"), pod("c", app="db")]))
    screen = Screen(page, ".graph-scene")
    holders = [screen.holder(it) for it in ["Pod a", "Pod c", "ReplicaSet web", "Service web"]]
    assert holders == ["ReplicaSet web", "ReplicaSet db", "Deployment web", None]
    assert positions["Ingress site"][1] < positions["Service web"][1] < positions["Deployment web"][1]
    assert screen.lines == {("Ingress site", "Service web"), ("Service web", "Pod a"), ("Service web", "Pod b")}
    assert find(page, "Service web").get_attribute("aria-description").endswith("selects 2: a, b")
