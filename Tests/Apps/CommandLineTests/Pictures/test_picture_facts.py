"""What must hold in every frame of every sample: a picture shows only what the model did."""

import pytest
from cast import Cast
from sample_inputs import LESSONS, TRANSCRIPTS
from web_client import Web

CONFIGURATION = {"Ingress", "HTTPRoute", "Gateway", "NetworkPolicy"}
EVERYDAY = {"ingress.en.cast", "flannel.en.cast"}
SAMPLES = [
    pytest.param(path, id=path.name, marks=[] if path.name in EVERYDAY else pytest.mark.full)
    for path in sorted(TRANSCRIPTS.glob("*.cast"))
]


def flatten(cards):
    return [found for card in cards for found in [card, *flatten(card.get("parts", []))]]


def frames(session, lines):
    with Web() as web:
        for line in [None, *lines]:
            state = web.post("open", session=session) if line is None else web.type(session, line)
            yield web.post("view", session=session, path=["frames", str(state["frames"][-1]["n"])])


def check_requests(frame):
    cards = {card["id"]: card for card in flatten(frame["picture"])}
    taken = [link for link in frame["links"] if "count" in link]
    for link in frame["links"]:
        source, target = cards[link["from"]], cards[link["to"]]
        if link["kind"] == "blocked" and source.get("icon") == "Gateway":
            assert target["state"] == "Accepted=False" and "count" not in link, link
        elif link["kind"] in ("sends", "blocked"):
            assert not CONFIGURATION & {source.get("icon"), target.get("icon")}, link
            assert (source.get("role"), target.get("icon")) != ("proxy", "Service"), link
        if link["kind"] == "blocked" and link.get("label", "").startswith("NetworkPolicy"):
            assert target["icon"] == "Pod" or target["name"] == "kube-dns", link
    for link in taken:
        assert not cards[link["from"]].get("isBackdrop") and not cards[link["to"]].get("isBackdrop"), link
        if link["hop"] > 0:
            arrived = sum(it["count"] for it in taken if it["to"] == link["from"] and it["kind"] == "sends")
            assert arrived >= link["count"], link


def check_changes(frame, before):
    born, born_before = (
        {thing["id"]: thing.get("created") for scene in ("cluster", "objects") for thing in it[scene]["cards"]}
        for it in (frame, before)
    )
    youngest = max(filter(None, born_before.values()), default=0)
    for name in [] if frame.get("isNewWorld") else frame["created"]:
        assert (born.get(name) or youngest) >= youngest, name
    changes = frame.get("changes", [])
    # Only a machine uses the resolver outside the cluster.
    for change in changes:
        assert change["subject"][0] not in born or not change["text"].endswith("DNS response from lan"), change
    if changes:
        assert 1 <= len(frame["beats"]) <= 4 and frame["beats"][-1] < len(changes)
        assert "change" in frame or frame["outcome"]


@pytest.mark.slow
@pytest.mark.parametrize("path", SAMPLES)
def test_every_frame_agrees_with_the_model(path):
    name = path.name.removesuffix(".en.cast")
    lines = [line for line in Cast(path.read_text()).inputs if line != "quit"]
    seen = list(frames(f"lesson/{name}" if name in LESSONS else "sandbox", lines))
    for before, frame in zip([seen[0], *seen], seen, strict=False):
        check_requests(frame)
        check_changes(frame, before)
    if name == "flannel":
        # The path of a lost ping would give away the fault of a diagnosis task.
        for task in ["stale-entry", "black-hole"]:
            own = [frame["packet"] for frame in seen if frame["step"]["id"] == task]
            lost = own[0]["ping"]
            assert (lost["hops"], lost["drops"], lost["result"]) == ([], [], "No reply."), task
            assert own[-1]["ping"]["answered"], task
        first, *_, last = (frame for frame in seen if frame["step"]["id"] == "lost-route")
        assert "ping" not in first["packet"]
        assert [link["kind"] for link in first["links"] if "count" in link] == ["blocked"]
        assert [link["kind"] for link in last["links"] if "count" in link] == ["sends"]
        for task in ["route", "firewall", "host-gw", "snat"]:
            own = [frame for frame in seen if frame["step"]["id"] == task]
            assert [own[end]["packet"]["ping"]["answered"] for end in (0, -1)] == [False, True], task
            assert own[0]["packet"]["ping"]["hops"] != own[-1]["packet"]["ping"]["hops"], task


@pytest.mark.slow
def test_the_customer_fails_in_the_night_and_recovers():
    seen = frames("lesson/docker-and-kubernetes@crash", ["c"])
    kinds = [[link["kind"] for link in frame["links"] if link["from"] == "Client customer"] for frame in seen]
    assert kinds == [["blocked"], ["sends"]]


@pytest.mark.slow
def test_a_task_draws_the_request_of_its_goal():
    lines = ["kubectl expose deployment web --port=80 --type=LoadBalancer; sleep 60"]
    first, last = frames("lesson/docker-and-kubernetes@expose", lines)
    assert [link["kind"] for link in first["links"] if "count" in link] == ["blocked"]
    assert {it["hop"]: it["to"].split()[0] for it in last["links"] if "count" in it} == {0: "Balancer", 1: "Pod"}


@pytest.mark.slow
def test_only_what_was_created_is_new():
    *_, frame = frames("lesson/docker-and-kubernetes@cluster", ["kubectl run hello --image=nginx"])
    assert frame["created"] == ["Pod default/hello"]


def test_the_sandbox_keeps_what_the_learner_created():
    lines = ["kubectl create configmap a", "kubectl create deploy web --image=nginx", "k expose deploy web --port=80"]
    *_, created, _, frame = frames("sandbox", [*lines, "kubectl get pods"])
    assert created["outcome"] == "Deployment web has 1/1 pods ready."
    dimmed = {card["icon"]: card.get("isBackdrop", False) for card in flatten(frame["picture"])}
    assert frame["scene"] == "focus" and dimmed["ConfigMap"] and dimmed["Deployment"] and not dimmed["Service"]


def test_a_question_without_a_subject_has_no_picture():
    seen = frames("lesson/architecture@two-parts", ["kubectl get nodes"])
    assert [frame.get("isBlank") for frame in seen] == [True, None]
